package io.distric.workflow.state.effects;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The standing effects to which the signals of an ended instance have led, and those of the
 * instances that it has repeated. Its restart gets them in {@link Field#SIGNAL_EFFECTS}. Immutable.
 */
public record SignalEffects(List<Group> groups) {

  /** The recipe of a key that is different in each instance. */
  public static final long NEW_KEY = 0;

  /**
   * A task whose effect stands.
   *
   * @param recipe a hash of all that its idempotency key depends on, except for the signal
   */
  public record Task(String path, long recipe) {}

  /**
   * Signals with one name and the same effects.
   *
   * @param ids empty in a group for the signals whose ids no group has
   */
  public record Group(String name, List<Task> tasks, long[] ids) {}

  public static SignalEffects of(TaggedFields fields) {
    byte[] stored = fields.bytes(Field.SIGNAL_EFFECTS);
    if (stored == null) {
      return new SignalEffects(List.of());
    }
    WireReader in = new WireReader(stored);
    return new SignalEffects(in.list(3, () -> readGroup(in)));
  }

  private static Group readGroup(WireReader in) {
    return new Group(
        in.text(), in.list(9, () -> new Task(in.text(), in.i64())), SignalTraces.readIds(in));
  }

  /** Returns the tasks whose effects a signal has caused, or may have caused. */
  public List<Task> after(String name, long id) {
    List<Group> named = groups.stream().filter(it -> it.name.equals(name)).toList();
    List<Group> known =
        named.stream().filter(it -> Arrays.stream(it.ids).anyMatch(one -> one == id)).toList();
    return (known.isEmpty() ? named : known)
        .stream().flatMap(it -> it.tasks.stream()).distinct().toList();
  }

  /**
   * Adds the effects of earlier instances. Their ids stay only if there is room for all.
   *
   * @param withheld tells the earlier effects whose signals this instance cannot have got
   */
  public SignalEffects plus(SignalEffects earlier, Predicate<Task> withheld) {
    boolean fits = signals() + earlier.signals() < SignalTraces.SIGNALS_MAX;
    List<Group> all = new ArrayList<>();
    groups.forEach(it -> all.addAll(earlier.addedTo(it, withheld)));
    for (Group old : earlier.groups) {
      if (fits && old.ids.length > 0) {
        all.add(old);
      } else if (all.stream()
          .noneMatch(it -> it.name.equals(old.name) && it.tasks.equals(old.tasks))) {
        all.add(new Group(old.name, old.tasks, new long[0]));
      }
    }
    return new SignalEffects(List.copyOf(all));
  }

  /** Splits a group of the restart, so that each of its signals keeps its effects from here. */
  private List<Group> addedTo(Group later, Predicate<Task> withheld) {
    if (later.ids.length == 0 || groups.isEmpty()) {
      return List.of(later);
    }
    Map<List<Task>, LongStream.Builder> byTasks = new LinkedHashMap<>();
    for (long id : later.ids) {
      List<Task> before = after(later.name, id);
      boolean isNew = before.stream().anyMatch(withheld);
      List<Task> tasks =
          isNew
              ? later.tasks
              : Stream.concat(later.tasks.stream(), before.stream()).distinct().toList();
      byTasks.computeIfAbsent(tasks, _ -> LongStream.builder()).add(id);
    }
    return byTasks.entrySet().stream()
        .map(it -> new Group(later.name, it.getKey(), it.getValue().build().toArray()))
        .toList();
  }

  /** Returns the number of the signals whose ids are known. */
  public int signals() {
    return groups.stream().mapToInt(it -> it.ids.length).sum();
  }

  public TaggedFields addTo(TaggedFields fields) {
    WireWriter out = new WireWriter(64);
    out.varint(groups.size());
    for (Group group : groups) {
      out.text(group.name);
      out.varint(group.tasks.size());
      for (Task task : group.tasks) {
        out.text(task.path);
        out.i64(task.recipe);
      }
      SignalTraces.writeIds(out, group.ids);
    }
    return fields.withBytes(Field.SIGNAL_EFFECTS, out.toByteArray());
  }
}
