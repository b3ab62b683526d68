package io.distric.verticle.bulk;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceFilter;
import io.distric.verticle.instances.DeadLetterSelection;
import io.distric.verticle.instances.FilterNames;
import io.distric.verticle.instances.Reasons;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Handles a filter that matches nothing because of a name or a spelling. Thread-safe. */
record BulkFilterCheck(FilterNames names, InstanceQueries queries, Supplier<Reasons> reasons) {

  /** Refuses unknown names. Only the instances with ids below {@code before} count. */
  void check(BulkRequest request, NamePatterns allowed, UUID before) throws IOException {
    DeadLetterSelection failure = request.failure();
    Optional<FilterNames.Unknown> unknown =
        names.unknown(request.filter(), failure == null ? null : failure.cause().step(), allowed);
    if (unknown.isPresent()
        && new BulkSelection(queries, reasons.get(), request, allowed).isEmpty(before)) {
      throw RefusedException.badParameter(
          "no instance matches, and " + unknown.get().message(), unknown.get().parameter());
    }
  }

  /**
   * Returns the body to store, whose meaning must not depend on the catalog. An instance can have a
   * text in place of a declared number, so the given spelling wins.
   */
  String bodyToStore(BulkRequest request, String body, NamePatterns allowed, UUID before)
      throws IOException {
    String standard = withNumbers(request, body);
    return standard.equals(body)
            || !new BulkSelection(queries, reasons.get(), request, allowed).isEmpty(before)
        ? body
        : standard;
  }

  /** Returns a body with the standard spelling of the declared numbers in its filter. */
  String withNumbers(BulkRequest request, String body) {
    InstanceFilter standard = names.withNumbers(request.filter());
    return standard.equals(request.filter()) ? body : BulkBody.withValuesOf(standard, body);
  }
}
