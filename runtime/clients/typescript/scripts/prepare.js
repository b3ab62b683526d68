// Builds the package. npm runs this before it packs the folder, and when an application installs the folder. In the
// second case npm does not install the dependencies of the package, so this script does.
import { execFileSync, execSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

const cwd = fileURLToPath(new URL("..", import.meta.url));
const compiler = `${cwd}node_modules/typescript/bin/tsc`;

if (!existsSync(compiler)) {
  // The variables have the settings of the npm command of the application, such as --dry-run and --omit.
  const settings = /^npm_config_(local_prefix|dry_run|omit|package_lock|global|json)$/i;
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !settings.test(name)));
  execSync("npm ci --ignore-scripts --include=dev --no-audit --no-fund", { cwd, env, stdio: ["ignore", 2, 2] });
}
execFileSync(process.execPath, [compiler], { cwd, stdio: ["ignore", 2, 2] });
