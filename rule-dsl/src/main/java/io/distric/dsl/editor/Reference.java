package io.distric.dsl.editor;

import java.util.List;

/**
 * A reference to a declaration or to a field.
 *
 * @param names the names that the dots separate, without positions of list elements
 * @param places the position of each name
 * @param owner index of the declaration that contains the reference, in {@link Document#symbols};
 *     -1 if there is none
 */
public record Reference(Kind kind, List<String> names, List<TextRange> places, int owner) {

  /** The place of the names of a list, in a path that begins with one of its elements. */
  static final TextRange IMPLIED = new TextRange(-1, -1);

  public Reference {
    names = List.copyOf(names);
    places = List.copyOf(places);
  }

  /** The kinds of references. */
  public enum Kind {
    /** A schema, after {@code on} and {@code given}. */
    SCHEMA,
    /** A rule, in a chain or after {@code expect match}. */
    RULE,
    /** A workflow, after {@code run}. */
    WORKFLOW,
    /** An endpoint, in {@code from_endpoint} and after {@code given … from}. */
    ENDPOINT,
    /** A connection, in the parameter {@code connection} of an HTTP task. */
    CONNECTION,
    /** A task type. */
    TASK,
    /** A step, after {@code after}. */
    STEP,
    /** A function or macro. */
    FUNCTION,
    /** A path in an expression, such as {@code user.country}. */
    PATH,
    /** A parameter of a workflow. The first name is the id of the workflow. */
    PARAMETER
  }

  /** The names with dots between them. */
  public String dotted() {
    return String.join(".", names);
  }

  /** The index of the name at an offset; -1 if there is none. */
  public int part(int offset) {
    for (int i = 0; i < places.size(); i++) {
      if (places.get(i).touches(offset)) {
        return i;
      }
    }
    return -1;
  }
}
