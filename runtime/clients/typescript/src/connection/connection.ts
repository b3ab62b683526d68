import grpc from "@grpc/grpc-js";
import protobuf from "protobufjs";
import { isAddress, listOf, needsEcho } from "../settings.js";
import { now, type WorkerSettings } from "../threads.js";
import { Breaks, breaksWarning } from "./breaks.js";
import { explainTlsFailure } from "./certificate.js";
import { descriptor } from "./descriptor.js";
import type { CoordinatorMessage, Hello, Welcome, WorkerMessage } from "./protocol.js";

const RETRY_MILLIS = 250;
/** For a coordinator that does not hold the namespace. */
const ELSEWHERE_RETRY_MILLIS = 1250;
/** Coordinators send a message at least once a second. */
const SILENCE_MILLIS_MAX = 3000;
const CHANNEL = {
  "grpc.max_receive_message_length": 64 << 20,
  // With the shared pool, a new client would get the connection and the backoff of an earlier one.
  "grpc.use_local_subchannel_pool": 1,
  // A call that can be retried keeps a copy of all messages.
  "grpc.enable_retries": 0,
  "grpc.enable_channelz": 0,
  "grpc.service_config_disable_resolution": 1,
  "grpc-node.flow_control_window": 4 << 20,
};

const root = protobuf.Root.fromJSON(descriptor);
const outgoing = root.lookupType("distric.v1.WorkerMessage");
const incoming = root.lookupType("distric.v1.CoordinatorMessage");
const encode = (message: WorkerMessage) => outgoing.encode(message).finish() as Buffer;
const decode = (bytes: Buffer) => incoming.decode(bytes) as unknown as CoordinatorMessage;

export interface Listener {
  /** The first message of a stream. */
  greeting(): Hello;
  received(connection: Connection, message: CoordinatorMessage): void;
  broken(connection: Connection): void;
  /** Whether a recovery has replaced the cluster with this id. */
  isReplaced(cluster: string): boolean;
  log(level: "info" | "warn", text: string): void;
}

/** A stream to one coordinator. It is opened again when it breaks. */
export class Connection {
  readonly address: string;
  /** The last Welcome on the present stream. */
  welcome: Welcome | undefined;
  /** Node id of the coordinator that has last answered at this address. */
  coordinator = "";
  /** Whether the machine has refused the last connection: the coordinator is stopped. */
  stopped = false;
  /** Set while the coordinator does not accept the key, the certificate or the namespace of the worker. */
  denial: { since: number; last: number; reason: string } | undefined;
  /** The addresses to which the coordinator refers, if it does not hold the namespace. */
  holders: string[] = [];
  /** The cluster ids that the last Welcome has named as replaced. They outlast the stream. */
  replaces: string[] = [];
  /** When the last message arrived, and when the first Welcome of the present stream did. */
  heardAt = 0;
  welcomedAt = 0;
  readonly breaks = new Breaks();

  readonly #namespace: string | undefined;
  readonly #tls: WorkerSettings["tls"];
  readonly #credentials: grpc.ChannelCredentials;
  readonly #metadata = new grpc.Metadata();
  readonly #listener: Listener;
  #client: grpc.Client | undefined;
  #stream: grpc.ClientDuplexStream<WorkerMessage, CoordinatorMessage> | undefined;
  #retry: NodeJS.Timeout | undefined;
  /** The kind of the last failure that was logged. A lasting failure is logged once. */
  #logged: string | undefined;

  constructor(address: string, { key, namespace, tls }: WorkerSettings, listener: Listener) {
    const pem = (text: string | undefined) => (text === undefined ? null : Buffer.from(text));
    this.address = address;
    this.#namespace = namespace;
    this.#listener = listener;
    this.#tls = tls;
    this.#credentials = tls
      ? grpc.credentials.createSsl(pem(tls.authorities), pem(tls.key), pem(tls.certificate))
      : grpc.credentials.createInsecure();
    if (key !== undefined) this.#metadata.set("authorization", `Bearer ${key}`);
    if (namespace !== undefined) this.#metadata.set("namespace", namespace);
  }

  /** Whether messages wait for the network. */
  get isCongested(): boolean {
    return (this.#stream?.writableLength ?? 0) > 0;
  }

  open(): void {
    // After failures, a client waits up to two minutes before it connects again. A new client connects at once.
    this.#client = new grpc.Client(this.address, this.#credentials, CHANNEL);
    const stream = this.#client.makeBidiStreamRequest("/distric.v1.Workers/Connect", encode, decode, this.#metadata);
    this.#stream = stream;
    this.heardAt = now();
    let confirmed = !needsEcho(this.#namespace);
    stream.on("metadata", (headers: grpc.Metadata) => (confirmed ||= headers.get("namespace")[0] === this.#namespace));
    stream.on("data", (message: CoordinatorMessage) => {
      if (stream !== this.#stream) return;
      if (confirmed) this.#received(message);
      else this.#unconfirmed();
    });
    stream.on("error", () => undefined); // The event "status" follows.
    stream.on("status", ({ code, details, metadata }: grpc.StatusObject) => {
      if (stream !== this.#stream) return;
      const holders = listOf(metadata.get("namespace-coordinators").join(",")).filter(isAddress);
      this.#broken(code, details || "the coordinator has closed the stream", holders);
    });
    stream.write({ hello: this.#listener.greeting() });
  }

  leads(partition: number): boolean {
    return this.welcome?.leads.includes(partition) ?? false;
  }

  /** Sends a message if the coordinator has answered on the stream. */
  send(message: WorkerMessage): void {
    if (this.welcome) this.#stream?.write(message);
  }

  /** Breaks the stream if the coordinator is silent. Call it several times a second. */
  check(): void {
    if (this.#stream && now() - this.heardAt > SILENCE_MILLIS_MAX) {
      this.#broken(grpc.status.DEADLINE_EXCEEDED, `no message has arrived for ${SILENCE_MILLIS_MAX / 1000} s`);
    }
  }

  close(): void {
    const stream = this.#stream;
    this.#stream = this.welcome = undefined;
    clearTimeout(this.#retry);
    stream?.cancel();
    this.#client?.close();
    this.#listener.broken(this);
  }

  /** Breaks the stream if a recovery has replaced the cluster of a Welcome. Returns whether it has. */
  leaveIfReplaced(welcome = this.welcome): boolean {
    if (!welcome || !this.#listener.isReplaced(welcome.cluster)) return false;
    const reason = `a recovery has replaced its cluster ${welcome.cluster}; stop this coordinator`;
    this.#broken(grpc.status.FAILED_PRECONDITION, reason);
    return true;
  }

  #received(message: CoordinatorMessage): void {
    if (message.welcome) {
      this.replaces = message.welcome.replaces;
      if (this.leaveIfReplaced(message.welcome)) return;
    }
    this.heardAt = now();
    if (message.welcome && !this.welcome) {
      this.coordinator = message.welcome.coordinator;
      if (this.#logged !== undefined || !this.breaks.areFrequent(now())) {
        this.#listener.log("info", `Connected to the coordinator '${this.coordinator}' at ${this.address}`);
      }
      this.stopped = false;
      this.holders = [];
      this.denial = this.#logged = undefined;
      this.welcomedAt = now();
    }
    this.#listener.received(this, message);
  }

  /** If a proxy drops the name, the node would assign the tasks of `default`. */
  #unconfirmed(): void {
    const reason = `it has not confirmed the namespace '${this.#namespace ?? ""}'; check the proxy`;
    this.#broken(grpc.status.PERMISSION_DENIED, reason);
  }

  #broken(code: grpc.status, reason: string, holders: string[] = []): void {
    const elsewhere = holders.length > 0;
    this.holders = holders;
    // grpc-js has the cause of a failed connection only in this text.
    this.stopped = reason.includes("ECONNREFUSED");
    const denied = code === grpc.status.UNAUTHENTICATED || code === grpc.status.PERMISSION_DENIED;
    this.denial = denied ? { since: this.denial?.since ?? now(), last: now(), reason } : undefined;
    this.#logEnd(code, reason, elsewhere);
    this.close();
    this.#retry = setTimeout(this.open.bind(this), elsewhere ? ELSEWHERE_RETRY_MILLIS : RETRY_MILLIS);
  }

  #explain(code: grpc.status, reason: string, elsewhere: boolean): string {
    const unanswered = code === grpc.status.UNAVAILABLE && !this.welcome && !elsewhere;
    return this.#tls && unanswered ? explainTlsFailure(this.#tls.certificate, reason) : reason;
  }

  #logEnd(code: grpc.status, reason: string, elsewhere: boolean): void {
    if (this.welcome && !elsewhere) {
      const warned = this.breaks.areFrequent(now());
      this.breaks.add(now());
      if (this.breaks.areFrequent(now())) {
        if (!warned) this.#listener.log("warn", breaksWarning(this.address, reason));
        return;
      }
    }
    const kind = `${code} ${this.stopped} ${elsewhere} ${this.welcome === undefined}`;
    if (this.#logged === kind) return;
    this.#logged = kind;
    const why = this.stopped
      ? "nothing listens there; check that it runs, and that this is its gRPC port"
      : this.#explain(code, reason, elsewhere);
    const text = `No connection to the coordinator at ${this.address}: ${why}. Trying again`;
    this.#listener.log(elsewhere ? "info" : "warn", text);
  }
}
