package io.distric.dsl.trees;

/** A file is no model that can be computed. The message is for the author of the rules. */
public final class ModelException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private ModelException(String message) {
    super(message);
  }

  static ModelException unsupported(String what) {
    return new ModelException(
        what + " is not supported; use boosted trees for two classes or for regression");
  }

  static ModelException damaged(String what) {
    return new ModelException("the model is damaged: " + what + "; save it again");
  }

  static ModelException of(String message) {
    return new ModelException(message);
  }
}
