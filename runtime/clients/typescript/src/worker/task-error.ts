export interface TaskErrorOptions extends ErrorOptions {
  /** Whether another attempt can succeed. Default: false. */
  retryable?: boolean | undefined;
  /** Shortest wait before the next attempt, in milliseconds. */
  retryAfter?: number | undefined;
  /** More fields of the error, which workflows can read. At most 64 KiB as JSON. */
  details?: Record<string, unknown> | undefined;
}

/** An expected failure of a task. Unless it is retryable, your own code is a refusal, which runs `on refusal`. */
export class TaskError extends Error {
  override name = "TaskError";
  readonly code: string;
  readonly retryable: boolean;
  readonly retryAfter: number;
  readonly details: Record<string, unknown> | undefined;

  constructor(code: string, message: string, options: TaskErrorOptions = {}) {
    super(message, options);
    this.code = code;
    this.retryable = options.retryable ?? false;
    this.retryAfter = options.retryAfter ?? 0;
    this.details = options.details;
  }
}
