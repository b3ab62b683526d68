package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.ast.Label;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The labels of a workflow instance, or those that select instances. Immutable.
 *
 * @param values the value of each name. Names have no colon
 */
public record Labels(SortedMap<String, String> values) {

  public static final Labels NONE = new Labels(Collections.emptySortedMap());

  public Labels {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /** Returns the labels among the fields of an instance. */
  public static Labels of(TaggedFields fields) {
    byte[] bytes = fields.bytes(TaggedFields.Field.LABELS);
    return bytes == null ? NONE : readFrom(new WireReader(bytes));
  }

  /**
   * Reads the labels of a filter, each of the form {@code NAME:VALUE}.
   *
   * @throws IllegalArgumentException with a message for users, if no instance could match
   */
  public static Labels parse(List<String> pairs) {
    if (pairs.size() > Label.COUNT_MAX) {
      throw new IllegalArgumentException(
          "a filter can have at most " + Label.COUNT_MAX + " labels, not " + pairs.size());
    }
    SortedMap<String, String> values = new TreeMap<>();
    for (String pair : pairs) {
      int colon = pair.indexOf(':');
      String name = pair.substring(0, Math.max(0, colon));
      if (!Label.isName(name)) {
        throw new IllegalArgumentException(
            "a label must have the form NAME:VALUE, such as customer:c-7, not '"
                + pair
                + "'; a name has "
                + Label.NAMES);
      }
      String value = pair.substring(colon + 1);
      String fault = Label.fault(new Value.Text(value));
      if (fault != null) {
        throw new IllegalArgumentException(
            "the label '" + name + "' " + fault + ", so that no instance can match");
      }
      if (values.put(name, value) != null) {
        throw new IllegalArgumentException(
            "the label '"
                + name
                + "' is given twice, but an instance has one value for it; send a request for each"
                + " value");
      }
    }
    return new Labels(values);
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns each label as {@code NAME:VALUE}. */
  public List<String> pairs() {
    return values.entrySet().stream().map(it -> it.getKey() + ':' + it.getValue()).toList();
  }

  /**
   * Returns for each label the {@link #pairs} that a search for it can find.
   *
   * @param anySpelling see {@link Spellings}; false: only the given text
   */
  public List<List<String>> searched(boolean anySpelling) {
    List<List<String>> searched = new ArrayList<>();
    values.forEach(
        (name, value) -> {
          List<String> texts = anySpelling ? Spellings.of(value) : List.of(value);
          searched.add(texts.stream().map(text -> name + ':' + text).toList());
        });
    return searched;
  }

  /** Returns whether an instance has all of these labels. Its times can have any spelling. */
  public boolean areIn(TaggedFields fields) {
    if (isEmpty()) {
      return true;
    }
    SortedMap<String, String> stored = of(fields).values;
    return values.entrySet().stream()
        .allMatch(
            it ->
                it.getValue().equals(stored.get(it.getKey()))
                    || (timeNames(fields).contains(it.getKey())
                        && Spellings.standard(it.getValue()).equals(stored.get(it.getKey()))));
  }

  /** Returns the names of the labels of an instance that are declared as times or durations. */
  public static List<String> timeNames(TaggedFields fields) {
    String names = fields.text(TaggedFields.Field.TIME_LABELS);
    return names == null ? List.of() : List.of(names.split(" ", -1));
  }

  /** Returns the labels with the standard spellings of their times and durations. */
  public Labels standard() {
    SortedMap<String, String> standard = new TreeMap<>(values);
    standard.replaceAll((_, value) -> Spellings.standard(value));
    return new Labels(standard);
  }

  /** Returns whether one instance could have both these and other labels. */
  public boolean agreeWith(Labels others) {
    return values.entrySet().stream()
        .allMatch(
            it -> it.getValue().equals(others.values.getOrDefault(it.getKey(), it.getValue())));
  }

  /** Returns the fields of an instance with these labels. */
  public TaggedFields addTo(TaggedFields fields) {
    if (isEmpty()) {
      return fields;
    }
    WireWriter out = new WireWriter(64);
    writeTo(out);
    return fields.withBytes(TaggedFields.Field.LABELS, out.toByteArray());
  }

  public void writeTo(WireWriter out) {
    out.varint(values.size());
    values.forEach(
        (name, value) -> {
          out.text(name);
          out.text(value);
        });
  }

  /** Reads the labels that {@link #writeTo} has written. */
  public static Labels readFrom(WireReader in) {
    SortedMap<String, String> values = new TreeMap<>();
    for (long left = in.varint(); left > 0; left--) {
      values.put(in.text(), in.text());
    }
    return new Labels(values);
  }
}
