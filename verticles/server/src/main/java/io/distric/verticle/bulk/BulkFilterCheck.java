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

/**
 * Refuses a bulk action whose filter matches nothing because of a name or a spelling. Thread-safe.
 */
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
    // The stored filter must not depend on the catalog, so it is not corrected.
    InstanceFilter standard = names.withNumbers(request.filter());
    if (!standard.equals(request.filter())
        && new BulkSelection(queries, reasons.get(), request, allowed).isEmpty(before)) {
      boolean isKey = standard.labels().equals(request.filter().labels());
      throw RefusedException.badParameter(
          "no instance matches, because numbers are stored without needless zeros; write "
              + (isKey ? standard.businessKey() : String.join(", ", standard.labels().pairs())),
          isKey ? "business_key" : "label");
    }
  }
}
