// Programs that were written for the last release keep working.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { PACKAGE, REPOSITORY, temporaryFolder, write } from "./programs.js";
import { breaks, ofModules, ofPackage } from "./signatures.js";

test("the package keeps the signatures of the last release", () => {
  const current = ofPackage(join(PACKAGE, "dist"));
  const list = readFileSync(join(REPOSITORY, "qa/released/signatures/typescript.txt"), "utf8");
  // The first line names the commit.
  const released = list.trim().split("\n").slice(1);

  assert.notEqual(released.length, 0);
  assert.deepEqual(breaks(released, current), []);
});

test("the comparison finds changes that break a program, and accepts additions", (t) => {
  const file = join(temporaryFolder(t), "index.d.ts");
  const signatures = (text: string) => {
    write(file, text);
    return ofModules([file]);
  };
  const released = signatures(`
    export interface RunOptions { id?: string | number; key?: string }
    export declare class Client { run(name: string): void; stop(): void }`);

  const changed = signatures(`
    export interface RunOptions { id?: string; key?: string | null; step: string; wait?: number }
    export declare class Client { run(name: string, input: object, options?: RunOptions): void; add(a: 1): void }`);

  assert.deepEqual(breaks(released, changed), [
    "missing: Client.stop exists",
    "missing: Client.stop is always present",
    "missing: Client.stop returns void",
    "missing: RunOptions.id can be number",
    "new: Client.run requires argument 1",
    "new: RunOptions requires step",
  ]);
});

test("the comparison accepts only optional fields as additions to the items of a list", () => {
  const fact = (fields: string) => [`Receipt.violations can be { ${fields} }[]`];
  const released = fact("a: string; b?: string;");

  const counts = ["a: string; b?: string; c?: string;", "a: string; b?: string; c: string;", "a: string;"].map(
    (fields) => breaks(released, fact(fields)).length,
  );

  assert.deepEqual(counts, [0, 1, 1]);
  assert.deepEqual(breaks(released, fact('a: string; b?: string; c?: Schemas["C"] | null;')), []);
  assert.equal(breaks(released, fact("a: string; b?: string | null;")).length, 1);
});

test("the comparison lets a union of texts in the items of a list grow, but not shrink", () => {
  const fact = (words: string) => [`Receipt.starts can be { status: ${words}; }[]`];
  const released = fact('"a" | "b"');

  const counts = ['"a" | "b" | "c"', '"a" | "c"', '"a" | "b" | null'].map((it) => breaks(released, fact(it)).length);

  assert.deepEqual(counts, [0, 1, 1]);
});
