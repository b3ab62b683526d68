import type { IncomingMessage } from "node:http";
import { ProblemError, UnreachableError } from "../errors.js";
import { type JsonObject, parse } from "../json.js";
import { isTemporary, pause } from "./retries.js";
import { type CallOptions, notANode, type Query, type Transport } from "./transport.js";
import type { Schemas } from "./types.js";

/** With the default settings, a node sends a comment every 20 s. A needless new connection loses nothing. */
const SILENCE_MILLIS_MAX = 25_000;
/** Slows the client down if nodes accept connections and close them at once. */
const RESUME_MILLIS = 50;

type Frame = Schemas["StreamFrame"];

export interface Subscription extends CallOptions, Omit<Schemas["StreamFilter"], "type"> {
  /** Types of events, such as `task.failed` or `node.*`. Default: all. */
  types?: readonly string[] | undefined;
  /** `now` (default), `start`, or the `cursor` of an earlier stream. */
  from?: string | undefined;
}

export interface StreamEvent extends Pick<Frame, "cursor" | "subject">, Required<Pick<Frame, "type" | "time">> {
  op: "event";
  data: JsonObject;
}

/** Takes the place of events that the node does not have. */
export interface Gap extends Required<Pick<Frame, "from" | "to">> {
  op: "gap";
}

/** Events for `for await`. After a lost connection, the stream continues at its cursor, also at another coordinator. */
export class EventStream implements AsyncIterable<StreamEvent | Gap> {
  readonly #transport: Transport;
  readonly #filter: Query;
  readonly #signal: AbortSignal | undefined;
  readonly #closed = new AbortController();
  #cursor: string;
  #frames: AsyncGenerator<Frame, never> | undefined;

  private constructor(transport: Transport, { types, from = "now", signal, ...filter }: Subscription) {
    this.#transport = transport;
    this.#filter = { ...filter, type: types?.join(",") };
    this.#cursor = from;
    this.#signal = signal;
    signal?.throwIfAborted();
    signal?.addEventListener("abort", this.close);
  }

  static async open(transport: Transport, subscription: Subscription): Promise<EventStream> {
    const stream = new EventStream(transport, subscription);
    try {
      await stream.#subscribe();
      return stream;
    } catch (failure) {
      stream.close();
      subscription.signal?.throwIfAborted();
      throw failure;
    }
  }

  /** The position after the last item. Store it, and pass it as `from` after a restart. */
  get cursor(): string {
    return this.#cursor;
  }

  /** Ends the stream and the loop over it. Leaving the loop also closes the stream. */
  readonly close = (): void => {
    this.#signal?.removeEventListener("abort", this.close);
    this.#closed.abort();
  };

  async *[Symbol.asyncIterator](): AsyncGenerator<StreamEvent | Gap, void> {
    try {
      for (;;) {
        const frame = await this.#next();
        this.#closed.signal.throwIfAborted();
        // Newer nodes may send other frames.
        if (frame.op !== "event" && frame.op !== "gap") continue;
        this.#cursor = frame.to ?? frame.cursor ?? this.#cursor;
        yield frame as StreamEvent | Gap;
      }
    } catch (failure) {
      this.#signal?.throwIfAborted();
      if (!this.#closed.signal.aborted) throw failure;
    } finally {
      this.close();
    }
  }

  async #next(): Promise<Frame> {
    for (;;) {
      const frames = this.#frames ?? (await this.#subscribe());
      try {
        return (await frames.next()).value;
      } catch (failure) {
        if (!isTemporary(failure)) throw failure;
        this.#frames = undefined;
        await pause(RESUME_MILLIS, this.#closed.signal);
        this.#transport.rotate();
      }
    }
  }

  #subscribe(): Promise<AsyncGenerator<Frame, never>> {
    const query = { ...this.#filter, from: this.#cursor };
    const headers = { Accept: "text/event-stream" };
    const signal = this.#closed.signal;
    return this.#transport.send({ method: "GET", path: "/stream", query, headers, signal }, async (response, url) => {
      if (!response.headers["content-type"]?.startsWith("text/event-stream")) {
        response.destroy();
        throw notANode(url, response.statusCode ?? 0);
      }
      const frames = framesOf(response, url);
      // The first frame confirms the subscription, and turns "now" into a cursor.
      this.#cursor = (await frames.next()).value.cursor ?? this.#cursor;
      return (this.#frames = frames);
    });
  }
}

/** Reads Server-Sent Events. Nodes write the data of each one on a single line. */
async function* framesOf(response: IncomingMessage, url: string): AsyncGenerator<Frame, never> {
  const parts = response.setEncoding("utf8")[Symbol.asyncIterator]() as AsyncIterator<string>;
  let rest = "";
  try {
    for (;;) {
      const lines = (await nextPart(parts, response, url)).split("\n");
      lines[0] = rest + (lines[0] ?? "");
      rest = lines.pop() ?? "";
      for (const line of lines.filter((each) => each.startsWith("data:"))) {
        const frame = parse(line.slice("data:".length)) as Frame;
        if (frame.error) throw new ProblemError(frame.error);
        yield frame;
      }
    }
  } finally {
    response.destroy();
  }
}

async function nextPart(parts: AsyncIterator<string>, response: IncomingMessage, url: string): Promise<string> {
  const silence = setTimeout(() => response.destroy(new Error("the node does not answer")), SILENCE_MILLIS_MAX);
  try {
    const part = await parts.next();
    if (part.done) throw new Error("the node has closed the connection");
    return part.value;
  } catch (cause) {
    throw new UnreachableError(`the event stream of ${url} has ended; check that the node runs`, 0, { cause });
  } finally {
    clearTimeout(silence);
  }
}
