// Finds the program that runs the language server.
import { accessSync, constants, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, isAbsolute, join, resolve } from 'node:path';

export interface Search {
  /** The setting `distric.path`. */
  readonly path: string;
  /** The setting `distric.java`. */
  readonly java: string;
  /** The folders of a trusted workspace. */
  readonly folders: readonly string[];
  /** The variable `PATH`. */
  readonly systemPath: string;
}

export interface Program {
  readonly command: string;
  readonly args: readonly string[];
}

const SERVE = ['lsp', '--stdio'];
const ENDINGS = process.platform === 'win32' ? ['.exe', '.cmd', '.bat', ''] : [''];

/** Throws an error with a message for the user if there is no such program. */
export function findProgram(search: Search): Program {
  const path = search.path.trim() || 'distric';
  const found = find(path, search) ?? (path === 'distric' ? find('distric.jar', search) : undefined);
  if (found === undefined) {
    throw new Error(
      `There is no program '${path}'${basename(path) === path ? ' on the PATH or in the workspace' : ''}. ` +
        'Set distric.path to the command distric, or to distric.jar.',
    );
  }
  if (!found.endsWith('.jar')) return { command: found, args: SERVE };
  const java = find(search.java, search);
  if (java === undefined) {
    throw new Error(`There is no program '${search.java}' to run ${found}. Set distric.java to Java 25 or newer.`);
  }
  return { command: java, args: ['-XX:TieredStopAtLevel=1', '-jar', found, ...SERVE] };
}

function find(setting: string, { folders, systemPath }: Search): string | undefined {
  const name = setting.replace(/^~(?=[/\\])/, homedir).replace(/^\$\{workspaceFolder\}/, '.');
  const system = basename(name) === name ? systemPath.split(delimiter).filter(isAbsolute) : [];
  const files = isAbsolute(name) ? [resolve(name)] : [...system, ...folders].map((folder) => join(folder, name));
  return files.flatMap((file) => ENDINGS.map((ending) => file + ending)).find(canRun);
}

function canRun(file: string): boolean {
  try {
    accessSync(file, file.endsWith('.jar') ? constants.R_OK : constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
