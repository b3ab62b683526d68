import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import { mkdtemp, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "../client/client.js";
import { Transport } from "../client/transport.js";
import { DistricError, InvalidRequestError } from "../errors.js";
import { variable } from "../settings.js";
import type { WorkerOptions } from "../worker/options.js";
import type { TaskDefinition } from "../worker/task.js";
import { Worker } from "../worker/worker.js";

const START_MILLIS_MAX = 120_000;
const ADVANCE_TIMEOUT_MILLIS = 20_000;
const OUTPUT_CHARS_MAX = 64 * 1024;
const PORTS = ["http", "grpc", "tcp", "raft", "gossip"].flatMap((protocol) => [`--${protocol}-port`, "0"]);

export interface NodeOptions {
  /** Folder with rules and workflows. */
  catalog?: string | undefined;
  /** Rules and workflows in the rule language. */
  catalogText?: string | undefined;
  /** Task types that a worker in this process runs for the node. */
  tasks?: readonly TaskDefinition[] | undefined;
  /** Configuration keys, such as `{ "execute.resultBytesMax": "2Mi" }`. */
  settings?: Record<string, string | number | boolean> | undefined;
  /** A program, or the path of a jar. Default: `DISTRIC_COMMAND`, else `distric` on the PATH. */
  command?: string | undefined;
}

/** A real node in its own process, with free ports and a temporary folder. */
export interface TestNode {
  readonly client: Client;
  /** URL of the HTTP API. */
  readonly url: string;
  /** The address for workers. */
  readonly coordinators: string;
  /** An access key with all roles. */
  readonly key: string;
  /** Creates a worker for this node. Add tasks and call `run`. It stops with the node. */
  worker(options?: WorkerOptions): Worker;
  /**
   * Skips milliseconds, and returns the new time of the node. Timers and schedules that become due run in their order,
   * and windows move on. Time is skipped only while no task runs or waits for a worker. Fails if the due work is not
   * done after `timeout` milliseconds of real time; default: 20 000.
   */
  advance(duration: number, options?: { timeout?: number | undefined }): Promise<Date>;
  /** The end of the log of the node. */
  output(): string;
  /** Stops the workers and the node, and deletes its folder. */
  stop(): Promise<void>;
}

/** Starts a node, and waits until it has the catalog. */
export async function startNode(options: NodeOptions = {}): Promise<TestNode> {
  if (options.catalog !== undefined && options.catalogText !== undefined) {
    throw new InvalidRequestError("give the node either catalog or catalogText");
  }
  const program = new NodeProcess(await mkdtemp(join(tmpdir(), "distric-")), options);
  try {
    const node = await connect(program);
    if (options.catalogText !== undefined) await node.client.apply(options.catalogText);
    if (options.tasks?.length)
      void node
        .worker()
        .add(...options.tasks)
        .run();
    return node;
  } catch (error) {
    await program.kill();
    throw error;
  }
}

async function connect(program: NodeProcess): Promise<TestNode> {
  const { http, grpc: coordinators } = await program.addresses();
  const url = `http://${http}`;
  await program.until(async () => (await fetch(`${url}/health/ready`, { signal: AbortSignal.timeout(5000) })).ok);
  const key = (await readFile(join(program.folder, "key"), "utf8")).trim();
  const workers: Worker[] = [];
  const transport = new Transport({ url, key, namespace: "" });
  return {
    client: new Client({ url, key, namespace: "" }),
    url,
    coordinators,
    key,
    worker(options = {}) {
      const logger = { info: () => undefined, warn: console.warn };
      const own = { coordinators, key, namespace: "", grace: 0, handleSignals: false, logger };
      const worker = new Worker({ ...own, ...options });
      workers.push(worker);
      return worker;
    },
    async advance(duration, { timeout: wait = ADVANCE_TIMEOUT_MILLIS } = {}) {
      const query = { by: `${Math.round(duration)}ms`, timeout: `${Math.round(wait)}ms` };
      const { time } = await transport.call<{ time: string }>({ method: "POST", path: "/clock/advance", query, wait });
      return new Date(time);
    },
    output: () => program.output,
    async stop() {
      await Promise.all(workers.map((worker) => worker.stop()));
      await program.kill();
    },
  };
}

class NodeProcess {
  readonly folder: string;
  output = "";
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  readonly #deadline = Date.now() + START_MILLIS_MAX;
  #problem: string | undefined;

  constructor(
    folder: string,
    { command = variable("DISTRIC_COMMAND") ?? "distric", catalog, settings = {} }: NodeOptions,
  ) {
    const [program = "", ...flags] = command.endsWith(".jar") ? javaCommand(command) : [command];
    flags.push("dev", "--test-clock", "--data", folder, ...PORTS);
    if (catalog !== undefined) flags.push("--catalog", resolve(catalog));
    for (const [key, value] of Object.entries(settings)) flags.push("--set", `${key}=${value}`);
    // A node reads DISTRIC_ variables as its configuration, but those of this process are meant for other nodes.
    const env = Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !/^DISTRIC_(?!SECRET|JAVA)/.test(name)),
    );
    this.folder = folder;
    this.#child = spawn(program, flags, { env, stdio: ["ignore", "pipe", "pipe"] });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream
        ?.setEncoding("utf8")
        .on("data", (text: string) => (this.output = (this.output + text).slice(-OUTPUT_CHARS_MAX)));
    }
    this.#child.on("error", (error) => {
      const advice = "install DistriC, or set DISTRIC_COMMAND to its program or to distric.jar, which needs Java 25";
      this.#problem = `cannot run '${program}' (${error.message}); ${advice}`;
    });
    this.#ended = new Promise((ended) => this.#child.on("close", ended)).then(() => (this.#problem ??= "it has ended"));
    process.on("exit", this.#killNow);
  }

  async addresses(): Promise<{ http: string; grpc: string }> {
    const read = async () => JSON.parse(await readFile(join(this.folder, "node.json"), "utf8")) as Announcement;
    return (await this.until(read)).listen;
  }

  /** Repeats a check until it returns something else than false, without an error. */
  async until<T>(check: () => Promise<T | false>): Promise<T> {
    for (;;) {
      const value = await check().catch(() => false as const);
      if (value !== false) return value;
      if (Date.now() > this.#deadline) this.#problem ??= `it is not ready after ${START_MILLIS_MAX / 1000} s`;
      if (this.#problem) throw new DistricError(`the node did not start: ${this.#problem}\n${this.output}`, "DC-7007");
      await sleep(50);
    }
  }

  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#ended;
    this.#killNow();
  }

  readonly #killNow = (): void => {
    process.off("exit", this.#killNow);
    this.#child.kill("SIGKILL");
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  };
}

interface Announcement {
  listen: { http: string; grpc: string };
}

/** The flags let the JVM start faster. */
function javaCommand(jar: string): string[] {
  const inHome = join(variable("JAVA_HOME") ?? "", "bin", "java");
  const java = variable("JAVA_HOME") && existsSync(inHome) ? inHome : "java";
  return [java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", jar];
}
