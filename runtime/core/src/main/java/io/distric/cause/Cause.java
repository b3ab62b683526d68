package io.distric.cause;

import java.util.stream.Stream;

/**
 * The cause of a refusal, where code needs more than the error code. Nodes send the names to each
 * other, so a constant keeps its name.
 */
public enum Cause {
  /** No code treats this refusal in a special way. */
  OTHER,
  /** The request was certainly not accepted, and another leader may accept it. */
  NO_LEADER,
  /** A forwarded message was evaluated with rules that were replaced too long ago. */
  OLD_RULES,
  /** The reserve for the messages of workflows is full. */
  SEND_RESERVE_FULL,
  /** The instance cannot keep another unused signal that is sent directly to it. */
  NO_ROOM_FOR_SIGNAL,
  /** A restart does not get a repeated signal, because it would answer an approval. */
  REPEATED_ANSWER,
  /** A restart does not get a repeated signal, because it would repeat an effect. */
  WITHHELD_SIGNAL,
  /** The instance has no record of its effects, and an operator can accept this. */
  UNRECORDED_EFFECTS,
  /** The instance has no record of its effects, and the engine level has no confirmation. */
  UNRECORDED_EFFECTS_BEFORE_UPGRADE,
  /** The instance was already started again with another input. */
  RESTARTED_WITH_OTHER_INPUT,
  /** An access token is invalid. */
  INVALID_TOKEN;

  /** Returns the cause with a name; {@link #OTHER} for one of a newer release. */
  public static Cause named(String name) {
    return Stream.of(values()).filter(it -> it.name().equals(name)).findFirst().orElse(OTHER);
  }
}
