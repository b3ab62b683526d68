package io.distric.message;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The fields whose values a {@link JsonHash} leaves out. Immutable after its creation. */
public final class OmittedFields {

  /** By the hashes of their names. Only used for lookups. */
  private final Map<Long, OmittedFields> inner = new TreeMap<>();

  private boolean whole;
  private boolean read;
  private long fingerprint;

  private OmittedFields() {}

  /** Returns the fields with some paths, each a list of names. */
  public static OmittedFields of(Collection<List<String>> paths) {
    return of(paths, List.of());
  }

  /** Does the same, but keeps the values at the paths that are read inside of these fields. */
  static OmittedFields of(Collection<List<String>> paths, Collection<List<String>> read) {
    OmittedFields root = new OmittedFields();
    for (List<String> path : paths) {
      OmittedFields field = root.add(path);
      root.fingerprint += field.whole ? 0 : JsonHash.ofName(String.join("\n", path));
      field.whole = true;
    }
    for (List<String> path : read) {
      if (paths.stream().anyMatch(outer -> isInside(path, outer))) {
        OmittedFields field = root.add(path);
        root.fingerprint += field.read ? 0 : JsonHash.ofName("\n" + String.join("\n", path));
        field.read = true;
      }
    }
    return root;
  }

  private static boolean isInside(List<String> path, List<String> outer) {
    return path.size() > outer.size() && path.subList(0, outer.size()).equals(outer);
  }

  private OmittedFields add(List<String> path) {
    OmittedFields field = this;
    for (String name : path) {
      field = field.inner.computeIfAbsent(JsonHash.ofName(name), _ -> new OmittedFields());
    }
    return field;
  }

  public boolean isEmpty() {
    return inner.isEmpty();
  }

  /** Returns a hash of the paths, which does not depend on their order. */
  public long fingerprint() {
    return fingerprint;
  }

  /** Returns the omitted parts of a field, or null if it has none. */
  @Nullable OmittedFields field(long name) {
    return inner.get(name);
  }

  /** Returns whether the value counts, although the field is inside of an omitted one. */
  boolean isRead() {
    return read;
  }

  boolean isWhole() {
    return whole;
  }
}
