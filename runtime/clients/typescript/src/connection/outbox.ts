import { now } from "../threads.js";
import { Backlog, BATCH_BYTES_MAX, type Entry, isLarge, sizeOf, totalBytes } from "./backlog.js";
import type { Connection } from "./connection.js";
import type { Report } from "./protocol.js";
import { BREAK_MILLIS_MAX, replaceByFailure, Suspect } from "./suspect.js";

const RETRY_MILLIS = 200;
const ACKNOWLEDGEMENT_MILLIS_MAX = 5000;

interface Batch {
  readonly partition: number;
  readonly entries: Entry[];
  sentTo: Connection;
  /** When the batch was first sent. Minus infinity after an answer, which shows that it passes. */
  sentAt: number;
  /** When the batch is sent again. */
  dueAt: number;
}

/**
 * Sends reports to the leader of their partition until they are stored. Reports that arrive together form one batch.
 * The slots limit their number: a coordinator counts a task as running until it has stored the report.
 *
 * A proxy can limit the bytes of a whole stream. So the reports that were lost with a stream are sent in smaller
 * batches, and the leader gets one batch at a time until they are stored.
 */
export class Outbox {
  readonly #leader: (partition: number) => Connection | undefined;
  readonly #now: () => number;
  readonly #backlogs = new Map<number, Backlog>();
  /** The batches that are sent and not stored yet, by id. */
  readonly #batches = new Map<number, Batch>();
  readonly #suspects = new Map<Connection, Suspect>();
  #lastId = 0;
  #scheduled = false;

  constructor(leader: (partition: number) => Connection | undefined, clock = now) {
    this.#leader = leader;
    this.#now = clock;
  }

  get isEmpty(): boolean {
    return this.unstored().length === 0;
  }

  add(partition: number, report: Report, onStored?: () => void): void {
    const entry = { partition, report, onStored, bytes: sizeOf(report), batchBytesMax: BATCH_BYTES_MAX };
    this.#backlog(partition).waiting.push(entry);
    if (!this.#scheduled) setImmediate(this.send);
    this.#scheduled = true;
  }

  /** The reports that no coordinator has stored yet. */
  unstored(): Report[] {
    const sent = [...this.#batches.values()].flatMap(({ entries }) => entries);
    const waiting = [...this.#backlogs.values()].flatMap(({ waiting, lost }) => [...waiting, ...lost]);
    return [...new Set([...sent, ...waiting])].map(({ report }) => report);
  }

  /** Whether a connection has to carry reports that were lost with a stream. */
  recovers(connection: Connection): boolean {
    return [...this.#backlogs].some(([partition, { lost }]) => lost.size > 0 && this.#leader(partition) === connection);
  }

  /** Sends new reports, the batches that are due, and those whose partition has another leader. */
  readonly send = (): void => {
    this.#scheduled = false;
    this.#repeat();
    for (const [partition, backlog] of [...this.#backlogs]) {
      const leader = this.#leader(partition);
      if (leader && this.recovers(leader)) this.#sendPart(partition, backlog, leader);
      else if (leader) while (backlog.waiting.length > 0) this.#begin(partition, backlog.take(), leader);
    }
  };

  acknowledged(id: number, stored: boolean): void {
    const batch = this.#batches.get(id);
    if (!batch) return;
    for (const [connection, { entry }] of this.#suspects) {
      if (batch.entries.includes(entry)) this.#suspects.delete(connection);
    }
    if (!stored) {
      batch.sentAt = -Infinity;
      batch.dueAt = this.#now() + RETRY_MILLIS;
      return;
    }
    const recovering = this.recovers(batch.sentTo);
    this.#batches.delete(id);
    for (const entry of batch.entries) {
      this.#backlog(batch.partition).lost.delete(entry);
      entry.onStored?.();
    }
    if (recovering) this.send();
  }

  /** Takes back the batches of a stream that has ended, or that could not be opened. */
  broken(connection: Connection): void {
    const suspect = this.#dismiss(connection);
    const lost = [...this.#batches].filter(([, { sentTo }]) => sentTo === connection);
    const all = lost.flatMap(([, { entries }]) => entries);
    const allBytes = Math.min(totalBytes(all), BATCH_BYTES_MAX);
    for (const [id, { partition, entries }] of lost.toReversed()) {
      // Batches of one report cannot be split, and are joined to save round trips.
      const half = (entries.length > 1 ? totalBytes(entries) : allBytes) / 2;
      for (const entry of entries) entry.batchBytesMax = half;
      this.#batches.delete(id);
      this.#backlog(partition).putBack(entries);
    }
    const [entry] = all;
    const soon = lost.every(([, { sentAt }]) => this.#now() - Math.min(sentAt, connection.heardAt) <= BREAK_MILLIS_MAX);
    if (entry && all.length === 1 && isLarge(entry) && soon) {
      this.#suspect(connection, new Suspect(entry, suspect?.entry === entry ? suspect.breaks + 1 : 0));
    }
  }

  #backlog(partition: number): Backlog {
    const backlog = this.#backlogs.get(partition) ?? new Backlog();
    this.#backlogs.set(partition, backlog);
    return backlog;
  }

  #repeat(): void {
    for (const [connection, { entry }] of this.#suspects) {
      const leader = this.#leader(entry.partition);
      if (leader !== connection && (leader ?? connection.welcome)) this.#dismiss(connection);
    }
    const time = this.#now();
    for (const [id, batch] of this.#batches) {
      const leader = this.#leader(batch.partition);
      if (leader && (leader !== batch.sentTo || time >= batch.dueAt)) {
        batch.sentTo = leader;
        this.#write(id, batch);
      }
    }
  }

  #sendPart(partition: number, backlog: Backlog, leader: Connection): void {
    if ([...this.#batches.values()].some((batch) => this.#leader(batch.partition) === leader)) return;
    const entries = this.#nextPart(partition, backlog, leader);
    if (entries.length === 0) return;
    this.#begin(partition, entries, leader);
    // The partitions of a leader take turns.
    this.#backlogs.delete(partition);
    this.#backlogs.set(partition, backlog);
  }

  #nextPart(partition: number, backlog: Backlog, leader: Connection): Entry[] {
    const suspect = this.#suspects.get(leader);
    if (!suspect) return backlog.take();
    if (suspect.isDue(this.#now() - leader.welcomedAt)) {
      return suspect.entry.partition === partition ? [suspect.entry] : [];
    }
    const entries = backlog.takeWithin(suspect.room);
    suspect.room -= totalBytes(entries);
    return entries;
  }

  #begin(partition: number, entries: Entry[], leader: Connection): void {
    const batch = { partition, entries, sentTo: leader, sentAt: this.#now(), dueAt: 0 };
    this.#batches.set(++this.#lastId, batch);
    this.#write(this.#lastId, batch);
  }

  #write(id: number, batch: Batch): void {
    const { partition, entries, sentTo } = batch;
    batch.dueAt = this.#now() + ACKNOWLEDGEMENT_MILLIS_MAX;
    sentTo.send({ reports: { id, partition, reports: entries.map(({ report }) => report) } });
  }

  /** Makes the suspect of a connection an ordinary report again. */
  #dismiss(connection: Connection): Suspect | undefined {
    const suspect = this.#suspects.get(connection);
    this.#suspects.delete(connection);
    if (suspect && ![...this.#batches.values()].some(({ entries }) => entries.includes(suspect.entry))) {
      this.#backlog(suspect.entry.partition).putBack([suspect.entry]);
    }
    return suspect;
  }

  #suspect(connection: Connection, suspect: Suspect): void {
    const { partition, bytes } = suspect.entry;
    const backlog = this.#backlog(partition);
    if (!suspect.isTooLarge) {
      backlog.waiting = backlog.waiting.filter((entry) => entry !== suspect.entry);
      this.#suspects.set(connection, suspect);
      return;
    }
    // Larger reports cannot pass either. A test of each would outlast their time limits.
    for (const entry of backlog.waiting) if (entry.bytes >= bytes) replaceByFailure(entry, connection.address);
    backlog.sortBySize();
  }
}
