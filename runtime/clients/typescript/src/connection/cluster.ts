import type { WorkerSettings } from "../threads.js";
import { Connection, type Listener } from "./connection.js";
import type { Welcome } from "./protocol.js";

const MEMBERS_MAX = 64;
/** A coordinator can learn of a new key a little later than the worker. */
const DENIAL_MILLIS_MAX = 2000;

/** The connections to the configured coordinators, and to the coordinators of the namespace that those name. */
export class Cluster {
  readonly #settings: WorkerSettings;
  readonly #listener: Listener;
  readonly #connections = new Map<string, Connection>();
  /** The address of each member by its node id. It is empty if no coordinator knows it. */
  #members = new Map<string, string>();
  /** The connection to the coordinator that was the last to become the leader, by partition. */
  readonly #leaders = new Map<number, Connection>();

  constructor(settings: WorkerSettings, listener: Listener) {
    this.#settings = settings;
    this.#listener = listener;
  }

  get connections(): Connection[] {
    return [...this.#connections.values()];
  }

  welcomed(connection: Connection, welcome: Welcome): void {
    for (const partition of welcome.leads) {
      if (!connection.leads(partition)) this.#leaders.set(partition, connection);
    }
    connection.welcome = welcome;
  }

  leader(partition: number): Connection | undefined {
    const last = this.#leaders.get(partition);
    return last?.leads(partition) ? last : this.connections.find((connection) => connection.leads(partition));
  }

  /** Opens missing connections, and closes silent ones and those to former members. */
  check(): void {
    this.#learnMembers();
    const wanted = this.#wantedAddresses();
    for (const connection of this.connections) {
      if (wanted.delete(connection.address)) {
        connection.check();
      } else {
        this.#connections.delete(connection.address);
        connection.close();
      }
    }
    for (const address of wanted) {
      const connection = new Connection(address, this.#settings, this.#listener);
      this.#connections.set(address, connection);
      connection.open();
    }
  }

  /** Says why the worker is refused, if one coordinator keeps refusing it and no other accepts it. */
  refusal(): string | undefined {
    const all = this.connections;
    const denied = all.find(({ denial }) => denial && denial.last - denial.since > DENIAL_MILLIS_MAX);
    if (!denied?.denial || all.some(({ welcome }) => welcome)) return undefined;
    const advice =
      "The worker takes its key from the option key, DISTRIC_KEY or DISTRIC_HTTP_KEY_FILE, " +
      "and its namespace from the option namespace or DISTRIC_NAMESPACE";
    return `the coordinator at ${denied.address} refuses the worker: ${denied.denial.reason}. ${advice}`;
  }

  /** Whether a coordinator that does not answer can lead. It cannot if at least half of them are stopped. */
  leaderMayBeElsewhere(): boolean {
    const all = this.connections;
    const addresses = [...this.#members.values()];
    // A member that has never run since the others started is at one of the configured addresses.
    let unnamed = all.filter((each) => each.stopped && !each.coordinator && !addresses.includes(each.address)).length;
    let stopped = 0;
    let silent = 0;
    for (const [member, address] of this.#members) {
      const own = all.filter((each) => each.coordinator === member || each.address === address);
      if (own.some(({ welcome }) => welcome)) continue;
      if (own.length === 0 ? unnamed-- > 0 : own.every((each) => each.stopped)) stopped++;
      else silent++;
    }
    if (this.#members.size > 0) return silent > 0 && 2 * stopped < this.#members.size;
    return all.some((each) => !each.stopped && !each.welcome) && 2 * unnamed < all.length;
  }

  #learnMembers(): void {
    const named = new Map<string, string>();
    for (const { welcome } of this.#connections.values()) {
      for (const [member, address] of Object.entries(welcome?.coordinators ?? {})) {
        named.set(member, address || (named.get(member) ?? this.#members.get(member) ?? ""));
      }
    }
    if (named.size > 0 && named.size <= MEMBERS_MAX) this.#members = named;
  }

  /** The settings can have another address for a member than the cluster. That address has priority. */
  #wantedAddresses(): Set<string> {
    const configured = this.#settings.coordinators;
    const reached = configured.map((address) => this.#connections.get(address)?.welcome?.coordinator);
    const holders = [...new Set(this.connections.flatMap((each) => each.holders))].slice(0, MEMBERS_MAX);
    const named = new Set([...this.#members.values(), ...holders]);
    named.delete("");
    for (const [member, address] of this.#members) if (reached.includes(member)) named.delete(address);
    return new Set([...configured, ...named]);
  }
}
