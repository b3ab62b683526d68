// Types the examples of the documents as their readers do.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, until, type Workbench } from './harness.ts';

/** After these lines, Enter waits for the list of proposals. Otherwise it could arrive first, and prove nothing. */
export const LINES_WITH_PROPOSALS = ['on Placed', 'stop'];

/** A new file has an error, whose underline shows that the server knows the file. */
export const PLACEHOLDER = 'rule';

export function examplesOf(page: string): string[] {
  const blocks = readFileSync(join(ROOT, page), 'utf8').matchAll(/^```distric\b[^\n]*\n(.*?)^```$/gms);
  return [...blocks].map(([, text]) => text ?? '');
}

/**
 * Replaces the placeholder by a text, key by key, and compares the saved file.
 * VS Code neither indents nor closes a block while its highlighting lags behind the keys. So the test
 * deletes the brace that the editor may have added below the cursor, and does not compare the indentation.
 */
export async function typeFile(ui: Workbench, folder: string, file: string, text: string): Promise<void> {
  const { keyboard } = ui.page;
  await ui.goTo(file, 1, 1);
  await ui.see(`.monaco-editor[data-uri$="${file}"] .squiggly-error`);
  await keyboard.press('Control+A');
  await keyboard.press('Delete');
  for (const line of withoutIndentation(text).trimEnd().split('\n')) {
    await keyboard.type(line);
    if (LINES_WITH_PROPOSALS.includes(line)) await ui.see('.suggest-widget.visible .monaco-list-row.focused');
    await keyboard.press('Enter');
    await keyboard.press('Control+Shift+End');
    await keyboard.press('Delete');
  }
  await keyboard.press('Control+S');
  const saved = () => readFileSync(join(ui.folder, folder, file), 'utf8');
  await until('the saved file', () => ![PLACEHOLDER, ''].includes(saved()));
  assert.equal(withoutIndentation(saved()), withoutIndentation(text));
}

function withoutIndentation(text: string): string {
  return text.replace(/^ +/gm, '');
}
