package io.distric.workflow.state.snapshot;

/**
 * Thrown if the data needs a higher engine level than this release supports, see {@code
 * PartitionEngine.LEVEL_MAX}. The engine must stop, because its state could otherwise differ from
 * the other replicas.
 */
public final class UnknownLevelException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public UnknownLevelException(int level, int levelMax) {
    super(message(level, levelMax));
  }

  /** Returns the message for operators. */
  public static String message(int level, int levelMax) {
    String supported = "this release supports only levels up to " + levelMax;
    return "the data needs engine level " + level + ", but " + supported + "; use a newer release";
  }
}
