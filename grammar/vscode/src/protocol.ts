// The requests of ViewRequests.java, and the messages between the extension and its webview.
import type { Range, TextDocumentPositionParams } from 'vscode-languageclient';
import type { Chart } from '../../../console/src/graph/chart.ts';

/** The parameters and the result of each request. */
export interface Requests {
  'distric/tests': [[], Declaration[]];
  'distric/runTests': [[{ uri: string; names: string[] }], TestResult[]];
  'distric/exploreTests': Requests['distric/runTests'];
  'distric/workflows': [[{ uri: string }], Declaration[]];
  'distric/graph': [[TextDocumentPositionParams], WorkflowGraph];
}

export interface Declaration {
  readonly uri: string;
  readonly name: string;
  readonly range: Range;
}

export interface TestResult {
  readonly name: string;
  readonly status: 'passed' | 'failed' | 'errored';
  readonly millis: number;
  readonly failures: readonly { uri: string; range: Range; message: string }[];
  readonly warnings: readonly string[];
}

export interface WorkflowGraph {
  readonly workflow: Declaration;
  readonly steps: readonly GraphNode[];
  readonly chart?: Chart;
  readonly problem?: string;
}

/** The parameters of `distric/outcomes`, which reports its progress, and can be cancelled. */
export interface OutcomeRequest extends TextDocumentPositionParams {
  readonly workDoneToken: string;
}

export interface WorkflowOutcomes {
  readonly workflow: string;
  readonly text: string;
  /** Each row has its line in the text, from 0. */
  readonly rows: readonly { line: number; test: string }[];
  readonly problem?: string;
}

export interface GraphNode {
  readonly id: string;
  readonly type: string;
  readonly part: 'main' | 'undo' | 'on_failure';
  readonly after: string[];
  readonly conditions: string[];
  readonly undo?: string;
  /** The step that contains this one. */
  readonly parent?: string;
  readonly range: Range;
}

export interface Picture {
  readonly steps: readonly GraphNode[];
  readonly chart?: Chart;
  readonly selected?: string;
  readonly notice?: string;
}

export type WebviewMessage = { kind: 'ready' } | { kind: 'select'; step: string; byKeyboard: boolean };
