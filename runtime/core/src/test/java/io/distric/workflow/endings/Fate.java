package io.distric.workflow.endings;

/** The outcome of a request. */
enum Fate {
  OK(true, ""),
  REFUSED(false, "http_402"),
  /** A refusal whose code the engine also uses for an end. */
  CODE_CANCELLED(false, "cancelled"),
  CODE_INTERRUPTED(false, "interrupted"),
  BUSY(false, "http_503"),
  ANSWER_LOST(true, "http_504"),
  REQUEST_LOST(false, "http_504"),
  /** The partner books, and the attempt times out. */
  SILENT(true, ""),
  /** The partner books, and the worker is lost with all its attempts. */
  WORKER_LOST(true, "");

  /** Whether the partner carries the request out. */
  final boolean arrives;

  /** The error that the worker reports, or empty. */
  final String code;

  Fate(boolean arrives, String code) {
    this.arrives = arrives;
    this.code = code;
  }

  boolean refuses() {
    return this == REFUSED || this == CODE_CANCELLED || this == CODE_INTERRUPTED;
  }
}
