package io.distric.verticle.bulk;

import io.distric.access.NamePatterns;
import io.distric.verticle.instances.DeadLetterSelection;
import io.distric.verticle.instances.FilterNames;
import io.distric.verticle.instances.Reasons;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Refuses a bulk action whose filter has an unknown name and matches nothing. Thread-safe. */
record BulkFilterCheck(FilterNames names, InstanceQueries queries, Supplier<Reasons> reasons) {

  /** Only the instances with ids below {@code before} count. */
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
}
