// Runs programs as a user would.
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { TestContext } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

export const PACKAGE = fileURLToPath(new URL("../../..", import.meta.url));
export const REPOSITORY = join(PACKAGE, "../../..");

/** The promise has the output, and the process in `child`. It is rejected unless the exit code is 0. */
export function run(command: string, cwd: string, variables: Record<string, string> = {}) {
  const [program = "", ...rest] = command.split(" ");
  // With NODE_TEST_CONTEXT, "node --test" would run no tests.
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined, ...variables };
  return promisify(execFile)(program, rest, { cwd, env, timeout: 240_000, killSignal: "SIGKILL" });
}

export function temporaryFolder(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "distric-test-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

export function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** A folder with the package, and with each code block of the manual that has a file name. */
export function projectOfTheManual(t: TestContext): string {
  const folder = temporaryFolder(t);
  const page = readFileSync(join(REPOSITORY, "docs/connect/typescript.md"), "utf8");
  for (const [, name = "", text = ""] of page.matchAll(/^```\w+ (\S+)\n(.*?)^```/gms)) write(join(folder, name), text);
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(PACKAGE, join(folder, "node_modules/distric"));
  return folder;
}
