package io.distric.workflow.state.instance;

import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.steps.TaskState;
import java.util.HexFormat;
import java.util.Objects;

/** Names one opening of a wait. The id is no secret, and depends on no data of the instance. */
public final class WaitIds {

  private static final int OPENINGS = (1 << 27) - 1;

  private static final String PREFIX = "wait-";

  private WaitIds() {}

  /** Returns whether a text is meant as an id, and not as the name of a step. */
  public static boolean isId(String text) {
    return text.startsWith(PREFIX);
  }

  /** Returns the {@link TaskState#opening} of the waits that a log entry opens. It is not 0. */
  public static int opening(long index) {
    return 1 + Math.floorMod(index, OPENINGS);
  }

  /** Returns the id of an open wait. It uses the name of the step, which a move keeps. */
  public static String of(InstanceState instance, int ordinal) {
    InstanceHeader header = instance.header;
    TaskState task = Objects.requireNonNull(instance.tasks.get(ordinal));
    String identity = header.id() + " " + task.opening() + " " + header.plan.node(ordinal).id();
    return PREFIX + HexFormat.of().toHexDigits(Mix.mix(Mix.mix(1, task.startedAt()), identity));
  }
}
