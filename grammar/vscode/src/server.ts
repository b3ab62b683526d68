// Runs the language server, `distric lsp --stdio`.
import { spawn, type ChildProcess } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import * as vscode from 'vscode';
import * as lsp from 'vscode-languageclient/node';
import { nodeArguments, nodeVariables } from './node.ts';
import { findProgram, type Program } from './program.ts';
import type { OutcomeRequest, Requests, WorkflowOutcomes } from './protocol.ts';
import { looksLikeRules, mayContainRules } from './recognize.ts';

const LANGUAGE = ['file', 'untitled'].map((scheme) => ({ scheme, language: 'distric' }));
const RULE_FOLDERS = { scheme: 'file', pattern: '**/{rules,workflows}/**/*.{yaml,yml,json}' };
/** Views wait for this pause in the typing. */
const PAUSE_MILLIS = 250;
const ERROR_CHARACTERS_MAX = 600;

const settings = () => vscode.workspace.getConfiguration('distric');

/** A server that has started gets more files than those that start one. */
export function isRuleFile(document: vscode.TextDocument, started: boolean): boolean {
  if (vscode.languages.match(LANGUAGE, document)) return true;
  const structured = document.uri.scheme === 'file' && /\.(ya?ml|json)$/.test(document.fileName);
  return structured && settings().get('yaml', true) && (started ? mayContainRules : looksLikeRules)(document.getText());
}

export function rangeOf({ start, end }: lsp.Range): vscode.Range {
  return new vscode.Range(start.line, start.character, end.line, end.character);
}

export function messageOf(error: unknown): string {
  if (error instanceof lsp.ResponseError && error.code === lsp.ErrorCodes.MethodNotFound) {
    return 'The command distric is older than the extension. Update it.';
  }
  return error instanceof Error ? error.message : String(error);
}

/** Leaves a failed first start to its caller. The library would try five times, and hide the cause. */
class Client extends lsp.LanguageClient {
  hasStarted = false;

  override error(message: string, data?: unknown, notify: boolean | 'force' = true): void {
    if (this.hasStarted) super.error(message, data, notify);
    else this.debug(message, data, false);
  }

  override createDefaultErrorHandler(restartsMax?: number): lsp.ErrorHandler {
    const usual = super.createDefaultErrorHandler(restartsMax);
    return {
      error: (...details) => usual.error(...details),
      closed: () => (this.hasStarted ? usual.closed() : { action: lsp.CloseAction.DoNotRestart }),
    };
  }
}

export class Server implements vscode.Disposable {
  private readonly output = vscode.window.createOutputChannel('DistriC', { log: true });
  private readonly files = [
    vscode.workspace.createFileSystemWatcher('**/*.{distric,yaml,yml,json,ubj,txt,csv,xlsx,dmn}', true, false, true),
    // A folder that is moved or deleted causes no events for its files.
    vscode.workspace.createFileSystemWatcher('**', false, true, false),
  ];
  private readonly changes = new vscode.EventEmitter<void>();
  private readonly typing = [
    vscode.workspace.onDidChangeTextDocument(({ document }) => this.knows(document) && this.changed()),
    vscode.workspace.onDidCloseTextDocument((document) => this.knows(document) && this.changed()),
  ];
  private client: Client | undefined;
  private child: ChildProcess | undefined;
  private lastWords = Promise.resolve('');
  private selector: vscode.DocumentFilter[] = [];
  private starting = Promise.resolve();
  private pause: NodeJS.Timeout | undefined;

  /** Fires when the answers of the server may have changed. */
  readonly onDidChange = this.changes.event;
  needed = false;

  /** `runTest` handles the link above a test. If it returns false, the server shows the result. */
  constructor(private readonly runTest: (uri: string, name: string) => Promise<boolean>) {}

  /** Starts the server on the first call, and tells it about a file with rules. */
  need(document?: vscode.TextDocument): void {
    if (!this.needed) void this.restart();
    if (document) this.include(document);
    this.changed();
  }

  knows(document: vscode.TextDocument): boolean {
    return vscode.languages.match(this.selector, document) > 0;
  }

  async ask<M extends keyof Requests>(method: M, ...params: Requests[M][0]): Promise<Requests[M][1]> {
    const client = await this.running();
    return params[0] ? client.sendRequest(method, params[0]) : client.sendRequest(method);
  }

  async findOutcomes(
    params: OutcomeRequest,
    report: (message: string) => void,
    cancellation: vscode.CancellationToken,
  ): Promise<WorkflowOutcomes> {
    const client = await this.running();
    const listener = client.onProgress(lsp.WorkDoneProgress.type, params.workDoneToken, (it) => report(it.message ?? ''));
    try {
      return await client.sendRequest<WorkflowOutcomes>('distric/outcomes', params, cancellation);
    } finally {
      listener.dispose();
    }
  }

  private async running(): Promise<Client> {
    await this.starting;
    if (!this.client?.isRunning()) {
      throw new Error('The language server is not running. Run "DistriC: Restart Language Server".');
    }
    return this.client;
  }

  restart(): Promise<void> {
    this.needed = true;
    // A start that hangs must not block the next one.
    const stopped = this.stop();
    // Trusting a workspace also changes the settings. The pause makes one start of both.
    const ready = Promise.all([stopped, delay(PAUSE_MILLIS)]);
    const progress = { location: vscode.ProgressLocation.Window, title: 'Starting DistriC' };
    const starting: Promise<void> = ready
      .then(async () => {
        if (this.starting === starting) await vscode.window.withProgress(progress, () => this.start());
      })
      .catch((error) => void this.report(error));
    this.starting = starting;
    return starting;
  }

  async stop(): Promise<void> {
    const { client, child } = this;
    this.client = this.child = undefined;
    if (client?.isRunning()) await client.stop().catch((error) => this.output.warn(messageOf(error)));
    child?.kill();
  }

  dispose(): void {
    clearTimeout(this.pause);
    vscode.Disposable.from(this.output, ...this.files, this.changes, ...this.typing).dispose();
  }

  private async start(): Promise<void> {
    if (!vscode.workspace.isTrusted) return void askForTrust();
    const folders = (vscode.workspace.workspaceFolders ?? []).map((folder) => folder.uri.fsPath);
    const program = findProgram({
      path: settings().get('path', 'distric'),
      java: settings().get('java', 'java'),
      folders,
      systemPath: process.env.PATH ?? '',
    });
    // Because of their scope in package.json, no workspace can change these two settings.
    const url = settings().get('url', '');
    const env = { ...process.env, ...nodeVariables(url, settings().get('keyFile', '')) };
    const args = [...program.args, ...nodeArguments(url)];
    const client = this.createClient(() => this.launch({ ...program, args }, folders[0], env));
    this.client = client;
    try {
      await client.start();
      client.hasStarted = true;
    } catch (cause) {
      if (this.client !== client) return;
      this.child?.kill();
      const reason = (await this.lastWords) || messageOf(cause);
      throw new Error(`${program.command} ended: ${reason}`, { cause });
    }
    this.includeOpenFiles();
  }

  private createClient(launch: () => ChildProcess): Client {
    const documentSelector = settings().get('yaml', true) ? [...LANGUAGE, RULE_FOLDERS] : LANGUAGE;
    const client = new Client('distric', 'DistriC', () => Promise.resolve(launch()), {
      documentSelector,
      outputChannel: this.output,
      initializationFailedHandler: () => false,
      synchronize: { fileEvents: this.files },
      middleware: {
        executeCommand: async (command, args, next): Promise<unknown> =>
          (command === 'distric.runTest' && (await this.runTest(String(args[0]), String(args[1])))) || next(command, args),
        provideRenameEdits: async (document, position, name, token, next) => {
          const edit = await next(document, position, name, token);
          // The server has computed the positions in such a file from the disk.
          const unsaved = vscode.workspace.textDocuments.find((it) => it.isDirty && edit?.has(it.uri) && !this.knows(it));
          if (!unsaved) return edit;
          throw new Error(`'${vscode.workspace.asRelativePath(unsaved.uri)}' has unsaved changes. Save it, and rename again.`);
        },
        sendNotification: async (type, next, params) => {
          await next(type, params);
          const method = typeof type === 'string' ? type : type.method;
          if (method === lsp.DidChangeWatchedFilesNotification.method) this.changed();
        },
      },
    });
    client.onDidChangeState(({ newState }) => {
      if (newState !== lsp.State.Running) return;
      this.selector = [...documentSelector];
      this.changed();
      // After a crash, the library starts the server again, and forgets the files that were included.
      if (client.hasStarted) void client.start().then(() => this.includeOpenFiles());
    });
    return client;
  }

  private launch({ command, args }: Program, cwd: string | undefined, env: NodeJS.ProcessEnv): ChildProcess {
    this.output.info(`Starting ${command} ${args.join(' ')}`);
    // Windows runs these scripts only in a shell.
    const shell = process.platform === 'win32' && /\.(cmd|bat)$/i.test(command);
    const child = spawn(shell ? `"${command}"` : command, args, { cwd, env, shell, windowsHide: true });
    let errors = '';
    child.stderr.on('data', (text) => (errors = (errors + String(text)).slice(-ERROR_CHARACTERS_MAX)));
    this.lastWords = new Promise((resolve) => {
      child.on('error', (error) => resolve(error.message));
      child.on('close', () => resolve(errors.trim()));
    });
    this.child = child;
    return child;
  }

  private includeOpenFiles(): void {
    vscode.workspace.textDocuments.filter((it) => isRuleFile(it, true)).forEach((document) => this.include(document));
  }

  /** Adds a single file. A pattern for all YAML and JSON files would replace their folding and formatting. */
  private include(document: vscode.TextDocument): void {
    const { client } = this;
    if (!client?.hasStarted || !client.isRunning() || this.knows(document)) return;
    const filter = { scheme: 'file', pattern: document.fileName };
    const registerOptions: lsp.TextDocumentChangeRegistrationOptions & lsp.RenameOptions = {
      documentSelector: [filter],
      syncKind: lsp.TextDocumentSyncKind.Incremental,
      prepareProvider: true,
    };
    this.selector.push(filter);
    for (const feature of [
      client.getFeature(lsp.DidOpenTextDocumentNotification.method),
      client.getFeature(lsp.DidChangeTextDocumentNotification.method),
      client.getFeature(lsp.DidCloseTextDocumentNotification.method),
      client.getFeature(lsp.CodeActionRequest.method),
      client.getFeature(lsp.CodeLensRequest.method),
      client.getFeature(lsp.DocumentSymbolRequest.method),
      client.getFeature(lsp.DefinitionRequest.method),
      client.getFeature(lsp.ReferencesRequest.method),
      client.getFeature(lsp.DocumentHighlightRequest.method),
      client.getFeature(lsp.RenameRequest.method),
    ]) {
      feature.register({ id: document.fileName, registerOptions });
    }
  }

  private changed(): void {
    clearTimeout(this.pause);
    this.pause = setTimeout(() => this.changes.fire(), PAUSE_MILLIS);
  }

  private async report(error: unknown): Promise<void> {
    const message = `The language server of DistriC did not start. ${messageOf(error)}`;
    this.output.error(message);
    // Notifications would show [text](target) as a link.
    const answer = await vscode.window.showErrorMessage(message.replaceAll('](', '] ('), 'Open Settings', 'Show Log');
    if (answer === 'Show Log') this.output.show();
    if (answer === 'Open Settings') await vscode.commands.executeCommand('workbench.action.openSettings', 'distric.');
  }
}

async function askForTrust(): Promise<void> {
  const message = 'DistriC checks rules and runs tests only in a trusted workspace.';
  if (await vscode.window.showInformationMessage(message, 'Manage Trust')) {
    await vscode.commands.executeCommand('workbench.trust.manage');
  }
}
