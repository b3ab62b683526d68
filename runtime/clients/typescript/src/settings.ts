// Reads the settings that the client and the worker share.
import { readFileSync } from "node:fs";
import { InvalidRequestError, messageOf } from "./errors.js";

/** An environment variable. An empty one counts as not set. */
export function variable(name: string): string | undefined {
  return process.env[name] === "" ? undefined : process.env[name];
}

/** Reads the file that a setting names, if it names one. */
export function fileOf(setting: string, path: string | undefined): string | undefined {
  try {
    return path === undefined ? undefined : readFileSync(path, "utf8");
  } catch (cause) {
    throw new InvalidRequestError(`cannot read the file of ${setting}: ${messageOf(cause)}`, undefined, { cause });
  }
}

/** Accepts a list, or a text with commas. */
export function listOf(value: string | readonly string[]): string[] {
  return (typeof value === "string" ? value.split(",") : value).map((item) => item.trim());
}

/** Checks a value for an HTTP header. The error does not quote the value, because it can be a key. */
export function printable<T extends string | undefined>(what: string, text: T): T {
  if (text !== undefined && !/^[ -~]+$/.test(text)) {
    throw new InvalidRequestError(`${what} must consist of printable ASCII characters`);
  }
  return text;
}

/** The option, else the variable. Without a name, the key decides the namespace. */
export function namespaceOf(option: string | undefined): string | undefined {
  const name = option ?? variable("DISTRIC_NAMESPACE") ?? "";
  if (name === "") return undefined;
  if (/^[a-z][a-z0-9-]{0,39}$/.test(name)) return name;
  const rule = "begin with a lower-case letter, and have at most 40 lower-case letters, digits and hyphens";
  throw new InvalidRequestError(`namespace (DISTRIC_NAMESPACE) is '${name}', but must ${rule}`);
}

/** Whether nodes must confirm this name. Releases without namespaces ignore it, and would use `default`. */
export function needsEcho(namespace: string | undefined): namespace is string {
  return namespace !== undefined && namespace !== "default";
}

/** Whether a text is a host with a port. */
export function isAddress(text: string): boolean {
  return /^(\[[\da-f:.]+\]|[\w.-]+):\d{1,5}$/i.test(text);
}

/** Checks that a setting is a whole number within limits. */
export function wholeNumber(setting: string, value: number | string, min: number, max: number): number {
  const number = Number(value);
  if (!Number.isInteger(number) || number < min || number > max) {
    throw new InvalidRequestError(`${setting} is '${value}', but must be a whole number from ${min} to ${max}`);
  }
  return number;
}
