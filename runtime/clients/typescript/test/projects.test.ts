// Tests the projects that start a node of their own.
import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { test } from "node:test";
import { PACKAGE, projectOfTheManual, REPOSITORY, run, temporaryFolder, write } from "./programs.js";

test("the tests of the manual pass", async (t) => {
  const { stdout } = await run("node --test fee.test.mjs", projectOfTheManual(t));

  assert.match(stdout, /pass 2/);
});

test("the template installs the packed library, and passes its tests", async (t) => {
  const folder = temporaryFolder(t);
  const template = join(REPOSITORY, "verticles/cli/src/main/resources/io/distric/verticle/cli/init/typescript");
  // The copy has no scripts, because npm would build the package again while other tests use it.
  const manifest = JSON.parse(readFileSync(join(PACKAGE, "package.json"), "utf8")) as { version: string };
  write(join(folder, "library/package.json"), JSON.stringify({ ...manifest, scripts: {} }));
  cpSync(join(PACKAGE, "dist"), join(folder, "library/dist"), { recursive: true });
  const tarball = (await run("npm pack ./library", folder)).stdout.trim();
  cpSync(join(folder, tarball), join(folder, "shop/distric-library", tarball));
  for (const entry of readdirSync(template, { recursive: true, withFileTypes: true }).filter((each) => each.isFile())) {
    const file = join(entry.parentPath, entry.name);
    const text = readFileSync(file, "utf8").replaceAll("{{name}}", "shop").replaceAll("{{version}}", manifest.version);
    write(join(folder, "shop", relative(template, file).replace(/\.template$/, "")), text);
  }

  await run("npm install --ignore-scripts", join(folder, "shop"));
  const { stdout } = await run("npm test", join(folder, "shop"));

  assert.match(stdout, /pass 2/);
});
