package io.distric.dsl.match.message;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Assigns numbers (slots) to the fields that rules read. Fields are never removed, so that code of
 * earlier catalog versions stays valid. Confined to the compiler; matchers use a {@link #snapshot}.
 */
public final class SlotTable {

  public static final int MESSAGE_ID = 0;

  /** The slot for the number of the message's schema. It is no field of the message. */
  public static final int SCHEMA = 1;

  /**
   * The slot that says whether the message has the types of its schema. It is no field of the
   * message.
   */
  public static final int VALID = 2;

  /** List elements after this position have no slots of their own; they are read from the list. */
  private static final int POSITION_MAX = 63;

  private final Map<List<Object>, Integer> slots;
  private final List<Object[]> paths;
  private final Map<String, Integer> schemas;
  private final Map<String, Integer> scores = new HashMap<>();
  private final Map<String, SchemaMark> messages = new HashMap<>();

  public SlotTable() {
    slots = new HashMap<>();
    paths = new ArrayList<>();
    schemas = new HashMap<>();
    slot(List.of("message_id"));
    // SCHEMA and VALID have no path.
    paths.add(new Object[0]);
    paths.add(new Object[0]);
  }

  /** Creates a copy of another table. */
  public SlotTable(SlotTable other) {
    slots = new HashMap<>(other.slots);
    paths = new ArrayList<>(other.paths);
    schemas = new HashMap<>(other.schemas);
    scores.putAll(other.scores);
    messages.putAll(other.messages);
  }

  /**
   * Returns how many steps of a path, from the first one, can belong to the path of a slot. It ends
   * before {@code [*]} and before large list positions.
   */
  public static int reach(List<Object> steps) {
    return (int)
        steps.stream()
            .takeWhile(
                step ->
                    step instanceof String
                        || step instanceof Integer position && position <= POSITION_MAX)
            .count();
  }

  /** Returns the slot of a path, and assigns one if necessary. */
  public int slot(List<Object> steps) {
    return slots.computeIfAbsent(
        List.copyOf(steps),
        path -> {
          paths.add(path.toArray());
          return paths.size() - 1;
        });
  }

  /** Returns the number of a schema, and assigns one if necessary. */
  public int schema(String name) {
    return schemas.computeIfAbsent(name, _ -> schemas.size());
  }

  /** Returns the mark of a schema or of a {@code message}, and assigns one if necessary. */
  public SchemaMark mark(String name) {
    SchemaMark own = messages.get(name);
    return own == null ? new SchemaMark(SCHEMA, schema(name)) : own;
  }

  /** Gives these schemas, and no others, slots of their own. Call it before {@link #mark}. */
  public void setMarked(List<String> names) {
    messages.keySet().retainAll(new HashSet<>(names));
    names.forEach(name -> messages.computeIfAbsent(name, _ -> new SchemaMark(addComputed(), 1)));
  }

  /** Assigns a slot to the total of a score. It is no field of the message. */
  public void addScore(String name) {
    scores.put(name, paths.size());
    paths.add(new Object[0]);
  }

  /** The slots of the scores, by their names. */
  public Map<String, Integer> scores() {
    return Collections.unmodifiableMap(scores);
  }

  /** Assigns a new slot to a value that is computed from the message. */
  public int addComputed() {
    paths.add(new Object[0]);
    return paths.size() - 1;
  }

  /** Number of slots. */
  public int size() {
    return paths.size();
  }

  public int schemas() {
    return schemas.size();
  }

  /** Returns an immutable copy for decoders. */
  public PathTrie snapshot() {
    return new PathTrie(paths, scores, schemas);
  }
}
