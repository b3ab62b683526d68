// Uses the extension and the program of a release in VS Code. scripts/package-test gives their paths.
import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { startEditor } from './harness.ts';

const [vsix, program] = process.argv.slice(2);
assert.ok(vsix && program, 'name the extension and the program distric');
const editor = await startEditor({}, vsix);
try {
  mkdirSync(join(editor.home, 'bin'));
  symlinkSync(program, join(editor.home, 'bin/distric'));
  const ui = await editor.open('shop', { 'order.distric': 'workflow review {\n  task ship: core.noop after payment\n}\n' });
  await ui.trust();
  await ui.goTo('order.distric', 1, 1);
  await ui.see('.squiggly-error');
  await ui.page.keyboard.press('Control+Shift+M');
  await ui.see('.markers-panel .monaco-list-row', 'payment');
} finally {
  await editor.close();
}
