// Shows the graph of the workflow at the cursor beside its source.
import { randomUUID } from 'node:crypto';
import * as vscode from 'vscode';
import { SHOW_OUTCOMES } from './outcome-view.ts';
import type { Picture, WebviewMessage, WorkflowGraph } from './protocol.ts';
import { messageOf, rangeOf, type Server } from './server.ts';

const SHOW = 'distric.showGraph';
const NO_WORKFLOW = 'Open a file with a workflow to see its graph.';

export class GraphView implements vscode.Disposable {
  private readonly subscriptions: vscode.Disposable;
  private panel: vscode.WebviewPanel | undefined;
  private editor: vscode.TextEditor | undefined;
  /** The last graph that could be drawn. It stays while the source has an error. */
  private graph: WorkflowGraph | undefined;
  private notice: string | undefined;
  private clicked: string | undefined;
  private loading = false;
  private outdated = false;

  constructor(
    private readonly server: Server,
    private readonly home: vscode.Uri,
  ) {
    this.subscriptions = vscode.Disposable.from(
      vscode.commands.registerCommand(SHOW, (uri?: unknown, at?: unknown) => this.open(uri, at)),
      vscode.languages.registerCodeLensProvider(['distric', { pattern: '**/*.{yaml,yml,json}' }], {
        onDidChangeCodeLenses: server.onDidChange,
        provideCodeLenses: (document) => this.lenses(document),
      }),
      vscode.window.onDidChangeActiveTextEditor((editor) => this.follow(editor)),
      vscode.window.onDidChangeTextEditorSelection(({ textEditor }) => this.follow(textEditor)),
      server.onDidChange(() => this.refresh()),
    );
  }

  dispose(): void {
    this.subscriptions.dispose();
    this.panel?.dispose();
  }

  private async lenses(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    if (!this.server.knows(document)) return [];
    const workflows = await this.server.ask('distric/workflows', { uri: document.uri.toString() }).catch(() => []);
    return workflows.flatMap(({ range }) => {
      const at = rangeOf({ start: range.start, end: range.start });
      return [
        new vscode.CodeLens(at, { title: 'Show graph', command: SHOW, arguments: [document.uri, at] }),
        new vscode.CodeLens(at, { title: 'Show outcomes', command: SHOW_OUTCOMES, arguments: [document.uri, at] }),
      ];
    });
  }

  private async open(uri: unknown, at: unknown): Promise<void> {
    const selection = at instanceof vscode.Range ? at : undefined;
    const editor = uri instanceof vscode.Uri ? await reveal(uri, { selection }) : vscode.window.activeTextEditor;
    this.editor = editor ?? this.editor;
    this.panel?.reveal(undefined, true);
    this.panel ??= this.createPanel();
    await this.refresh();
  }

  private createPanel(): vscode.WebviewPanel {
    const files = vscode.Uri.joinPath(this.home, 'dist');
    const panel = vscode.window.createWebviewPanel(
      'distric.graph',
      'Graph',
      { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true },
      { enableScripts: true, enableForms: false, localResourceRoots: [files] },
    );
    panel.webview.html = page(panel.webview, files);
    panel.webview.onDidReceiveMessage((it: WebviewMessage) =>
      it.kind === 'ready' ? this.draw() : this.select(it.step, it.byKeyboard),
    );
    panel.onDidDispose(() => (this.panel = this.graph = undefined));
    return panel;
  }

  private follow(editor: vscode.TextEditor | undefined): void {
    if (!editor || !this.server.knows(editor.document)) return;
    this.editor = editor;
    if (this.cursorInGraph()) this.draw();
    else void this.refresh();
  }

  private cursorInGraph(): vscode.Position | undefined {
    const { editor, graph } = this;
    if (!editor || graph?.workflow.uri !== editor.document.uri.toString()) return undefined;
    return rangeOf(graph.workflow.range).contains(editor.selection.active) ? editor.selection.active : undefined;
  }

  /** Sends one request at a time, however fast the user types. */
  private async refresh(): Promise<void> {
    this.outdated = true;
    if (this.loading) return;
    this.loading = true;
    while (this.outdated && this.panel) {
      this.outdated = false;
      this.notice = await this.load().catch(messageOf);
      this.draw();
    }
    this.loading = false;
  }

  /** Updates the graph, and returns the notice above it. */
  private async load(): Promise<string | undefined> {
    if (!this.editor) return NO_WORKFLOW;
    const uri = this.editor.document.uri.toString();
    const { line, character } = this.editor.selection.active;
    const found = await this.server.ask('distric/graph', { textDocument: { uri }, position: { line, character } });
    const shown = this.graph?.workflow;
    if (!found.workflow.name && !(found.problem && (!shown || shown.uri === uri))) {
      // The graph stays beside a file without workflows, such as one with tests.
      if (shown?.uri === uri) this.graph = undefined;
      return this.graph ? this.notice : NO_WORKFLOW;
    }
    const same = shown?.uri === uri && [shown.name, ''].includes(found.workflow.name);
    if (!found.problem || !same) this.graph = { ...found, workflow: { ...found.workflow, uri } };
    return found.problem;
  }

  private draw(): void {
    if (!this.panel) return;
    const steps = this.graph?.steps ?? [];
    const cursor = this.cursorInGraph();
    const around = steps.filter((step) => cursor && rangeOf(step.range).contains(cursor));
    const innermost = around.sort((a, b) => rangeOf(b.range).start.compareTo(rangeOf(a.range).start))[0];
    // Several steps can begin at the same place.
    const clicked = around.find((step) => step.id === this.clicked && cursor?.isEqual(rangeOf(step.range).start));
    const selected = (clicked ?? innermost)?.id;
    this.panel.title = this.graph?.workflow.name ? `Graph of ${this.graph.workflow.name}` : 'Graph';
    void this.panel.webview.postMessage({ steps, chart: this.graph?.chart, selected, notice: this.notice } satisfies Picture);
  }

  private async select(id: string, preserveFocus: boolean): Promise<void> {
    const start = this.graph?.steps.find((step) => step.id === id)?.range.start;
    if (!this.graph || !start) return;
    this.clicked = id;
    const selection = rangeOf({ start, end: start });
    this.follow(await reveal(vscode.Uri.parse(this.graph.workflow.uri), { selection, preserveFocus }));
  }
}

function reveal(uri: vscode.Uri, options: vscode.TextDocumentShowOptions): Thenable<vscode.TextEditor> {
  const visible = vscode.window.visibleTextEditors.find((it) => it.document.uri.toString() === uri.toString());
  return vscode.window.showTextDocument(uri, { ...options, viewColumn: visible?.viewColumn ?? vscode.ViewColumn.One });
}

/** The page contains no text of the user. That arrives in messages, and is drawn as text. */
function page(webview: vscode.Webview, files: vscode.Uri): string {
  const nonce = randomUUID();
  const url = (name: string) => webview.asWebviewUri(vscode.Uri.joinPath(files, name)).toString();
  const policy = `default-src 'none'; base-uri 'none'; style-src ${webview.cspSource}; script-src 'nonce-${nonce}'`;
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="${policy}">
    <link rel="stylesheet" href="${url('graph.css')}">
    <script type="module" nonce="${nonce}" src="${url('graph.js')}"></script>
  </head>
  <body></body>
</html>`;
}
