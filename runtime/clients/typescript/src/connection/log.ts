import type { Log, LogLine } from "./protocol.js";

const BYTES_MAX = 16 * 1024;
const LINE_OVERHEAD_BYTES = 16;

/** The last lines of an attempt, within the limit of the protocol. */
export class AttemptLog {
  readonly #lines: LogLine[] = [];
  #dropped = 0;
  #bytes = 0;
  #hasUnreported = false;

  add(line: LogLine): void {
    this.#lines.push(line);
    this.#bytes += sizeOf(line);
    this.#hasUnreported = true;
    while (this.#bytes > BYTES_MAX) {
      this.#bytes -= sizeOf(this.#lines.shift());
      this.#dropped++;
    }
  }

  /** The kept lines that follow the first `count` lines of the attempt, if there are any. */
  after(count: number): Log | undefined {
    const dropped = Math.max(count, this.#dropped);
    const lines = this.#lines.slice(dropped - this.#dropped);
    return lines.length > 0 ? { lines, dropped } : undefined;
  }

  /** All kept lines, unless an earlier report has carried them. */
  takeForReport(): Log | undefined {
    const log = this.#hasUnreported ? this.after(0) : undefined;
    this.#hasUnreported = false;
    return log;
  }
}

export function bytesOf({ lines }: Log): number {
  return lines.reduce((sum, line) => sum + sizeOf(line), 0);
}

function sizeOf(line: LogLine | undefined): number {
  return Buffer.byteLength(line?.text ?? "") + LINE_OVERHEAD_BYTES;
}
