package io.distric.verticle.cli.client;

import io.distric.client.Access;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.client.json.Json;
import io.distric.client.model.AuditEntry;
import io.distric.verticle.cli.session.Terminal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Prints the records of the audit log as lines of JSON, each one once. */
final class AuditExport {

  static final int PAGE_SIZE = 1000;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Access access;
  private final Terminal terminal;
  private final @Nullable String kind;
  private long last;

  /**
   * Creates an export.
   *
   * @param after number of the last record that is left out
   * @param kind null: records of all kinds
   */
  AuditExport(Access access, Terminal terminal, long after, @Nullable String kind) {
    this.access = access;
    this.terminal = terminal;
    this.last = after;
    this.kind = kind;
  }

  /** Prints the records that follow the last printed one. Returns false if some are missing. */
  boolean printNew() {
    long start = last;
    boolean warned = false;
    for (AuditEntry record : access.audit(start, kind).pageSize(PAGE_SIZE)) {
      if (start > 0 && kind == null && record.number() > last + 1 && !warned) {
        warned = true;
        terminal.printError(
            "The log has dropped some of the records after %d; export it more often."
                .formatted(last));
      }
      terminal.print(Json.write(record.json()));
      last = record.number();
    }
    return !warned;
  }

  /** Prints new records until the output is closed. Waits while the node is unavailable. */
  void follow() throws InterruptedException {
    boolean failing = false;
    while (!terminal.out().checkError()) {
      Thread.sleep(PAUSE);
      try {
        var _ = printNew();
        failing = false;
      } catch (UnreachableException | ProblemException e) {
        if (e instanceof ProblemException refusal && !isTemporary(refusal.status())) {
          throw refusal;
        }
        if (!failing) {
          terminal.printError("Waiting for the node: " + e.getMessage());
        }
        failing = true;
      }
    }
  }

  private static boolean isTemporary(int status) {
    return status == 429 || status >= 500;
  }
}
