// Starts the language server when the workspace has rules, and connects the views with it.
import { commands, workspace, type ExtensionContext, type TextDocument, type Uri } from 'vscode';
import { GraphView } from './graph-view.ts';
import { OutcomeView } from './outcome-view.ts';
import { looksLikeRules } from './recognize.ts';
import { isRuleFile, Server } from './server.ts';
import { TestView } from './test-view.ts';

const SETTINGS = ['distric.path', 'distric.java', 'distric.url', 'distric.keyFile', 'distric.yaml'];
const SKIPPED = '**/{node_modules,target,build,dist,.*}/**';
/** Beyond these limits, the server starts when the user opens a file with rules. */
const SEARCHED_FILES_MAX = 200;
const SEARCHED_BYTES_MAX = 1 << 20;

let active: Server | undefined;

export async function activate(context: ExtensionContext): Promise<void> {
  const server: Server = new Server((uri, name) => tests.runNamed(uri, name));
  const tests = new TestView(server);
  const notice = (document: TextDocument) => isRuleFile(document, server.needed) && server.need(document);
  const search = async () => {
    workspace.textDocuments.forEach(notice);
    if (!server.needed && (await hasRules())) server.need();
  };
  const reconsider = () => (server.needed ? server.restart() : search());
  active = server;
  context.subscriptions.push(
    server,
    tests,
    new GraphView(server, context.extensionUri),
    new OutcomeView(server),
    commands.registerCommand('distric.restart', () => server.restart()),
    workspace.onDidOpenTextDocument(notice),
    workspace.onDidSaveTextDocument(notice),
    workspace.onDidGrantWorkspaceTrust(reconsider),
    workspace.onDidChangeWorkspaceFolders(reconsider),
    workspace.onDidChangeConfiguration((event) => SETTINGS.some((it) => event.affectsConfiguration(it)) && reconsider()),
  );
  await search();
}

export async function deactivate(): Promise<void> {
  await active?.stop();
}

async function hasRules(): Promise<boolean> {
  if ((await workspace.findFiles('**/*.distric', SKIPPED, 1)).length > 0) return true;
  if (!workspace.getConfiguration('distric').get('yaml', true)) return false;
  for (const file of await workspace.findFiles('**/*.{yaml,yml}', SKIPPED, SEARCHED_FILES_MAX)) {
    if (looksLikeRules(await textOf(file).catch(() => ''))) return true;
  }
  return false;
}

async function textOf(file: Uri): Promise<string> {
  const { size } = await workspace.fs.stat(file);
  return size > SEARCHED_BYTES_MAX ? '' : new TextDecoder().decode(await workspace.fs.readFile(file));
}
