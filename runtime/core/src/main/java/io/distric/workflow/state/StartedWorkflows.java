package io.distric.workflow.state;

import io.distric.api.InstanceRecord;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Passes the detached starts of an ended instance to the one that repeats it, in {@link
 * Field#DETACHED_STARTS}. Each line has the identity of a start, and the id of its instance.
 */
public final class StartedWorkflows {

  private StartedWorkflows() {}

  /** Returns the id of the instance that an earlier run has started, or null. */
  public static @Nullable String find(TaggedFields outermost, long identity) {
    String all = outermost.textOrEmpty(Field.DETACHED_STARTS);
    String head = head(identity);
    int line = all.indexOf(head);
    return line < 0 ? null : all.substring(line + head.length(), all.indexOf('\n', line));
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
