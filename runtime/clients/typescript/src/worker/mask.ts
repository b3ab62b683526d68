import { Decimal, type Json } from "../json.js";

const HIDDEN = "***";
/** Shorter forms and parts would often be found by chance. */
const PART_MIN = 6;
const PART_MAX = 12;
/** A shorter number, such as a status, equals a secret only by chance. */
const DIGITS_MIN = 4;
const ESCAPE = /(?:%[\da-f]{2})+|\\u[\da-f]{4}|\\["\\/bfnrt]|&(?:amp|lt|gt|quot|apos|#\d{1,7}|#x[\da-f]{1,6});/gi;
const ENTITIES: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** Replaces the values of secrets by ***, also if they are encoded or escaped. */
export class Mask {
  readonly #wholes = new Set<string>();
  /** The long parts of all forms, by their length. */
  readonly #parts = new Map<number, Set<string>>();

  add(secret: string): void {
    // Servers remove white space around a header.
    const value = secret.trim() || secret;
    const length = Math.min(PART_MAX, Math.max(PART_MIN, value.length >> 1));
    const parts = this.#parts.get(length) ?? new Set();
    this.#parts.set(length, parts);
    for (const form of formsOf(value)) {
      this.#wholes.add(form);
      for (let at = 0; at + length <= form.length; at++) parts.add(form.slice(at, at + length));
    }
  }

  /** Hides whole values. For data, which can share a part with a secret, such as a host name. */
  inData(text: string): string {
    return this.#hide(text, false);
  }

  /** Also hides long parts of values. For messages, which often quote only a part of a text. */
  inMessage(text: string): string {
    return this.#hide(text, true);
  }

  inJson(value: Json): Json {
    if (typeof value === "string") return this.inData(value);
    if (value === null || typeof value === "boolean") return value;
    if (typeof value !== "object" || value instanceof Decimal) {
      const digits = String(value).replace("-", "");
      return digits.length >= DIGITS_MIN && this.inData(digits) === HIDDEN ? HIDDEN : value;
    }
    if (Array.isArray(value)) return value.map((item) => this.inJson(item));
    return Object.fromEntries(Object.entries(value).map(([name, field]) => [this.inData(name), this.inJson(field)]));
  }

  /** Whether the part of a value at a path is masked. Without `wholesCount`, a text may become *** as a whole. */
  changes(value: Json, path: string[], wholesCount: boolean): boolean {
    if (Array.isArray(value)) return value.some((item) => this.changes(item, path, wholesCount));
    if (value !== null && typeof value === "object" && !(value instanceof Decimal)) {
      return Object.entries(value)
        .filter(([name]) => path.length === 0 || name === path[0])
        .some(
          ([name, field]) => this.changes(name, [], wholesCount) || this.changes(field, path.slice(1), wholesCount),
        );
    }
    const hidden = path.length === 0 ? this.inJson(value) : value;
    return hidden !== value && (wholesCount || hidden !== HIDDEN);
  }

  #hide(text: string, withParts: boolean): string {
    const found = new Uint8Array(text.length);
    this.#find(text, withParts, (from, to) => found.fill(1, from, to));
    if (/[%\\&]/.test(text)) {
      // Encoders differ in the characters that they escape, so a list of escaped forms would miss some.
      const { plain, origins } = unescaped(text);
      this.#find(plain, withParts, (from, to) => found.fill(1, origins[from], origins[to]));
    }
    let hidden = "";
    let end = 0;
    for (let start = found.indexOf(1); start >= 0; start = found.indexOf(1, end)) {
      hidden += text.slice(end, start) + HIDDEN;
      end = found.indexOf(0, start);
      if (end < 0) return hidden;
    }
    return hidden + text.slice(end);
  }

  #find(text: string, withParts: boolean, mark: (from: number, to: number) => void): void {
    for (const form of this.#wholes) {
      for (let at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + form.length)) mark(at, at + form.length);
    }
    for (const [length, parts] of withParts ? this.#parts : []) {
      for (let at = 0; at + length <= text.length; at++) {
        if (parts.has(text.slice(at, at + length))) mark(at, at + length);
      }
    }
  }
}

function formsOf(value: string): string[] {
  const bytes = Buffer.from(value);
  const inForm = new URLSearchParams({ v: value }).toString().slice("v=".length);
  const escaped = [inForm, encodeURIComponent(bytes.toString()), JSON.stringify(value).slice(1, -1)];
  const hex = bytes.toString("hex");
  const base64 = [...new Set([value, ...escaped])].flatMap((sent) => base64Forms(Buffer.from(sent)));
  const encoded = [bytes.toString("latin1"), hex, hex.toUpperCase(), ...base64];
  return [value, value.replaceAll(" ", "+"), ...escaped, ...encoded.filter((form) => form.length >= PART_MIN)];
}

/** Base64 of the bytes alone, and at each offset in a longer text, without the characters that neighbours change. */
function base64Forms(bytes: Buffer): string[] {
  const within = [0, 1, 2].map((offset) => {
    const shifted = Buffer.concat([Buffer.alloc(offset), bytes]);
    return shifted.toString("base64").slice(Math.ceil((offset * 8) / 6), Math.floor((shifted.length * 8) / 6));
  });
  const forms = [bytes.toString("base64"), bytes.toString("base64").replace(/=+$/, ""), ...within];
  return [...forms, ...forms.map((form) => form.replaceAll("+", "-").replaceAll("/", "_"))];
}

/** Undoes the escapes of URLs, JSON and HTML. `origins` has the position in the text for each character, and the end. */
function unescaped(text: string): { plain: string; origins: number[] } {
  const origins: number[] = [];
  let copied = 0;
  const plain = text.replace(ESCAPE, (escape: string, at: number) => {
    while (copied < at) origins.push(copied++);
    const characters = unescape(escape);
    let origin = at;
    for (const character of characters) {
      origins.push(origin);
      if (character.length > 1) origins.push(origin);
      if (escape.startsWith("%")) origin += character === "\uFFFD" ? 3 : 3 * Buffer.byteLength(character);
    }
    copied = at + escape.length;
    return characters;
  });
  while (copied <= text.length) origins.push(copied++);
  return { plain, origins };
}

function unescape(escape: string): string {
  if (escape.startsWith("%")) return Buffer.from(escape.replaceAll("%", ""), "hex").toString();
  if (escape.startsWith("\\")) return JSON.parse(`"${escape.toLowerCase()}"`) as string;
  const name = escape.slice(1, -1).toLowerCase();
  return ENTITIES[name] ?? String.fromCodePoint(Math.min(0x10ffff, Number(name.replace("#", "0"))));
}
