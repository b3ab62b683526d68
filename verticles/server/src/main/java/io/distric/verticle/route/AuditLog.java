package io.distric.verticle.route;

import io.distric.access.AuditText;
import io.distric.api.Problem;
import io.distric.catalog.log.Author;
import java.util.Optional;

/** Records the actions of operators and administrators. Thread-safe. */
@FunctionalInterface
public interface AuditLog {

  /**
   * Records the request for an action, or its outcome. Blocks until the record is stored.
   *
   * @return why the record was not stored; empty if it was
   */
  Optional<Problem> record(Author author, AuditText text) throws InterruptedException;
}
