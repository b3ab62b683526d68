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

/** Checks that a setting is a whole number within limits. */
export function wholeNumber(setting: string, value: number | string, min: number, max: number): number {
  const number = Number(value);
  if (!Number.isInteger(number) || number < min || number > max) {
    throw new InvalidRequestError(`${setting} is '${value}', but must be a whole number from ${min} to ${max}`);
  }
  return number;
}
