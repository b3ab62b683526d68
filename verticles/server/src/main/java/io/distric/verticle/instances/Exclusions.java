package io.distric.verticle.instances;

import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.command.PauseMark;
import java.io.IOException;

/**
 * The conditions of a filter that are {@code false}. Each excludes the instances with a property.
 *
 * @param paused whether instances that wait for a pause are excluded
 * @param attention whether instances that need attention are excluded
 * @param approvals whether instances are excluded that wait for an approval, or whose loops, blocks
 *     or children do
 * @param stranded whether instances with stranded effects are excluded
 */
public record Exclusions(boolean paused, boolean attention, boolean approvals, boolean stranded) {
  /** Reads the conditions of a list of instances. */
  public static Exclusions of(Conditions given) {
    return new Exclusions(
        given.isFalse("paused"),
        given.isFalse("needs_attention"),
        given.isFalse("approvals"),
        given.isFalse("stranded_effects"));
  }

  /** Reads the conditions of a list of tasks. */
  static Exclusions ofTasks(Conditions given) {
    return new Exclusions(false, false, given.isFalse("approvals"), false);
  }

  /** Returns whether no instance is excluded. */
  public boolean isEmpty() {
    return !paused && !attention && !approvals && !stranded;
  }

  /** Returns whether an instance has one of the excluded properties. */
  public boolean excludes(InstanceRecord instance, Reasons reasons) throws IOException {
    return (paused && instance.completedAt() == 0 && PauseMark.of(instance.fields()) != null)
        || (stranded && StandingEffects.stranded(instance) != null)
        || (approvals && reasons.awaitsApproval(instance))
        || (attention && reasons.needsAttention(instance));
  }
}
