package io.distric.api.ends;

import io.distric.command.TaggedFields;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects instances by the reason of their end.
 *
 * @param kind null: any accident
 * @param name null: any name
 */
public record ReasonFilter(EndReason.@Nullable Kind kind, @Nullable String name) {

  /** The word for all kinds of accidents. */
  public static final String ACCIDENT = "accident";

  /** The words with which a filter can begin. */
  public static final List<String> WORDS =
      Stream.concat(
              Stream.of(ACCIDENT), Arrays.stream(EndReason.Kind.values()).map(EndReason.Kind::word))
          .toList();

  /** Reads {@code accident}, {@code KIND} or {@code KIND:NAME}. Returns null for other texts. */
  public static @Nullable ReasonFilter parse(String text) {
    if (text.equals(ACCIDENT)) {
      return new ReasonFilter(null, null);
    }
    String[] parts = text.split(":", 2);
    for (EndReason.Kind kind : EndReason.Kind.values()) {
      if (kind.word().equals(parts[0])) {
        return new ReasonFilter(kind, parts.length == 1 ? null : parts[1]);
      }
    }
    return null;
  }

  /** Returns whether the fields of an instance have such a reason. */
  public boolean selects(TaggedFields fields) {
    EndReason reason = EndReason.of(fields);
    if (reason == null) {
      return false;
    }
    return kind == null
        ? reason.kind().isAccident()
        : kind == reason.kind() && (name == null || name.equals(reason.name()));
  }
}
