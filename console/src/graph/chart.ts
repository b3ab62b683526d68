// Joins the flow chart of a workflow with the states of its steps.
import type { Step } from '../instances/steps.ts';
import type { Schema } from '../shell/request.ts';
import type { Shape } from './layout.ts';
import { letterSign, letterStep, type Lettering } from './lettering.ts';
import { hasTimedOut, Path, type Station } from './path.ts';

export type Chart = readonly Schema<'ChartNode'>[];

/** A step, or a sign such as `if`. */
export interface Figure extends Shape, Lettering {
  /** Missing for a sign, and for a step that the instance lacks, such as an undo that has not started. */
  readonly step: Step | undefined;
  /** Whether it is on the path of the instance. */
  readonly taken: boolean;
  readonly body: readonly Figure[];
}

type Frames = ReadonlyMap<string | undefined, readonly Omit<Station, 'step'>[]>;

/** Returns the figures of the frame that has these steps: the whole workflow, or the body of a loop or wait. */
export function figuresOf(steps: readonly Step[], chart: Chart = []): Figure[] {
  const ids = new Set(steps.map((step) => step.id));
  const first = chart.find((node) => node.kind === 'step' && ids.has(node.label));
  const nodes = (first ? chart : plainChart(steps)).map((node, position) => ({ ...node, position }));
  const frames = Map.groupBy(nodes, (node) => node.parent);
  return figuresIn(first?.parent, steps, frames);
}

/** A node sends no chart if it lacks the version of the workflow. */
function plainChart(steps: readonly Step[]): Chart {
  const positions = new Map(steps.map((step, position) => [step.id, position]));
  return steps.map(({ id, type, after }) => ({
    kind: 'step',
    label: id,
    detail: type,
    after: after.flatMap((it) => positions.get(it) ?? []),
  }));
}

function figuresIn(parent: string | undefined, steps: readonly Step[], frames: Frames): Figure[] {
  const byId = new Map(steps.map((step) => [step.id, step]));
  const stations = (frames.get(parent) ?? []).map((it) => ({ ...it, step: it.kind === 'step' ? byId.get(it.label) : undefined }));
  const path = new Path(stations);
  return stations.map(({ position: id, kind, label, after, detail, optional, step: own }) => {
    const figure = { id, kind, after, taken: path.includes(id) };
    if (kind !== 'step') return { ...figure, ...letterSign(kind, label), step: undefined, body: [] };
    const frame = frames.has(label) ? label : `${label}[while]`;
    const owner = byId.get(frame);
    // A wait and its block are one figure.
    const step = owner?.status === 'failed' ? owner : own;
    const text = `${detail ?? ''}${optional && own?.type !== 'wait' ? ', may fail' : ''}\n${step ? `${stateOf(step)}\n${errorOf(step)}` : ''}`;
    const body = frames.has(frame) ? figuresIn(frame, owner?.body ?? [], frames) : [];
    return { ...figure, ...letterStep(label, text), step, body };
  });
}

function stateOf({ type, status, task, progress, body }: Step): string {
  const shown = type !== 'while' && body?.[0]?.block?.parent_task;
  return [
    status === 'failed' && task?.error && `failed: ${task.error.code}`,
    task && task.attempt > 1 && `${task.attempt} attempts`,
    progress,
    shown && `showing ${shown}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Longer messages are whole only in the details of their step. */
const ERROR_CHARACTERS_MAX = 130;

/** Returns the error message of a failed task without its leading URL. Frames and waits show their cause in other figures. */
function errorOf({ type, status, task, body }: Step): string {
  if (status !== 'failed' || type === 'wait' || body?.length) return '';
  const message = task?.error?.message.replace(/^https?:\/\/\S+ /, '').replaceAll(/\s+/g, ' ') ?? '';
  return message === '[hidden]' ? '' : shortError(message);
}

/** Cuts a long message after its first clause, or else at the limit. */
export function shortError(message: string): string {
  if (message.length <= ERROR_CHARACTERS_MAX) return message;
  return `${message.slice(0, ERROR_CHARACTERS_MAX - 2).replace(/[.,:;] .*/, '')} …`;
}

/** Gives the status `timed out` to each wait after whose time-out the workflow goes on, because that is no failure. */
export function withHandledTimeouts(steps: readonly Step[], chart: Chart = []): Step[] {
  const handlers = chart.filter((node) => node.kind === 'timeout');
  const waits = new Set(handlers.flatMap((node) => node.after.map((position) => chart[position]?.label)));
  return steps.map((step) => (waits.has(step.id) && hasTimedOut(step) ? { ...step, status: 'timed out' } : step));
}
