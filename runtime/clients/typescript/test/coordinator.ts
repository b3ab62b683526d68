// A coordinator that a test controls, with a real worker.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import type { TestContext } from "node:test";
import { promisify } from "node:util";
import grpc from "@grpc/grpc-js";
import { type TaskDefinition, Worker } from "distric";
import protobuf from "protobufjs";
import { descriptor } from "#internal/connection/descriptor";
import type { Hello, LiveLog, Report } from "#internal/connection/protocol";

const root = protobuf.Root.fromJSON(descriptor);
const incoming = root.lookupType("distric.v1.WorkerMessage");
const outgoing = root.lookupType("distric.v1.CoordinatorMessage");

interface Message {
  hello: Hello | null;
  reports: { id: number; reports: Report[] } | null;
  liveLogs: { attempts: LiveLog[] } | null;
}

export function taskId(number: number): Buffer {
  return Buffer.alloc(16, number);
}

export function assignment(task: number, type: string, input: object = {}, attempt = 1): object {
  const id = taskId(task);
  return { task: id, instance: id, type, attempt, millisLeft: 600_000, input: Buffer.from(JSON.stringify(input)) };
}

export class Coordinator {
  readonly hellos: Hello[] = [];
  readonly reports: Report[] = [];
  readonly lines: LiveLog[] = [];
  readonly warnings: string[] = [];
  acknowledges = true;
  liveLogs = true;
  /** Breaks a stream after this many bytes, as nginx does. */
  streamBytesMax = Infinity;
  readonly #events = new EventEmitter();
  #call: grpc.ServerDuplexStream<Buffer, object> | undefined;

  /** Starts a worker with these tasks, and waits for its connection. */
  async start(t: TestContext, ...tasks: TaskDefinition[]): Promise<this> {
    const server = new grpc.Server({ "grpc.max_receive_message_length": -1 });
    const port = await promisify(server.bindAsync.bind(server))("127.0.0.1:0", grpc.ServerCredentials.createInsecure());
    const encode = (message: object) => outgoing.encode(message).finish() as Buffer;
    server.register("/distric.v1.Workers/Connect", this.#connect.bind(this), encode, (bytes) => bytes, "bidi");
    const logger = { info: () => undefined, warn: (text: string) => this.warnings.push(text) };
    const worker = new Worker({ coordinators: `127.0.0.1:${port}`, grace: 0, handleSignals: false, logger });
    void worker.add(...tasks).run();
    t.after(() => worker.stop().finally(() => server.forceShutdown()));
    await this.until(() => this.hellos.length > 0);
    return this;
  }

  order(assignments: object): void {
    assert.ok(this.#call);
    this.#call.write({ assignments });
  }

  cut(): void {
    this.#call?.emit("error", { code: grpc.status.INTERNAL, details: "cut" });
    this.#call = undefined;
  }

  async until(condition: () => boolean): Promise<void> {
    const signal = AbortSignal.timeout(30_000);
    while (!condition()) await once(this.#events, "message", { signal });
  }

  /** Waits for two heartbeats. By then, the worker has answered all earlier orders. */
  async settle(): Promise<void> {
    const count = this.hellos.length + 2;
    await this.until(() => this.hellos.length >= count);
  }

  #connect(call: grpc.ServerDuplexStream<Buffer, object>): void {
    let bytes = 0;
    this.#call = call;
    call.on("data", (data: Buffer) => {
      if (call !== this.#call) return;
      bytes += data.length;
      if (bytes > this.streamBytesMax) this.cut();
      else this.#received(incoming.decode(data) as unknown as Message);
    });
  }

  #received({ hello, reports, liveLogs }: Message): void {
    if (hello) this.#call?.write({ welcome: { coordinator: "one", leads: [0], liveLogs: this.liveLogs } });
    if (hello) this.hellos.push(hello);
    if (reports && this.acknowledges) this.#call?.write({ acknowledgement: { id: reports.id, stored: true } });
    this.reports.push(...(reports?.reports ?? []));
    this.lines.push(...(liveLogs?.attempts ?? []));
    this.#events.emit("message");
  }
}
