import { randomUUID } from "node:crypto";
import { InvalidRequestError, ProblemError } from "../errors.js";
import { Decimal } from "../json.js";
import { Listing } from "./listing.js";
import { type CallOptions, json, path, type Request, type Transport } from "./transport.js";
import type { LiveTable, Row, Schemas } from "./types.js";

const ROW_NOT_FOUND = "DC-5031";
/** A load sends its rows in parts of about this length. */
const PART_CHARS = 300_000;

type KeyPart = string | number | bigint | Decimal;
/** A list if the table has several key columns. */
export type RowKey = KeyPart | readonly KeyPart[];

export interface RowOptions extends CallOptions {
  /** Milliseconds after which the row expires. */
  ttl?: number | undefined;
}

/** Reads and changes the rows of live tables. */
export class Tables {
  readonly #transport: Transport;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  async list(options: CallOptions = {}): Promise<LiveTable[]> {
    return (await this.#call<Schemas["LiveTables"]>("GET", "/tables", options)).tables;
  }

  rows(table: string, { signal }: CallOptions = {}): Listing<Row> {
    return new Listing(async (cursor) => {
      const request: Request = { method: "GET", path: path`/tables/${table}/rows`, query: { cursor }, signal };
      const { rows, next } = await this.#transport.call<Schemas["RowPage"]>(request);
      return { items: rows, next };
    });
  }

  /** Returns `undefined` if the table has no row with this key. */
  async find(table: string, key: RowKey, options: CallOptions = {}): Promise<Row | undefined> {
    try {
      return await this.#call<Row>("GET", rowPath(table, key), options);
    } catch (failure) {
      if (failure instanceof ProblemError && failure.code === ROW_NOT_FOUND) return undefined;
      throw failure;
    }
  }

  async put(table: string, key: RowKey, row: object, options: RowOptions = {}): Promise<Row> {
    return this.#call("PUT", rowPath(table, key), options, json(row, "row"));
  }

  async delete(table: string, key: RowKey, options: CallOptions = {}): Promise<void> {
    await this.#call("DELETE", rowPath(table, key), options);
  }

  async clear(table: string, options: CallOptions = {}): Promise<void> {
    await this.#call("DELETE", path`/tables/${table}/rows`, options);
  }

  /** Replaces all rows at once, and returns their number. Rules see the old rows until all new ones have arrived. */
  async load(table: string, rows: Iterable<object> | AsyncIterable<object>, options: RowOptions = {}): Promise<number> {
    const load = path`/tables/${table}/loads/${randomUUID()}`;
    let count = 0;
    let part = "";
    for await (const row of rows) {
      part += (part && ",") + json(row, `rows[${count++}]`);
      if (part.length >= PART_CHARS) {
        await this.#call("POST", load, options, `{"rows":[${part}]}`);
        part = "";
      }
    }
    await this.#call("POST", load, options, `{"rows":[${part}]}`);
    const finish: Request = { method: "POST", path: `${load}/finish`, query: { rows: count }, repeatable: true };
    return (await this.#transport.call<Schemas["RowCount"]>({ ...finish, signal: options.signal })).rows;
  }

  #call<T>(method: Request["method"], path: string, { ttl, signal }: RowOptions, body?: string): Promise<T> {
    const query = { ttl: ttl === undefined ? undefined : `${ttl}ms` };
    return this.#transport.call({ method, path, query, body, repeatable: true, signal });
  }
}

function rowPath(table: string, key: RowKey): string {
  return path`/tables/${table}/rows/${keyText(key)}`;
}

function keyText(key: unknown): string {
  if (typeof key === "string") return key;
  if (Array.isArray(key) || typeof key === "number" || typeof key === "bigint") return json(key, "key");
  // A rule looks for 1.50 as 1.5, and for 5.0 as 5.
  if (key instanceof Decimal) return key.text.replace(/\.0*$|(\.\d*[1-9])0+$/, "$1");
  throw new InvalidRequestError(`the key is ${String(key)}; use a text, a number or a list of them`);
}
