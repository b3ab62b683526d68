import { randomUUID } from "node:crypto";
import { createRequire } from "node:module";
import { messageOf } from "../errors.js";
import { readSecret } from "../secrets.js";
import { now, type ThreadData, type ToConnection, type ToTasks } from "../threads.js";
import { Attempts } from "./attempts.js";
import { Cluster } from "./cluster.js";
import type { Connection, Listener } from "./connection.js";
import { LiveLogs } from "./live-logs.js";
import { Outbox } from "./outbox.js";
import {
  type Assignments,
  type CoordinatorMessage,
  type Hello,
  type Long,
  toNumber,
  type Welcome,
} from "./protocol.js";
import { ResourceSampler } from "./resources.js";

const TICK_MILLIS = 50;
/** The thread of the tasks reports its heap each second, unless it is blocked. */
const BLOCKED_MILLIS = 10_000;
const HEARTBEAT_MILLIS_MAX = 500;
/** How long a stopping worker waits for acknowledgements after the grace time. */
const LAST_REPORTS_MILLIS = 3000;
/** Assignments can be on their way when the worker stops. It waits this long for them, to return them. */
const LAST_ASSIGNMENTS_MILLIS = 200;

const { version } = createRequire(import.meta.url)("../../package.json") as { version: string };

interface Partition {
  term: number;
  /** When the last message of its leader arrived. */
  heardAt: number;
  /** When its leader was last connected, or could not exist. */
  reachedAt: number;
}

/** One run of a worker, in the connection thread: heartbeats, terms, leases and the stop. */
export class Session implements Listener {
  readonly #data: ThreadData;
  readonly #post: (message: ToTasks) => void;
  readonly #boot = randomUUID();
  readonly #resources = new ResourceSampler();
  readonly #partitions = new Map<number, Partition>();
  readonly #cluster: Cluster;
  readonly #outbox: Outbox;
  readonly #liveLogs: LiveLogs;
  readonly #attempts: Attempts;
  readonly #timer = setInterval(this.#tick.bind(this), TICK_MILLIS);
  #leaseMillis = 10_000;
  #aliveAt = now();
  #wasBlocked = false;
  #heartbeatAt = 0;
  #replaced = "";
  #stoppedAt = Infinity;

  constructor(data: ThreadData, post: (message: ToTasks) => void) {
    this.#data = data;
    this.#post = post;
    this.#cluster = new Cluster(data.settings, this);
    const leader = (partition: number) => this.#cluster.leader(partition);
    this.#outbox = new Outbox(leader);
    this.#liveLogs = new LiveLogs(leader, this.#outbox);
    this.#attempts = new Attempts(data, this.#outbox, this.#liveLogs, post);
    this.#cluster.check();
  }

  get hasRunningTasks(): boolean {
    return this.#data.offers.some(({ name }) => this.#attempts.running(name) > 0);
  }

  /** Handles a message from the thread of the tasks. */
  handle(message: ToConnection): void {
    switch (message.kind) {
      case "ended":
        for (const ending of message.endings) this.#attempts.returned(ending);
        break;
      case "line":
        this.#attempts.logged(message.number, message.line);
        if (Atomics.sub(this.#data.unreadLines, 0, 1) === 1) Atomics.notify(this.#data.unreadLines, 0);
        break;
      case "heap":
        this.#resources.heap = message;
        this.#aliveAt = now();
        break;
      case "stop":
        this.#stoppedAt = Math.min(this.#stoppedAt, now());
        this.#attempts.draining = true;
        this.#heartbeat();
    }
  }

  greeting(): Hello {
    return this.#hello(true);
  }

  received(
    connection: Connection,
    { welcome, assignments, acknowledgement, scale, checkSecrets }: CoordinatorMessage,
  ): void {
    if (assignments) this.#assigned(assignments);
    else if (acknowledgement) this.#outbox.acknowledged(toNumber(acknowledgement.id), acknowledgement.stored);
    else if (welcome) this.#welcomed(connection, welcome);
    else if (scale) this.#scale(scale.instances);
    else if (checkSecrets) void this.#checkSecrets(connection, checkSecrets.id, checkSecrets.names);
    for (const partition of connection.welcome?.leads ?? []) this.#heard(partition);
  }

  broken(connection: Connection): void {
    this.#outbox.broken(connection);
    this.#liveLogs.broken(connection);
  }

  isReplaced(cluster: string): boolean {
    return this.#cluster.connections.some(({ replaces }) => replaces.includes(cluster));
  }

  log(level: "info" | "warn", text: string): void {
    this.#post({ kind: "log", level, text });
  }

  #hello(first: boolean): Hello {
    const attempts = this.#attempts;
    const { name, slots, zone, labels } = this.#data.settings;
    const blocked = this.#checkBlocked();
    return {
      protocol: 1,
      worker: name,
      boot: this.#boot,
      taskTypes: this.#data.offers.map((offer) => ({
        name: offer.name,
        slots: blocked ? 0 : attempts.offered(offer.slots),
        running: attempts.running(offer.name),
        stuck: attempts.stuck(offer.name),
        secrets: true,
        signature: first ? offer.signature : undefined,
      })),
      slots: attempts.offered(slots),
      zone,
      version,
      labels,
      instances: attempts.instances,
      resources: this.#resources.sample(),
      confirmsEnds: true,
    };
  }

  #checkBlocked(): boolean {
    const blocked = now() - this.#aliveAt >= BLOCKED_MILLIS;
    if (blocked && !this.#wasBlocked)
      this.log("warn", "The event loop was blocked, so the worker took no tasks for a while");
    return (this.#wasBlocked = blocked);
  }

  #heartbeat(): void {
    const hello = this.#hello(false);
    this.#heartbeatAt = now();
    for (const connection of this.#cluster.connections) connection.send({ hello });
  }

  #welcomed(connection: Connection, welcome: Welcome): void {
    this.#leaseMillis = welcome.leaseMillis || this.#leaseMillis;
    this.#attempts.resultBytesMax = welcome.resultBytesMax;
    this.#cluster.welcomed(connection, welcome);
    this.#chooseCluster();
    this.#outbox.send();
  }

  /** Leaves the clusters that a recovery has replaced. The next leaders can have lower terms. */
  #chooseCluster(): void {
    const { connections } = this.#cluster;
    const replaced = [...new Set(connections.flatMap(({ replaces }) => replaces))].sort().join();
    if (replaced === this.#replaced) return;
    this.#replaced = replaced;
    this.#attempts.forgetEnded();
    for (const connection of connections) connection.leaveIfReplaced();
    for (const partition of this.#partitions.values()) partition.term = 0;
  }

  #assigned(assignments: Assignments): void {
    const term = toNumber(assignments.term);
    const known = this.#partitions.get(assignments.partition)?.term ?? 0;
    if (term < known) return;
    if (assignments.complete || term > known) this.#liveLogs.repeat(assignments.partition);
    this.#heard(assignments.partition).term = term;
    this.#attempts.assigned(assignments);
  }

  #scale(instances: number): void {
    this.#attempts.instances = instances;
    this.#heartbeat();
    if (instances === 0) this.#attempts.release(() => true, "the worker was scaled to 0 instances");
  }

  async #checkSecrets(connection: Connection, id: Long, names: string[]): Promise<void> {
    const problems = new Map<string, string>();
    for (const name of names) {
      await readSecret(name, this.#data.settings.secrets).catch((error: unknown) =>
        problems.set(name, messageOf(error)),
      );
    }
    connection.send({ secretProblems: { id, problems: Object.fromEntries(problems) } });
  }

  #heard(number: number): Partition {
    const time = now();
    const partition = this.#partitions.get(number) ?? { term: 0, heardAt: time, reachedAt: time };
    this.#partitions.set(number, partition);
    // A process that was paused for a lease has lost its exclusive tasks, although old messages still arrive.
    this.#checkExclusive(number, partition, time);
    partition.heardAt = partition.reachedAt = time;
    return partition;
  }

  #checkExclusive(number: number, { heardAt }: Partition, time: number): void {
    if (time - heardAt <= this.#leaseMillis) return;
    this.#attempts.release(
      ({ partition, assignment }) => partition === number && assignment.exclusive,
      "the worker got no message from the leader for a lease, which ends tasks with the option 'exclusive'",
    );
  }

  #checkLeases(time: number): void {
    const leaderMayBeElsewhere = this.#cluster.leaderMayBeElsewhere();
    for (const [number, partition] of this.#partitions) {
      this.#checkExclusive(number, partition, time);
      if (!leaderMayBeElsewhere || this.#cluster.leader(number)) {
        partition.reachedAt = time;
      } else if (time - partition.reachedAt > this.#leaseMillis) {
        // The next leader can have a lower term, for example if the cluster was created again.
        partition.term = 0;
        this.#attempts.release((attempt) => attempt.partition === number, "the worker reached no leader for a lease");
      }
    }
  }

  #tick(): void {
    const time = now();
    this.#cluster.check();
    this.#liveLogs.send(time);
    if (time - this.#heartbeatAt >= Math.min(HEARTBEAT_MILLIS_MAX, this.#leaseMillis / 5)) this.#heartbeat();
    this.#attempts.check(time, this.#leaseMillis);
    this.#checkLeases(time);
    const graceEndsAt = this.#stoppedAt + this.#data.settings.graceMillis;
    if (time >= graceEndsAt) this.#attempts.release(() => true, "the worker stops");
    this.#outbox.send();
    const refusal = this.#cluster.refusal();
    const drained = time >= this.#stoppedAt + LAST_ASSIGNMENTS_MILLIS && this.#attempts.isIdle && this.#outbox.isEmpty;
    if (refusal !== undefined || drained || time >= graceEndsAt + LAST_REPORTS_MILLIS) this.#close(refusal);
  }

  #close(refusal: string | undefined): void {
    const unstored = this.#outbox.unstored().length;
    if (unstored > 0)
      this.log("warn", `No coordinator has confirmed the reports of ${unstored} tasks. They can run again`);
    clearInterval(this.#timer);
    for (const connection of this.#cluster.connections) connection.close();
    this.#post({ kind: "closed", refusal });
  }
}
