package io.distric.endpoint;

import org.jspecify.annotations.Nullable;

/** The headers of a request to an endpoint. */
@FunctionalInterface
public interface RequestHeaders {

  /** Returns the first value of a header, or null. The case of the name does not matter. */
  @Nullable String first(String name);

  /** Returns the value of a header without white space around it; null if nothing is left. */
  default @Nullable String text(String name) {
    String value = first(name);
    return value == null || value.isBlank() ? null : value.strip();
  }
}
