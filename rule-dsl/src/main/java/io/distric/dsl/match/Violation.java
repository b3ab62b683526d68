package io.distric.dsl.match;

import java.util.List;

/**
 * A field of a message that does not have the type that a schema or rule needs.
 *
 * @param pointer JSON pointer to the field; empty if the reason is about no single field
 * @param reason the fault, for example {@code is missing}
 */
public record Violation(String pointer, String reason) {

  /** Returns whether one of these JSON pointers names the field, or a value that contains it. */
  public boolean isWithin(List<String> pointers) {
    return pointers.stream().anyMatch(outer -> (pointer + "/").startsWith(outer + "/"));
  }

  /** Returns the field with its fault, such as {@code /amount is missing}. */
  public String sentence() {
    return pointer.isEmpty() ? reason : pointer + " " + reason;
  }
}
