import { now } from "../threads.js";
import type { Connection } from "./connection.js";
import type { Report } from "./protocol.js";

/** A larger report is sent alone. Coordinators accept messages of 64 MiB. */
const BATCH_BYTES_MAX = 1 << 20;
const RETRY_MILLIS = 200;
const ACKNOWLEDGEMENT_MILLIS_MAX = 5000;

interface Batch {
  partition: number;
  reports: Report[];
  bytes: number;
  sentTo: Connection | undefined;
  /** When the batch is sent again. */
  dueAt: number;
}

/**
 * Sends reports to the leader of their partition until they are stored. Reports that arrive together form one batch.
 * The slots limit their number: a coordinator counts a task as running until it has stored the report.
 */
export class Outbox {
  readonly #leader: (partition: number) => Connection | undefined;
  /** The batch that takes more reports, by partition. */
  readonly #open = new Map<number, Batch>();
  /** The batches that are not stored yet, by id. */
  readonly #batches = new Map<number, Batch>();
  #lastId = 0;

  constructor(leader: (partition: number) => Connection | undefined) {
    this.#leader = leader;
  }

  get isEmpty(): boolean {
    return this.#batches.size === 0;
  }

  add(partition: number, report: Report): void {
    const bytes = sizeOf(report);
    let batch = this.#open.get(partition);
    if (!batch || batch.bytes + bytes > BATCH_BYTES_MAX) {
      if (this.#open.size === 0) setImmediate(this.send);
      batch = { partition, reports: [], bytes: 0, sentTo: undefined, dueAt: 0 };
      this.#open.set(partition, batch);
      this.#batches.set(++this.#lastId, batch);
    }
    batch.reports.push(report);
    batch.bytes += bytes;
  }

  /** The reports that no coordinator has stored yet. */
  unstored(): Report[] {
    return [...this.#batches.values()].flatMap(({ reports }) => reports);
  }

  /** Sends the batches that are due, and those whose partition has another leader. */
  readonly send = (): void => {
    const time = now();
    this.#open.clear();
    for (const [id, batch] of this.#batches) {
      const leader = this.#leader(batch.partition);
      if (leader && (leader !== batch.sentTo || time >= batch.dueAt)) {
        batch.sentTo = leader;
        batch.dueAt = time + ACKNOWLEDGEMENT_MILLIS_MAX;
        leader.send({ reports: { id, partition: batch.partition, reports: batch.reports } });
      }
    }
  };

  acknowledged(id: number, stored: boolean): void {
    const batch = this.#batches.get(id);
    if (stored) this.#batches.delete(id);
    else if (batch) batch.dueAt = now() + RETRY_MILLIS;
  }

  broken(connection: Connection): void {
    for (const batch of this.#batches.values()) {
      if (batch.sentTo === connection) batch.sentTo = undefined;
    }
  }
}

/** An estimate. A character takes up to three bytes. */
function sizeOf({ completed, failed, log }: Report): number {
  const failure = failed ? 3 * (failed.message.length + (failed.details?.length ?? 0)) : 0;
  return (
    128 + (completed?.length ?? 0) + failure + (log?.lines.reduce((sum, { text }) => sum + 3 * text.length, 0) ?? 0)
  );
}
