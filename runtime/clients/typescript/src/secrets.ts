import { createReadStream } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { messageOf } from "./errors.js";

const BYTES_MAX = 64 * 1024;
/** Such a name cannot refer to another folder. */
const NAME = /^\w[\w.-]{0,127}$/;

export interface SecretSources {
  /** Folder with one file for each secret. */
  folder: string | undefined;
  variables: Record<string, string | undefined>;
}

/** Returns the current value of a secret. The message of an error is for users, and never contains a value. */
export async function readSecret(name: string, { folder, variables }: SecretSources): Promise<string> {
  if (!NAME.test(name)) throw new Error(`'${name}' is not the name of a secret`);
  const variable = `DISTRIC_SECRET_${name.toUpperCase().replace(/[-.]/g, "_")}`;
  const file = folder === undefined ? undefined : join(folder, name);
  let value: string;
  try {
    const stored = file === undefined ? "" : await readFile(file);
    value = stored === "" ? (variables[variable] ?? "") : stored;
    if (value.length > BYTES_MAX) throw new Error(`it has more than ${BYTES_MAX} bytes`);
  } catch (cause) {
    throw new Error(`cannot read the secret '${name}': ${messageOf(cause)}`, { cause });
  }
  if (value !== "") return value;
  const advice = file ? `create the file ${file}` : `put the file '${name}' into a folder and set DISTRIC_SECRETS_DIR`;
  throw new Error(`the secret '${name}' is missing or empty; ${advice}, or set the variable ${variable}`);
}

async function readFile(file: string): Promise<string> {
  try {
    const bytes = await buffer(createReadStream(file, { end: BYTES_MAX }));
    if (bytes.length > BYTES_MAX) throw new Error(`the file ${file} has more than ${BYTES_MAX} bytes`);
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes).replace(/\r?\n$/, "");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return "";
    throw error;
  }
}
