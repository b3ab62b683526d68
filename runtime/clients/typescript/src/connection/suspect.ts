import { type Entry, sizeOf } from "./backlog.js";

/** The time within which a stream must break after the report, for the report to be the cause. */
export const BREAK_MILLIS_MAX = 2000;
/** A stream must first last this long without the report. An unstable network also breaks it then. */
const QUIET_MILLIS = [0, 500, 1000, 2000];
const OTHER_BYTES_MAX = 16 * 1024;

/** A large report that was the only one on its way when a stream broke. It may be too large for a proxy. */
export class Suspect {
  readonly entry: Entry;
  /** How many more streams it has broken since, without a gap. */
  readonly breaks: number;
  /** The bytes of other reports that the next stream can still carry before this one. */
  room = OTHER_BYTES_MAX;

  constructor(entry: Entry, breaks: number) {
    this.entry = entry;
    this.breaks = breaks;
  }

  get isTooLarge(): boolean {
    return this.breaks === QUIET_MILLIS.length;
  }

  isDue(streamMillis: number): boolean {
    return streamMillis >= (QUIET_MILLIS[this.breaks] ?? 0);
  }
}

/** Replaces the outcome of a report that cannot pass. Its log stays. */
export function replaceByFailure(entry: Entry, address: string): void {
  const { task, attempt, log } = entry.report;
  const message =
    `the task has run, but its report of ${entry.bytes} bytes does not reach the coordinator at ${address}: ` +
    "the stream breaks each time. Probably a proxy limits the size of a request. " +
    "Remove the limit (nginx: client_max_body_size 0), or return a smaller result";
  entry.report = { task, attempt, log, failed: { code: "result_too_large", message, retryable: false } };
  entry.bytes = sizeOf(entry.report);
}
