import { bytesOf } from "./log.js";
import type { Report } from "./protocol.js";

/** A larger report is sent alone. Coordinators accept messages of 64 MiB. */
export const BATCH_BYTES_MAX = 1 << 20;
const LARGE_BYTES = 64 * 1024;
const REPORT_OVERHEAD_BYTES = 32;

/** A report that is not stored yet. */
export interface Entry {
  readonly partition: number;
  readonly onStored: (() => void) | undefined;
  report: Report;
  bytes: number;
  /** The limit for a batch with this report and others. */
  batchBytesMax: number;
}

/** The reports of one partition that wait to be sent. It forms batches. */
export class Backlog {
  waiting: Entry[] = [];
  /** The reports that were lost with a stream, until they are stored. */
  readonly lost = new Set<Entry>();

  /** Removes the next batch. It is empty only if no report waits. */
  take(): Entry[] {
    const batch = this.takeWithin(BATCH_BYTES_MAX);
    return batch.length > 0 ? batch : this.waiting.splice(0, 1);
  }

  /** Removes the first reports, as far as they fit into this size and their own limits. */
  takeWithin(bytesMax: number): Entry[] {
    let bytes = 0;
    let count = 0;
    for (const entry of this.waiting) {
      bytes += entry.bytes;
      bytesMax = Math.min(bytesMax, entry.batchBytesMax);
      if (bytes > bytesMax) break;
      count++;
    }
    return this.waiting.splice(0, count);
  }

  /** Queues lost reports again. Large ones go last, because they may never pass. */
  putBack(entries: Entry[]): void {
    for (const entry of entries) this.lost.add(entry);
    this.waiting = [...entries.filter((entry) => !isLarge(entry)), ...this.waiting, ...entries.filter(isLarge)];
  }

  /** Small reports keep their order, since one attempt can have two of them. */
  sortBySize(): void {
    const rank = (entry: Entry) => (isLarge(entry) ? entry.bytes : 0);
    this.waiting.sort((one, other) => rank(one) - rank(other));
  }
}

export function isLarge({ bytes }: Entry): boolean {
  return bytes > LARGE_BYTES;
}

export function totalBytes(entries: Entry[]): number {
  return entries.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** The size in a message, except for a few bytes. */
export function sizeOf({ completed, failed, released, log }: Report): number {
  const text = failed ? failed.code + failed.message + (failed.details ?? "") : (released?.reason ?? "");
  return REPORT_OVERHEAD_BYTES + (completed?.length ?? 0) + Buffer.byteLength(text) + (log ? bytesOf(log) : 0);
}
