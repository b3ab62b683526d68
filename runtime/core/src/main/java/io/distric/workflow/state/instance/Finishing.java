package io.distric.workflow.state.instance;

import io.distric.api.Event;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Marks the instances without an {@link End} that a step {@code finish} stops. Their stop is stored
 * like an error, and these texts are its details. They hold the output of the workflow.
 */
public final class Finishing {
  /** The details for the elements, rounds and blocks that contain the step. */
  public static final String AROUND = "{\"finish\":true,\"own\":true}";

  /** The details for the other elements, rounds, blocks and children of the workflow. */
  public static final String NESTED = "{\"finish\":true}";

  private static final String BEFORE_OUTPUT = "{\"finish\":true,\"output\":";

  private Finishing() {}

  /** Returns the details for the instance of the workflow itself. */
  public static String withOutput(byte[] output) {
    return BEFORE_OUTPUT + new String(output, StandardCharsets.UTF_8) + "}";
  }

  /** Returns the output in the error of an instance in which no step has failed, or null. */
  public static byte @Nullable [] output(Event.@Nullable Failure error) {
    String details = error == null ? "" : error.details();
    return details.startsWith(BEFORE_OUTPUT)
        ? details
            .substring(BEFORE_OUTPUT.length(), details.length() - 1)
            .getBytes(StandardCharsets.UTF_8)
        : null;
  }

  /** Returns the error that users see. A workflow that is about to complete has none. */
  public static Event.@Nullable Failure shown(InstanceState instance) {
    EndCause cause = instance.effects == null ? null : instance.effects.cause();
    boolean isFinishing =
        cause != null && cause.end() != null
            ? cause.end() instanceof End.Finished && !cause.isTroubled()
            : instance.failedTask < 0 && output(instance.error) != null;
    return isFinishing ? null : instance.error;
  }
}
