// JSON that keeps all digits. The web console uses this file too, so it imports nothing.

/** A number that neither `number` nor `bigint` can hold, such as 12345678901234567.89. */
export class Decimal {
  /** The number as JSON. */
  readonly text: string;

  constructor(text: string) {
    if (!/^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/.test(text)) {
      throw new TypeError(`${JSON.stringify(text)} is not a JSON number. Write it like "1500.25".`);
    }
    this.text = text;
  }

  toString(): string {
    return this.text;
  }
}

/** A JSON value. Numbers are `bigint` or `Decimal` only if a `number` would change them. */
export type Json = null | boolean | string | number | bigint | Decimal | Json[] | JsonObject;

export interface JsonObject {
  [name: string]: Json;
}

/** A value cannot be written as JSON. The message names the place and the type. */
export class NotJsonError extends TypeError {
  override name = "NotJsonError";
}

/** A `number` holds 15 digits. The pattern can also match within a text, which only costs time. */
const LONG_NUMBER = /(?:^|[:,[])\s*-?(?:[\d.]{16}|[\d.]+[eE])/;
/** Longer integers become a `Decimal`, because the time of `BigInt` grows faster than the length. */
const BIGINT_DIGITS_MAX = 1000;
const DEPTH_MAX = 1000;

/** Reads JSON. Each number keeps its value. Throws a `SyntaxError` if the text is not JSON. */
export function parse(text: string): Json {
  const rounded = JSON.parse(text) as Json;
  return LONG_NUMBER.test(text) ? readValid(text, exactNumber) : rounded;
}

/** Like `parse`, but each number also keeps its spelling: 1.50 and 1e3 become a `Decimal`. */
export function parseVerbatim(text: string): Json {
  JSON.parse(text);
  return readValid(text, (digits) => (String(Number(digits)) === digits ? Number(digits) : new Decimal(digits)));
}

function exactNumber(text: string): Json {
  const number = Number(text);
  if (/^-?\d+$/.test(text)) {
    if (Number.isSafeInteger(number)) return number;
    return text.length <= BIGINT_DIGITS_MAX ? BigInt(text) : new Decimal(text);
  }
  return Number.isFinite(number) && significant(String(number)) === significant(text) ? number : new Decimal(text);
}

/** The digits of a number, without the exponent and the zeros at both ends. */
function significant(text: string): string {
  const digits = text.replace(/[eE].*|[-.]/g, "");
  let end = digits.length;
  while (digits[end - 1] === "0") end--;
  return digits.slice(0, end).replace(/^0+/, "");
}

/** Reads a text that is known to be JSON. It does not recurse, so that any depth works. */
function readValid(text: string, toNumber: (digits: string) => Json): Json {
  const tokens = /[[\]{}"]|true|false|null|[-\d][\d.eE+-]*/g;
  const root: Json[] = [];
  const parents: (Json[] | JsonObject)[] = [];
  let current: Json[] | JsonObject = root;
  let name: string | undefined;
  for (let match = tokens.exec(text); match; match = tokens.exec(text)) {
    const token = match[0];
    if (token === "]" || token === "}") {
      current = parents.pop() ?? root;
      continue;
    }
    const opened = token === "[" ? [] : token === "{" ? {} : undefined;
    let value: Json;
    if (token === '"') {
      tokens.lastIndex = endOfText(text, match.index);
      value = JSON.parse(text.slice(match.index, tokens.lastIndex)) as string;
    } else {
      value = opened ?? (/^[tfn]/.test(token) ? (JSON.parse(token) as Json) : toNumber(token));
    }
    if (Array.isArray(current)) {
      current.push(value);
    } else if (name === undefined) {
      name = value as string;
    } else {
      // An assignment to "__proto__" would change the prototype.
      Object.defineProperty(current, name, { value, enumerable: true, writable: true, configurable: true });
      name = undefined;
    }
    if (opened) {
      parents.push(current);
      current = opened;
    }
  }
  return root[0] ?? null;
}

function endOfText(text: string, start: number): number {
  let at = start + 1;
  while (text[at] !== '"') at += text[at] === "\\" ? 2 : 1;
  return at + 1;
}

/**
 * Writes JSON, also for `bigint` and `Decimal`. Fields that are `undefined` are left out, and `toJSON` is used.
 * Throws a `NotJsonError` for values that JSON would change: NaN, a cycle, bytes, a `Date`, a `Map`, a function.
 *
 * @param indent spaces for each level; 0 writes one line
 * @param name what error messages call the value
 */
export function stringify(value: unknown, indent = 0, name = "value"): string {
  if (isPlain(value, 0)) return JSON.stringify(value, null, indent);
  return new Writer(" ".repeat(indent), name).write(value ?? null);
}

/** Whether `JSON.stringify`, which is much faster than `Writer`, writes the value correctly. */
function isPlain(value: unknown, depth: number): boolean {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return true;
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value !== "object" || depth > 32) return false;
  if (Array.isArray(value)) {
    for (const item of value) if (!isPlain(item, depth + 1)) return false;
    return true;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const name in value) {
    const field = (value as Record<string, unknown>)[name];
    if (field !== undefined && !isPlain(field, depth + 1)) return false;
  }
  return true;
}

class Writer {
  private readonly indent: string;
  private readonly path: string[];
  private readonly parents = new Set<object>();

  constructor(indent: string, name: string) {
    this.indent = indent;
    this.path = [name];
  }

  write(value: unknown): string {
    if (typeof value === "string" || typeof value === "boolean" || value === null) return JSON.stringify(value);
    if (typeof value === "bigint" || value instanceof Decimal) return value.toString();
    if (typeof value === "number") {
      return Number.isFinite(value) ? String(value) : this.refuse(String(value), "Use a finite number, or null.");
    }
    if (value === undefined) return this.refuse("undefined", "Use null.");
    if (typeof value !== "object") return this.refuse(`a ${typeof value}`, "Leave it out.");
    if (value instanceof Date) return this.refuse("a Date", "Use its toISOString().");
    if (ArrayBuffer.isView(value)) return this.refuse(`a ${value.constructor.name}`, "Use a text in Base64.");
    if (this.parents.has(value)) return this.refuse("a cycle", "Remove the reference to the enclosing value.");
    if (this.parents.size >= DEPTH_MAX) {
      throw new NotJsonError(`${this.path[0] ?? ""} has more than ${DEPTH_MAX} levels. Use a flatter structure.`);
    }
    this.parents.add(value);
    const text = this.writeObject(value);
    this.parents.delete(value);
    return text;
  }

  private writeObject(value: object): string {
    if (Array.isArray(value)) {
      return this.enclose(
        "[",
        Array.from(value, (item, index) => this.writeAt(`[${index}]`, item)),
        "]",
      );
    }
    const { toJSON } = value as { toJSON?: unknown };
    if (typeof toJSON === "function") return this.write(toJSON.call(value));
    const type = Object.prototype.toString.call(value).slice("[object ".length, -1);
    if (type !== "Object") return this.refuse(`of the type ${type}`, "Use a plain object or an array.");
    const fields = Object.entries(value)
      .filter(([, field]) => field !== undefined)
      .map(([name, field]) => JSON.stringify(name) + (this.indent ? ": " : ":") + this.writeAt(`.${name}`, field));
    return this.enclose("{", fields, "}");
  }

  private writeAt(step: string, value: unknown): string {
    this.path.push(step);
    const text = this.write(value);
    this.path.pop();
    return text;
  }

  private enclose(open: string, parts: string[], close: string): string {
    if (!this.indent || parts.length === 0) return open + parts.join(",") + close;
    const outer = "\n" + this.indent.repeat(this.path.length - 1);
    return open + outer + this.indent + parts.join("," + outer + this.indent) + outer + close;
  }

  private refuse(what: string, advice: string): never {
    throw new NotJsonError(`${this.path.join("")} is ${what}, which JSON does not have. ${advice}`);
  }
}
