// Shows the ways in which a workflow can end, as a document that cannot be edited.
import { randomUUID } from 'node:crypto';
import * as vscode from 'vscode';
import type { WorkflowOutcomes } from './protocol.ts';
import { messageOf, type Server } from './server.ts';

export const SHOW_OUTCOMES = 'distric.showOutcomes';
const SHOW_TEST = 'distric.showOutcomeTest';
const SCHEME = 'distric-outcomes';

export class OutcomeView implements vscode.Disposable {
  /** The tables by the addresses of their documents. */
  private readonly tables = new Map<string, WorkflowOutcomes>();
  private readonly changes = new vscode.EventEmitter<vscode.Uri>();
  private readonly subscriptions: vscode.Disposable;

  constructor(private readonly server: Server) {
    this.subscriptions = vscode.Disposable.from(
      this.changes,
      vscode.commands.registerCommand(SHOW_OUTCOMES, (uri?: unknown, at?: unknown) => this.open(uri, at).catch(warn)),
      vscode.commands.registerCommand(SHOW_TEST, (test: unknown) => showTest(String(test))),
      vscode.workspace.registerTextDocumentContentProvider(SCHEME, {
        onDidChange: this.changes.event,
        provideTextDocumentContent: (uri) => this.tables.get(uri.toString())?.text ?? '',
      }),
      vscode.languages.registerCodeLensProvider({ scheme: SCHEME }, { provideCodeLenses: ({ uri }) => this.lenses(uri) }),
    );
  }

  dispose(): void {
    this.subscriptions.dispose();
  }

  private lenses(uri: vscode.Uri): vscode.CodeLens[] {
    return (this.tables.get(uri.toString())?.rows ?? []).map(({ line, test }) => {
      const command = { title: 'Open as a test', command: SHOW_TEST, arguments: [test] };
      return new vscode.CodeLens(new vscode.Range(line, 0, line, 0), command);
    });
  }

  private async open(uri: unknown, at: unknown): Promise<void> {
    const editor = vscode.window.activeTextEditor;
    const source = uri instanceof vscode.Uri ? uri : editor?.document.uri;
    if (!source) throw new Error('Open a file with a workflow to see its outcomes.');
    const position = at instanceof vscode.Range ? at.start : (editor?.selection.active ?? new vscode.Position(0, 0));
    const table = await this.search(source, position);
    if (!table) return;
    if (table.problem) throw new Error(table.problem);
    const address = vscode.Uri.from({ scheme: SCHEME, path: `/Outcomes of ${table.workflow}`, query: source.toString() });
    this.tables.set(address.toString(), table);
    this.changes.fire(address);
    await vscode.window.showTextDocument(address, { viewColumn: vscode.ViewColumn.Beside, preview: true });
  }

  /** Returns nothing if the user cancels. */
  private async search(source: vscode.Uri, { line, character }: vscode.Position): Promise<WorkflowOutcomes | undefined> {
    const options = { location: vscode.ProgressLocation.Notification, title: 'Finding the outcomes', cancellable: true };
    const params = { textDocument: { uri: source.toString() }, position: { line, character }, workDoneToken: randomUUID() };
    return vscode.window.withProgress(options, async (progress, cancellation) => {
      try {
        return await this.server.findOutcomes(params, (message) => progress.report({ message }), cancellation);
      } catch (error) {
        if (cancellation.isCancellationRequested) return undefined;
        throw error;
      }
    });
  }
}

async function showTest(content: string): Promise<void> {
  await vscode.window.showTextDocument(await vscode.workspace.openTextDocument({ language: 'distric', content }));
}

function warn(error: unknown): void {
  // Notifications would show [text](target) as a link.
  void vscode.window.showWarningMessage(messageOf(error).replaceAll('](', '] ('));
}
