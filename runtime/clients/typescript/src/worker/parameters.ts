// The declaration of the parameters of a task, from which its input type, its checks and its signature follow.
import { SHAPE, type Signature } from "../connection/protocol.js";
import { InvalidRequestError } from "../errors.js";
import { Decimal, type Json, type JsonObject } from "../json.js";
import { TaskError } from "./task-error.js";

/** The value that a task gets for each kind of parameter. */
interface Values {
  string: string;
  /** A fraction is rounded. A whole number that a `number` would change is refused. */
  number: number;
  integer: number;
  bigint: bigint;
  decimal: Decimal;
  boolean: boolean;
  object: JsonObject;
  any: Json;
}

type Kind = keyof Values;

/** A kind. `[]` makes it a list, and a final `?` makes the parameter optional. */
export type ParameterType = `${Kind}${"" | "[]"}${"" | "?"}`;

/** For example `{ amount: "number", tags: "string[]", note: "string?" }`. */
export type TaskParameters = Readonly<Record<string, ParameterType>>;

type Value<T> = T extends `${infer Present}?`
  ? Value<Present>
  : T extends `${infer Item}[]`
    ? Value<Item>[]
    : T extends Kind
      ? Values[T]
      : never;

type Flat<T> = { [Name in keyof T]: T[Name] };

/** The input of a task with these parameters. */
export type Input<P extends TaskParameters> = Flat<
  { -readonly [Name in keyof P as P[Name] extends `${string}?` ? never : Name]: Value<P[Name]> } & {
    -readonly [Name in keyof P as P[Name] extends `${string}?` ? Name : never]?: Value<P[Name]>;
  }
>;

/** A result that has the required fields of a declaration. */
export type Returned<R extends TaskParameters> = { [Name in keyof Input<R>]: unknown };

interface Reader {
  shape: number;
  expected: string;
  /** Returns `undefined` if the value does not fit. */
  read: (value: Json) => Json | undefined;
}

const READERS: Record<Kind, Reader> = {
  string: { shape: SHAPE.text, expected: "a text", read: (value) => (typeof value === "string" ? value : undefined) },
  number: { shape: SHAPE.number, expected: "a number", read: toNumber },
  integer: {
    shape: SHAPE.number,
    expected: "a whole number",
    read: (value) => (Number.isSafeInteger(value) ? value : undefined),
  },
  bigint: { shape: SHAPE.number, expected: "a whole number", read: toBigInt },
  decimal: {
    shape: SHAPE.number,
    expected: "a number",
    read: (value) => (isNumber(value) ? new Decimal(String(value)) : undefined),
  },
  boolean: {
    shape: SHAPE.boolean,
    expected: "true or false",
    read: (value) => (typeof value === "boolean" ? value : undefined),
  },
  object: { shape: SHAPE.map, expected: "a map", read: (value) => (isMap(value) ? value : undefined) },
  any: { shape: SHAPE.any, expected: "any value", read: (value) => value },
};

interface Parameter {
  reader: Reader;
  list: boolean;
  required: boolean;
}

/** Checks the input of one task type. */
export class DeclaredParameters {
  readonly #type: string;
  readonly #parameters = new Map<string, Parameter>();

  /** @param role what the declaration lists, for its errors */
  constructor(type: string, declaration: TaskParameters, role = "parameter") {
    this.#type = type;
    for (const [name, text] of Object.entries(declaration)) {
      const [, kind = "", list, optional] = /^(\w+)(\[\])?(\?)?$/.exec(text) ?? [];
      if (!Object.hasOwn(READERS, kind)) {
        const kinds = `${Object.keys(READERS).join(", ")}, with [] for a list and ? if it is optional`;
        throw new InvalidRequestError(`the ${role} '${name}' of '${type}' has the type '${text}'; use one of ${kinds}`);
      }
      this.#parameters.set(name, { reader: READERS[kind as Kind], list: list !== undefined, required: !optional });
    }
  }

  signature(summary: string): Signature {
    const parameters = [...this.#parameters].map(([name, { reader, list, required }]) => {
      return { name, shape: list ? SHAPE.list : reader.shape, required };
    });
    return { summary, parameters };
  }

  /** Returns the input in the declared types, or throws `bad_input`. An optional parameter that is null is left out. */
  read(input: JsonObject): JsonObject {
    for (const name in input) {
      if (!this.#parameters.has(name)) {
        this.#refuse(name, `is unknown; the task has ${[...this.#parameters.keys()].join(", ") || "no parameters"}`);
      }
    }
    const values: JsonObject = {};
    for (const [name, { reader, list, required }] of this.#parameters) {
      const value = Object.hasOwn(input, name) ? input[name] : undefined;
      if (!required && (value === undefined || value === null)) continue;
      if (value === undefined) this.#refuse(name, "is missing; give it in the workflow");
      if (!list) values[name] = this.#convert(name, value, reader);
      else if (Array.isArray(value))
        values[name] = value.map((item, at) => this.#convert(`${name}[${at}]`, item, reader));
      else this.#refuse(name, `must be a list, but is ${describe(value)}`);
    }
    return values;
  }

  #convert(name: string, value: Json, { read, expected, shape }: Reader): Json {
    const converted = read(value);
    if (converted !== undefined) return converted;
    const rounded = shape === SHAPE.number && isNumber(value) && typeof value !== "number";
    const advice = `has more digits than its type can hold; declare it as "${typeof value === "bigint" ? "bigint" : "decimal"}"`;
    return this.#refuse(name, rounded ? advice : `must be ${expected}, but is ${describe(value)}`);
  }

  #refuse(name: string, problem: string): never {
    throw new TaskError("bad_input", `the parameter '${name}' of ${this.#type} ${problem}`);
  }
}

function isNumber(value: Json): value is number | bigint | Decimal {
  return typeof value === "number" || typeof value === "bigint" || value instanceof Decimal;
}

function toNumber(value: Json): number | undefined {
  if (typeof value === "number") return value;
  if (!isNumber(value)) return undefined;
  const near = Number(String(value));
  if (!Number.isFinite(near)) return undefined;
  if (typeof value !== "bigint") return hasFraction(value) ? near : undefined;
  // A number can hold 2^60, but writes it with other digits.
  return BigInt(near) === value && String(near) === String(value) ? near : undefined;
}

function hasFraction({ text }: Decimal): boolean {
  const [, whole = "", fraction = "", exponent = "0"] = /^-?(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text) ?? [];
  return /[1-9]/.test((whole + fraction).slice(Math.max(0, whole.length + Number(exponent))));
}

function toBigInt(value: Json): bigint | undefined {
  if (typeof value === "bigint") return value;
  return typeof value === "number" && Number.isSafeInteger(value) ? BigInt(value) : undefined;
}

function isMap(value: Json): boolean {
  return typeof value === "object" && value !== null && !isNumber(value) && !Array.isArray(value);
}

function describe(value: Json): string {
  if (typeof value === "string") return "a text";
  if (value === null || typeof value === "boolean" || isNumber(value)) return String(value).slice(0, 40);
  return Array.isArray(value) ? "a list" : "a map";
}
