// Joins the steps of a graph with the flow chart of their workflow, which adds the constructs that have no name.
import type { Schema } from '../shell/request.ts';
import type { Step } from './steps.ts';

export type Chart = readonly Schema<'ChartNode'>[];

/** A construct such as `if`, with its whole text. */
export interface Sign {
  readonly kind: Schema<'ChartNode'>['kind'];
  readonly lines: readonly string[];
}

/** A step or a sign, with its place in the order. */
export interface Figure {
  readonly id: string;
  readonly after: readonly string[];
  readonly of: Step | Sign;
  /** Whether only a failure or a time-out leads here. */
  readonly exceptional: boolean;
  readonly size?: { readonly width: number; readonly height: number };
  readonly body?: readonly Figure[];
}

// The sizes are in pixels, and fit the font of .graph-sign.
const COLUMN_WIDTH = 7.3;
const LINE_HEIGHT = 16;
const PADDING_ACROSS = 24;
/** At most 40 characters: up to the end, else before `and` or `or`, else before a blank, else of one word. */
const LINE = /\S.{0,39}$|\S.{0,39}(?= (?:and|or) )|\S.{0,39}(?=\s)|\S{40}/gu;

/** Characters beyond the alphabets, such as Chinese ones, can take two columns. */
function columnsOf(line: string): number {
  return line.replaceAll(/[\u{1100}-\u{10ffff}]/gu, '..').length;
}

function signOf({ kind, label }: Schema<'ChartNode'>): Pick<Figure, 'of' | 'size' | 'exceptional'> {
  const lines = label.match(LINE) ?? [''];
  const width = Math.ceil(Math.max(...lines.map(columnsOf)) * COLUMN_WIDTH) + PADDING_ACROSS;
  const height = lines.length * LINE_HEIGHT + (kind === 'if' ? 14 : 4);
  return { of: { kind, lines }, size: { width, height }, exceptional: kind === 'timeout' };
}

/** Returns the figures of one level of a graph. Steps that the chart lacks, such as undo tasks, keep their own order. */
export function figuresOf(steps: readonly Step[], chart: Chart): Figure[] {
  const unplaced = new Map<string, Figure>();
  for (const step of steps) {
    const { id, after, part, body } = step;
    const inner = body?.length ? figuresOf(body, chart) : undefined;
    unplaced.set(id, { id, after, of: step, exceptional: part !== 'main', body: inner });
  }
  const first = chart.find((node) => node.kind === 'step' && unplaced.has(node.label));
  const showsFailure = steps.some((step) => step.part === 'on_failure');
  const figures: Figure[] = [];
  // For each position, the figures at which its edges begin. Edges pass through a step that is not shown.
  const ends = new Map<number, readonly string[]>();
  for (const [position, node] of chart.entries()) {
    if (!first || node.parent !== first.parent) continue;
    if (node.kind === 'on_failure' && !showsFailure) break;
    const after = [...new Set(node.after.flatMap((before) => ends.get(before) ?? []))];
    const figure = node.kind === 'step' ? unplaced.get(node.label) : { id: `#${position}`, ...signOf(node) };
    ends.set(position, figure ? [figure.id] : after);
    if (!figure) continue;
    figures.push({ ...figure, after });
    unplaced.delete(figure.id);
  }
  return [...figures, ...unplaced.values()];
}

/** Gives the status `timed out` to each wait whose `on timeout` has taken over, because that is no failure. */
export function withHandledTimeouts(steps: readonly Step[], chart: Chart = []): Step[] {
  const handlers = chart.filter((node) => node.kind === 'timeout');
  const waits = new Set(handlers.flatMap((node) => node.after.map((position) => chart[position]?.label)));
  const isHandled = ({ id, status, task }: Step) => waits.has(id) && status === 'failed' && task?.error?.code === 'timeout';
  return steps.map((step) => (isHandled(step) ? { ...step, status: 'timed out' } : step));
}
