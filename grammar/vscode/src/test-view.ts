// Shows the tests of the workspace in the test view, and runs them.
import * as vscode from 'vscode';
import type { Declaration, TestResult } from './protocol.ts';
import { messageOf, rangeOf, type Server } from './server.ts';

const itemsOf = (collection: vscode.TestItemCollection) => [...collection].map(([, item]) => item);

/** Has an item for each file, whose id is its URI. The id of each test in it is its name. */
export class TestView implements vscode.Disposable {
  private readonly subscription: vscode.Disposable;
  /** Is created with the first test, so that other projects get no test view. */
  private controller: vscode.TestController | undefined;
  private profile: vscode.TestRunProfile | undefined;

  constructor(private readonly server: Server) {
    this.subscription = server.onDidChange(() => this.refresh());
  }

  /** Returns false if the view does not know the test. */
  async runNamed(uri: string, name: string): Promise<boolean> {
    await this.refresh();
    const test = this.controller?.items.get(vscode.Uri.parse(uri).toString())?.children.get(name);
    if (test) await this.run(new vscode.TestRunRequest([test], [], this.profile));
    return test !== undefined;
  }

  dispose(): void {
    this.subscription.dispose();
    this.controller?.dispose();
  }

  private files(): vscode.TestItem[] {
    return this.controller ? itemsOf(this.controller.items) : [];
  }

  private open(): vscode.TestController {
    if (!this.controller) {
      this.controller = vscode.tests.createTestController('distric', 'DistriC');
      this.controller.refreshHandler = () => this.refresh();
      this.profile = this.controller.createRunProfile('Run', vscode.TestRunProfileKind.Run, (it) => this.run(it), true);
      this.controller.createRunProfile('Explore', vscode.TestRunProfileKind.Run, (it) => this.run(it, true), false);
    }
    return this.controller;
  }

  private async refresh(): Promise<void> {
    // Without a server there are no tests. The user has already seen why it did not start.
    const tests = await this.server.ask('distric/tests').catch(() => []);
    const byFile = new Map<string, Map<string, Declaration>>();
    for (const test of tests) {
      // Java and VS Code escape different characters.
      const uri = vscode.Uri.parse(test.uri).toString();
      byFile.set(uri, (byFile.get(uri) ?? new Map<string, Declaration>()).set(test.name, test));
    }
    const files = [...byFile].map(([uri, named]) => this.fileItem(uri, [...named.values()]));
    this.controller?.items.replace(files);
  }

  private fileItem(id: string, tests: readonly Declaration[]): vscode.TestItem {
    const controller = this.open();
    const uri = vscode.Uri.parse(id);
    const file = controller.items.get(id) ?? controller.createTestItem(id, vscode.workspace.asRelativePath(uri), uri);
    file.children.replace(
      tests.map(({ name, range }) => {
        const item = file.children.get(name) ?? controller.createTestItem(name, name, uri);
        item.range = rangeOf(range);
        return item;
      }),
    );
    return file;
  }

  private async run(request: vscode.TestRunRequest, explores = false): Promise<void> {
    const method = explores ? 'distric/exploreTests' : 'distric/runTests';
    await this.refresh();
    const run = this.open().createTestRun(request);
    const included = new Set(request.include ?? this.files());
    const excluded = new Set(request.exclude);
    const batches = this.files()
      .filter((file) => !excluded.has(file))
      .map((file) => ({
        file,
        tests: itemsOf(file.children).filter((it) => (included.has(file) || included.has(it)) && !excluded.has(it)),
      }))
      .filter(({ tests }) => tests.length > 0);
    batches.flatMap(({ tests }) => tests).forEach((test) => run.enqueued(test));
    for (const { file, tests } of batches) {
      if (run.token.isCancellationRequested) break;
      tests.forEach((test) => run.started(test));
      try {
        const results = await this.server.ask(method, { uri: file.id, names: tests.map((it) => it.id) });
        tests.forEach((test, index) => results[index] && show(run, test, results[index]));
      } catch (error) {
        tests.forEach((test) => run.errored(test, new vscode.TestMessage(messageOf(error))));
      }
    }
    run.end();
  }
}

function show(run: vscode.TestRun, test: vscode.TestItem, { name, status, millis, failures, warnings }: TestResult): void {
  const messages = failures.map(({ uri, range, message }) => {
    const shown = new vscode.TestMessage(message);
    shown.location = new vscode.Location(vscode.Uri.parse(uri), rangeOf(range));
    return shown;
  });
  const lines = [`${status}: ${name}`, ...warnings.map((it) => `warning: ${it}`), ...failures.map((it) => it.message)];
  // The output is a terminal, which would obey control characters.
  const text = lines.join('\n').replace(/\p{Cc}/gu, (control) => (control === '\n' ? '\r\n  ' : ' '));
  run.appendOutput(`${text}\r\n`, undefined, test);
  if (status === 'passed') run.passed(test, millis);
  else run[status](test, messages, millis);
}
