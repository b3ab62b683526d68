package io.distric.workflow.state.effects;

import io.distric.api.InstanceRecord;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers which detached workflows an instance has started, so that its retry or restart finds
 * them again. Each start has an <i>identity</i>, a hash of its step and business key, which several
 * can share. A restart gets them in {@link Field#DETACHED_STARTS}: each line has an identity and
 * the id of its instance.
 */
public final class StartedWorkflows {

  private StartedWorkflows() {}

  /** Returns the ids of the instances that the repeated instances have started. */
  public static List<String> find(TaggedFields outermost, long identity) {
    String all = outermost.textOrEmpty(Field.DETACHED_STARTS);
    String head = head(identity);
    List<String> ids = new ArrayList<>();
    for (int line = all.indexOf(head); line >= 0; line = all.indexOf(head, line + 1)) {
      ids.add(all.substring(line + head.length(), all.indexOf('\n', line)));
    }
    return ids;
  }

  /** Returns the ids of all instances that an ended one and its predecessors have started. */
  public static List<String> all(TaggedFields ended) {
    return ended
        .textOrEmpty(Field.DETACHED_STARTS)
        .lines()
        .map(line -> line.substring(line.indexOf(' ') + 1))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the ids of the instances in a record that no step of its current run has returned. */
  public static List<String> findUnused(EffectRecord record, long identity) {
    List<String> ids = new ArrayList<>();
    var _ =
        StartIndex.of(record)
            .with(identity)
            .allMatch(it -> it.uses() > 0 || ids.add(it.instance()));
    return ids;
  }

  /** Returns how many steps of the current run of a record have returned the id of an instance. */
  public static int uses(EffectRecord record, long identity, String instance) {
    StartIndex.Start start = StartIndex.of(record).get(identity, instance);
    return start == null ? 0 : start.uses();
  }

  /** Returns whether a record has a start, at any depth. */
  public static boolean areIn(EffectRecord record) {
    Set<String> lines = new TreeSet<>();
    collect(record, lines);
    return !lines.isEmpty();
  }

  /** Adds the starts in a record to those that its instance has got from earlier ones. */
  public static InstanceRecord addTo(InstanceRecord ended, EffectRecord record) {
    Set<String> lines = new TreeSet<>();
    collect(record, lines);
    if (lines.isEmpty()) {
      return ended;
    }
    TaggedFields fields = ended.fields();
    fields.textOrEmpty(Field.DETACHED_STARTS).lines().forEach(lines::add);
    return ended.with(fields.with(Field.DETACHED_STARTS, String.join("\n", lines) + "\n"));
  }

  private static void collect(EffectRecord record, Set<String> lines) {
    if (record.counts().needed() == 0) {
      return;
    }
    for (Effect effect : record.own()) {
      if (effect.is(Effect.START)) {
        lines.add(head(effect.request().body()) + effect.request().key());
      }
    }
    record.ended().list().forEach(run -> collect(run.record(), lines));
  }

  private static String head(long identity) {
    return "#" + Long.toHexString(identity) + " ";
  }
}
