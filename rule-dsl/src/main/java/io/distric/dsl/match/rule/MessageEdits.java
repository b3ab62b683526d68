package io.distric.dsl.match.rule;

import io.distric.dsl.json.LazyJson;
import io.distric.dsl.match.Matches;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Fields;
import io.distric.dsl.value.Value.Items;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes that rules have made to one message. The message is parsed only if a nested field
 * changes or the result is needed. Confined to one thread.
 */
public final class MessageEdits {

  private final List<Matches.Edit> all = new ArrayList<>();

  /** Number of changes that {@link #tree} includes. */
  private int appliedCount;

  private byte[] bytes = {};
  private int offset;
  private int length;
  private @Nullable Fields tree;

  MessageEdits() {}

  void begin(byte[] source, int from, int count) {
    bytes = source;
    offset = from;
    length = count;
    tree = null;
    all.clear();
    appliedCount = 0;
  }

  /** The message without the changes. */
  @SuppressWarnings("ArrayRecordComponent") // sources are never compared
  record Source(byte[] bytes, int offset, int length) {}

  Source source() {
    return new Source(bytes, offset, length);
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  List<Matches.Edit> all() {
    return Collections.unmodifiableList(all);
  }

  /** Sets a field, or removes it if the value is missing. */
  void add(List<String> path, Value value) {
    all.add(new Matches.Edit(path, value));
  }

  /** Returns the message with all changes. */
  Fields tree() {
    Fields root = tree == null ? (Fields) LazyJson.copyOf(bytes, offset, length) : tree;
    for (; appliedCount < all.size(); appliedCount++) {
      Matches.Edit edit = all.get(appliedCount);
      root = with(root, edit.path(), edit.value());
    }
    tree = root;
    return root;
  }

  /** Returns the message with its first changes. */
  Fields after(int count) {
    Fields root = (Fields) LazyJson.copyOf(bytes, offset, length);
    for (Matches.Edit edit : all.subList(0, count)) {
      root = with(root, edit.path(), edit.value());
    }
    return root;
  }

  /** Returns the message with all changes as JSON in UTF-8. */
  byte[] payload() {
    return all.isEmpty() ? Arrays.copyOfRange(bytes, offset, offset + length) : Json.write(tree());
  }

  /** Converts a value to JSON. Timestamps and durations become texts. */
  static Value asJson(Value value) {
    if (LazyJson.view(value) != null) {
      return value;
    }
    return switch (value) {
      case Value.Time _, Value.Length _ -> Functions.text(value);
      case Items(var elements) -> new Items(elements.stream().map(MessageEdits::asJson).toList());
      case Fields(var fields) -> {
        LinkedHashMap<String, Value> copy = new LinkedHashMap<>();
        fields.forEach((name, field) -> copy.put(name, asJson(field)));
        yield new Fields(copy);
      }
      case Value.Missing _, Value.Null _, Value.Bool _, Value.Num _, Value.Text _ -> value;
    };
  }

  /**
   * Returns a message with one field changed.
   *
   * @param path names of the field and the objects that contain it
   * @param value the new value; a missing value removes the field
   */
  public static Fields applied(Fields message, List<String> path, Value value) {
    return with(message, path, asJson(value));
  }

  /**
   * Returns an object with one field changed. Values on the path that are not objects are replaced
   * by objects. Removing a field that does not exist changes nothing.
   */
  private static Fields with(Fields target, List<String> path, Value value) {
    String name = path.getFirst();
    Value old = target.fields().get(name);
    LinkedHashMap<String, Value> changed = new LinkedHashMap<>(target.fields());
    if (path.size() > 1) {
      if (!(old instanceof Fields) && value instanceof Value.Missing) {
        return target;
      }
      Fields inner = old instanceof Fields fields ? fields : new Fields(new LinkedHashMap<>());
      changed.put(name, with(inner, path.subList(1, path.size()), value));
    } else if (value instanceof Value.Missing) {
      changed.remove(name);
    } else {
      changed.put(name, value);
    }
    return new Fields(changed);
  }
}
