// The rows of a timeline: steps, and below the unfolded ones their runs with their steps.
import { stepsOf, type Instance } from '../instances/model.ts';
import type { Period, Run, Step } from '../instances/steps.ts';
import type { Schema } from '../shell/api.ts';
import { inOrder, periodOf, type Order, type RunTree } from './runs.ts';

export interface Row {
  /** The id of the task or instance. */
  readonly key: string;
  readonly depth: number;
  readonly of: Step | Run;
  readonly status: string;
  readonly unfolds: boolean;
  /** From the time at which it could start to its end; undefined before that. */
  readonly period: Period | undefined;
  readonly work: readonly Period[];
  readonly failed: readonly Period[];
}

export interface Unfolding {
  readonly tree: RunTree;
  readonly order: Order;
  readonly keys: ReadonlySet<string>;
  /** The graphs of the unfolded runs. */
  readonly graphs: ReadonlyMap<string, readonly Schema<'GraphStep'>[]>;
}

/** Returns a function that gives the time at which all steps before one have ended, or Infinity. */
function readyTimes(instance: Instance, steps: readonly Step[]): (step: Step) => number {
  const byId = new Map(steps.map((step) => [step.id, step]));
  const known = new Map<Step, number>();
  function endOf(step: Step | undefined): number {
    if (!step?.task) return step ? readyAt(step) : 0;
    return step.task.completed_at ? Date.parse(step.task.completed_at) : Infinity;
  }
  function readyAt(step: Step): number {
    const time = known.get(step) ?? Math.max(Date.parse(instance.created_at), ...step.after.map((id) => endOf(byId.get(id))));
    known.set(step, time);
    return time;
  }
  // An undo follows its task in the graph, but only a failure makes it ready.
  return (step) => (step.part === 'main' ? readyAt(step) : Infinity);
}

function periodsOf(attempts: readonly { started_at: string | null; completed_at: string | null }[]): Period[] {
  return attempts.flatMap(({ started_at: start, completed_at: end }) => {
    const from = start ?? end;
    return from ? [periodOf(from, end)] : [];
  });
}

const failedTasks = (run: Run) => run.failures.map((it) => it.task);

export function rowsOf(instance: Instance, steps: readonly Step[], unfolding: Unfolding, depth = 0): Row[] {
  const readyAt = readyTimes(instance, steps);
  return steps.flatMap((step) => {
    const { task, status, nested } = step;
    if (!task) return [];
    const key = task.task_instance_id;
    const work = unfolding.tree.workOf(instance, task);
    const from = Math.min(readyAt(step), work[0]?.from ?? Infinity, periodsOf([task])[0]?.from ?? Infinity);
    const to = task.completed_at ? Date.parse(task.completed_at) : Date.now();
    const period = from === Infinity || (status === 'skipped' && work.length === 0) ? undefined : { from, to };
    const own = status === 'failed' && nested.length === 0 ? [task] : [];
    const failed = periodsOf([...step.pastAttempts, ...own, ...nested.flatMap(failedTasks)]);
    const row: Row = { key, depth, of: step, status, unfolds: nested.length > 0, period, work, failed };
    const runs = unfolding.keys.has(key) ? inOrder(nested, unfolding.order) : [];
    return [row, ...runs.flatMap((run) => rowsOfRun(run, unfolding, depth + 1))];
  });
}

function rowsOfRun(run: Run, unfolding: Unfolding, depth: number): Row[] {
  const { instance, period, work } = run;
  const key = instance.workflow_instance_id;
  const failed = periodsOf(failedTasks(run));
  const row: Row = { key, depth, of: run, status: instance.status, unfolds: !run.replaced, period, work, failed };
  const graph = unfolding.keys.has(key) && unfolding.graphs.get(key);
  return graph ? [row, ...rowsOf(instance, stepsOf(instance, graph, unfolding.tree), unfolding, depth + 1)] : [row];
}
