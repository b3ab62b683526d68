import type { Log, LogLine } from "./protocol.js";

const BYTES_MAX = 16 * 1024;
const LINE_OVERHEAD_BYTES = 16;

/** The last lines of an attempt, within the limit of the protocol. */
export class AttemptLog implements Log {
  readonly lines: LogLine[] = [];
  dropped = 0;
  #bytes = 0;

  add(line: LogLine): void {
    this.lines.push(line);
    this.#bytes += sizeOf(line);
    while (this.#bytes > BYTES_MAX) {
      this.#bytes -= sizeOf(this.lines.shift());
      this.dropped++;
    }
  }
}

function sizeOf(line: LogLine | undefined): number {
  return Buffer.byteLength(line?.text ?? "") + LINE_OVERHEAD_BYTES;
}
