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
  private long fingerprint;

  private OmittedFields() {}

  /** Returns the fields with some paths, each a list of names. */
  public static OmittedFields of(Collection<List<String>> paths) {
    OmittedFields root = new OmittedFields();
    for (List<String> path : paths) {
      OmittedFields field = root;
      for (String name : path) {
        field = field.inner.computeIfAbsent(JsonHash.ofName(name), _ -> new OmittedFields());
      }
      root.fingerprint += field.whole ? 0 : JsonHash.ofName(String.join("\n", path));
      field.whole = true;
    }
    return root;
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

  boolean isWhole() {
    return whole;
  }
}
