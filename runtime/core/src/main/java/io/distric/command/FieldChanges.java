package io.distric.command;

import io.distric.dsl.match.Matches;
import io.distric.dsl.match.rule.MessageEdits;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The fields of a message that rules have changed. The original message can be restored except for
 * values that rules have replaced or removed. Those are not stored, because rules can use this to
 * remove confidential data.
 *
 * @param added JSON pointers of fields that rules have added
 * @param lost JSON pointers of fields whose original value was replaced or removed
 */
public record FieldChanges(List<String> added, List<String> lost) {

  public static final FieldChanges NONE = new FieldChanges(List.of(), List.of());

  public FieldChanges {
    added = List.copyOf(added);
    lost = List.copyOf(lost);
  }

  /**
   * Finds the changed fields.
   *
   * @param sent the original message
   * @param edits the changes by rules, in order
   */
  public static FieldChanges of(Value.Fields sent, List<Matches.Edit> edits) {
    Set<String> added = new LinkedHashSet<>();
    Set<String> lost = new LinkedHashSet<>();
    edits.forEach(edit -> note(sent, edit, added, lost));
    return new FieldChanges(List.copyOf(added), List.copyOf(lost));
  }

  private static void note(
      Value.Fields sent, Matches.Edit edit, Set<String> added, Set<String> lost) {
    boolean removed = edit.value() instanceof Value.Missing;
    List<String> path = edit.path();
    Value.Fields around = sent;
    for (int depth = 1; depth <= path.size(); depth++) {
      Value found = around.fields().get(path.get(depth - 1));
      if (found == null) {
        if (!removed) {
          // The outermost new object is enough, because undo() removes it with all its fields.
          added.add(pointer(path.subList(0, depth)));
        }
        return;
      }
      if (found instanceof Value.Fields inner && depth < path.size()) {
        around = inner;
        continue;
      }
      // Setting a.b replaces a if it is not an object. Removing a.b then changes nothing.
      if (depth == path.size() || !removed) {
        lost.add(pointer(path.subList(0, depth)));
      }
      return;
    }
  }

  /** Returns whether rules have changed nothing. */
  public boolean isNone() {
    return added.isEmpty() && lost.isEmpty();
  }

  /** Removes the added fields from a message. */
  public Value.Fields undo(Value.Fields kept) {
    Value.Fields message = kept;
    for (String pointer : added) {
      message = MessageEdits.applied(message, names(pointer), Value.Missing.MISSING);
    }
    return message;
  }

  /** Does the same for a message as JSON. */
  public byte[] undo(byte[] kept) {
    return added.isEmpty() ? kept : Json.write(undo((Value.Fields) Json.trusted(kept)));
  }

  private static String pointer(List<String> path) {
    StringBuilder pointer = new StringBuilder();
    path.forEach(name -> pointer.append(Json.pointerTo(name)));
    return pointer.toString();
  }

  private static List<String> names(String pointer) {
    List<String> names = new ArrayList<>();
    for (String part : pointer.substring(1).split("/", -1)) {
      names.add(part.replace("~1", "/").replace("~0", "~"));
    }
    return names;
  }
}
