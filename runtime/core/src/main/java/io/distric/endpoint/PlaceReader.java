package io.distric.endpoint;

import io.distric.access.Sha256;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Endpoint.Place;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the id and the key of a message.
 *
 * @param payload the body, or an element of its list
 * @param subject names the payload in errors
 */
record PlaceReader(Endpoint endpoint, RequestHeaders headers, Value payload, String subject) {

  /** Maximum length of an id or key. */
  private static final int LENGTH_MAX = 128;

  /**
   * The value at a place.
   *
   * @param onlyHeaders whether the payload has no part in it
   */
  record Found(Place place, String text, boolean onlyHeaders) {}

  /** Returns null if there is no id, and the endpoint needs none. */
  @Nullable Found id() throws EndpointRefusal {
    Found id = first(endpoint.id());
    if (id == null && endpoint.requiresId()) {
      throw EndpointRefusal.ofPayload(
          "%s has no message id: endpoint '%s' needs a text or number in %s"
              .formatted(subject, endpoint.name(), missing(endpoint.id())));
    }
    return id == null ? null : checked("message id", id);
  }

  @Nullable String key() throws EndpointRefusal {
    Found key = first(endpoint.key());
    return key == null ? null : checked("partition key", key).text();
  }

  private @Nullable Found first(List<Place> places) {
    for (Place place : places) {
      Found found =
          switch (place) {
            case Place.Header(var name) -> found(place, headers.text(name), true);
            case Place.Field(var path) ->
                found(place, text(Paths.all(payload, FieldPaths.steps(path.field()))[0]), false);
            case Place.Joined joined -> join(joined);
          };
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Different values must never give the same id, so a comma inside a value is escaped. */
  private @Nullable Found join(Place.Joined joined) {
    StringJoiner all = new StringJoiner(",");
    boolean onlyHeaders = true;
    for (List<Place> places : joined.parts()) {
      Found part = first(places);
      if (part == null) {
        return null;
      }
      all.add(part.text().replace("%", "%25").replace(",", "%2C"));
      onlyHeaders &= part.onlyHeaders();
    }
    String text = all.toString();
    return new Found(joined, text.length() > LENGTH_MAX ? Sha256.hex(text) : text, onlyHeaders);
  }

  private static @Nullable Found found(Place place, @Nullable String text, boolean header) {
    return text == null ? null : new Found(place, text, header);
  }

  private static @Nullable String text(Value value) {
    if (value instanceof Value.Text(var text)) {
      return text.isEmpty() ? null : text;
    }
    return value instanceof Value.Num ? Json.text(value) : null;
  }

  private Found checked(String what, Found found) throws EndpointRefusal {
    if (found.text().length() > LENGTH_MAX) {
      throw EndpointRefusal.ofPayload(
          "the %s in %s has %d characters, but %d are allowed"
              .formatted(what, shown(found.place()), found.text().length(), LENGTH_MAX));
    }
    return found;
  }

  private String missing(List<Place> places) {
    return places.stream().map(this::shown).collect(Collectors.joining(" or "));
  }

  /** Of several parts, it shows those without a value. */
  private String shown(Place place) {
    return switch (place) {
      case Place.Header(var name) -> "the header " + name;
      case Place.Field(var path) -> "the field " + ExpressionPrinter.path(path);
      case Place.Joined(var parts) ->
          parts.stream()
              .filter(part -> first(part) == null)
              .map(this::missing)
              .collect(Collectors.joining(", and in "));
    };
  }
}
