import type { Attempt } from "./attempts.js";
import type { Connection } from "./connection.js";
import { bytesOf } from "./log.js";
import type { Outbox } from "./outbox.js";
import type { LiveLog } from "./protocol.js";

const ROUND_MILLIS = 100;
const ROUND_BYTES = 128 * 1024;
/** Each new stream gets all lines again. At full speed, they could break each one at once. */
const ROUND_BYTES_AFTER_BREAKS = 8 * 1024;

interface Feed {
  /** The connection whose present stream got the last lines. */
  sentTo: Connection | undefined;
  /** The number of lines that the attempt had logged then. */
  sent: number;
}

/** Sends the lines of running attempts to the leaders. */
export class LiveLogs {
  readonly #leader: (partition: number) => Connection | undefined;
  readonly #outbox: Outbox;
  /** The attempt that has waited longest for its turn is the first. */
  readonly #feeds = new Map<Attempt, Feed>();
  #dueAt = 0;

  constructor(leader: (partition: number) => Connection | undefined, outbox: Outbox) {
    this.#leader = leader;
    this.#outbox = outbox;
  }

  add(attempt: Attempt): void {
    this.#feeds.set(attempt, { sentTo: undefined, sent: 0 });
  }

  remove(attempt: Attempt): void {
    this.#feeds.delete(attempt);
  }

  broken(connection: Connection): void {
    for (const feed of this.#feeds.values()) if (feed.sentTo === connection) feed.sentTo = undefined;
  }

  /** Sends all lines of a partition again, because its leader may lack them. */
  repeat(partition: number): void {
    for (const [attempt, feed] of this.#feeds) if (attempt.partition === partition) feed.sentTo = undefined;
  }

  /** Sends one round of lines if it is due. Call it several times a second. */
  send(time: number): void {
    if (time < this.#dueAt) return;
    this.#dueAt = time + ROUND_MILLIS;
    const leaders = this.#readyLeaders();
    const batches = new Map([...leaders.keys()].map((partition) => [partition, [] as LiveLog[]]));
    const used = new Map<Connection, number>();
    for (const [attempt, feed] of [...this.#feeds]) {
      const leader = leaders.get(attempt.partition);
      if (!leader) continue;
      const bytes = used.get(leader) ?? 0;
      if (bytes >= (leader.breaks.areFrequent(time) ? ROUND_BYTES_AFTER_BREAKS : ROUND_BYTES)) continue;
      const log = attempt.log?.after(feed.sentTo === leader ? feed.sent : 0);
      if (!log) continue;
      batches.get(attempt.partition)?.push({ task: attempt.assignment.task, attempt: attempt.assignment.attempt, log });
      used.set(leader, bytes + bytesOf(log));
      this.#feeds.delete(attempt);
      this.#feeds.set(attempt, { sentTo: leader, sent: log.dropped + log.lines.length });
    }
    for (const [partition, attempts] of batches) {
      if (attempts.length > 0) leaders.get(partition)?.send({ liveLogs: { partition, attempts } });
    }
  }

  /** Reports and heartbeats have priority over lines. */
  #readyLeaders(): Map<number, Connection> {
    const leaders = new Map<number, Connection>();
    for (const partition of new Set([...this.#feeds.keys()].map((attempt) => attempt.partition))) {
      const leader = this.#leader(partition);
      if (leader?.welcome?.liveLogs && !leader.isCongested && !this.#outbox.recovers(leader)) {
        leaders.set(partition, leader);
      }
    }
    return leaders;
  }
}
