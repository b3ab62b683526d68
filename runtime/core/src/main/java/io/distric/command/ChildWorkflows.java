package io.distric.command;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The workflows that an instance can start as child workflows, with the versions that the catalog
 * had when the instance was started.
 *
 * @param versions versions by workflow id
 */
public record ChildWorkflows(SortedMap<String, Long> versions) {

  public static final ChildWorkflows NONE = new ChildWorkflows(Collections.emptySortedMap());

  public static ChildWorkflows of(Map<String, Long> versions) {
    return new ChildWorkflows(Collections.unmodifiableSortedMap(new TreeMap<>(versions)));
  }

  /** Returns the text for {@link TaggedFields.Field#CHILD_WORKFLOWS}: a line for each workflow. */
  public @Nullable String toText() {
    if (versions.isEmpty()) {
      return null;
    }
    StringBuilder text = new StringBuilder();
    versions.forEach((id, version) -> text.append(version).append(' ').append(id).append('\n'));
    return text.toString();
  }

  public static ChildWorkflows of(TaggedFields fields) {
    String text = fields.text(TaggedFields.Field.CHILD_WORKFLOWS);
    if (text == null) {
      return NONE;
    }
    TreeMap<String, Long> versions = new TreeMap<>();
    for (String line : text.split("\n", -1)) {
      int space = line.indexOf(' ');
      if (space > 0) {
        versions.put(line.substring(space + 1), Long.parseLong(line, 0, space, 10));
      }
    }
    return of(versions);
  }
}
