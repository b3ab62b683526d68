package io.distric.cause;

import java.util.Locale;
import java.util.stream.Stream;

/** Marks the findings that {@code doctor} takes from a coordinator, in addition to its own. */
public enum FindingTopic {
  /** The command finds it without help. */
  OTHER,
  /** The state of a namespace, for admins of the cluster. */
  NAMESPACE,
  /** A failed or unencrypted backup. */
  BACKUP,
  /** A copy of the data that only an operator can remove. */
  OLD_COPY,
  /** The time of workflows is behind the clock. */
  LATE_TIMERS,
  /** The instances of a workflow end by accident more often than usual. */
  ACCIDENTS,
  /** Damaged or missing data on a coordinator. */
  DAMAGE;

  /** Returns the topic as clients see it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the topic with a word; {@link #OTHER} for one of a newer release. */
  public static FindingTopic ofWord(String word) {
    return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst().orElse(OTHER);
  }
}
