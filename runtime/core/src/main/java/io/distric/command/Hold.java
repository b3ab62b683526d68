package io.distric.command;

import java.util.Map;

/**
 * The mark of a partition that was restored from a backup, and starts no work until an operator
 * releases it. It is one of the values in the replicated state of each partition.
 */
public final class Hold {

  /** The reason for which a held cluster refuses or delays work. */
  public static final String REASON =
      "the cluster was restored from a backup, and starts nothing until 'distric cluster release'";

  private static final String KEY = "hold";

  private Hold() {}

  /** Returns the reason for which a held namespace refuses or delays work. */
  public static String reason(String namespace) {
    return namespace.equals("default")
        ? REASON
        : "the namespace was restored from a backup, and starts nothing until 'distric cluster release --namespace %s'"
            .formatted(namespace);
  }

  /** Whether the values of a partition have the mark. */
  public static boolean isIn(Map<String, byte[]> values) {
    return values.containsKey(KEY);
  }

  /** Returns the command that sets the mark. */
  public static Command begin() {
    return new Command.SetValue(KEY, new byte[] {1}, null);
  }

  /** Returns the command that removes the mark. */
  public static Command release() {
    return new Command.SetValue(KEY, null, null);
  }
}
