// Arranges nested instances as a tree, and sums up what has happened in each.
import { isOpen, isPart, ownerOf, type Nested } from '../instances/nested.ts';
import { runsNested, type FailedStep, type Period, type Run } from '../instances/steps.ts';
import type { Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { dataHidden } from '../shell/session.ts';

type Instance = Schema<'Instance'>;
type Task = Schema<'Task'>;

export const ORDERS = { failed: 'Failed first', slowest: 'Slowest first', number: 'In order' };
export type Order = keyof typeof ORDERS;

const VALUE_CHARS_MAX = 500;
const NUMBER = /\[(\d+)\]$/;

export function periodOf(from: string, to: string | null | undefined): Period {
  return { from: Date.parse(from), to: to ? Date.parse(to) : Date.now() };
}

/** Joins the periods that overlap, or are at most `gap` milliseconds apart. */
export function merged(periods: readonly Period[], gap = 0): Period[] {
  const joined: { from: number; to: number }[] = [];
  for (const { from, to } of periods.toSorted((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (last && from <= last.to + gap) last.to = Math.max(last.to, to);
    else joined.push({ from, to });
  }
  return joined;
}

export function lengthOf(...periods: readonly Period[]): number {
  return periods.reduce((sum, { from, to }) => sum + Math.max(0, to - from), 0);
}

/** The elements, rounds and child workflows below an instance. */
export class RunTree {
  readonly complete: boolean;
  private readonly byStep: Map<string, Instance[]>;
  private readonly runs = new Map<string, readonly Run[]>();

  constructor(nested: Nested | undefined) {
    this.complete = nested?.complete ?? true;
    const keyOf = (it: Instance) => `${it.parent_instance_id} ${it.parent_task?.replace(NUMBER, '')}`;
    this.byStep = Map.groupBy(nested?.instances.values() ?? [], keyOf);
  }

  /** Returns the runs of a step in their order. */
  below(instance: Instance, { task_definition_id: step, task_type: type }: Task): readonly Run[] {
    if (!runsNested(type)) return [];
    const parent = type === 'workflow' ? instance.workflow_instance_id : ownerOf(instance);
    const key = `${parent} ${isPart(instance) ? `${instance.parent_task}.` : ''}${step}`;
    const runs = this.runs.get(key) ?? this.sorted(this.byStep.get(key) ?? [], type);
    this.runs.set(key, runs);
    return runs;
  }

  /** Returns the attempts of a step, or of the steps in it. A step whose runs are not loaded counts as one attempt. */
  workOf(instance: Instance, task: Task): Period[] {
    const runs = this.below(instance, task);
    if (runs.length > 0 && this.complete) return merged(runs.flatMap((run) => run.work));
    if (task.task_type === 'wait') return [];
    const past = instance.past_attempts?.filter((it) => it.task_definition_id === task.task_definition_id) ?? [];
    // Between two attempts, and after a cancellation there, a task has the start of its past attempt.
    const between = task.status === 'pending' || past.some((it) => it.attempt === task.attempt);
    const attempts = between ? past : [...past, task];
    return attempts.flatMap((it) => (it.started_at ? [periodOf(it.started_at, it.completed_at)] : []));
  }

  private sorted(instances: readonly Instance[], type: string): Run[] {
    return instances
      .map((it) => ({ it, number: Number(NUMBER.exec(it.parent_task ?? '')?.[1] ?? 0) }))
      .sort((a, b) => a.number - b.number || Date.parse(a.it.created_at) - Date.parse(b.it.created_at))
      .map(({ it, number }, index, all) => this.runOf(it, type, all[index + 1]?.number === number));
  }

  private runOf(instance: Instance, type: string, replaced: boolean): Run {
    const value = valueOf(instance.input);
    const element = type === 'foreach' ? value : '';
    const failures = replaced ? [] : instance.tasks.flatMap((task) => this.failuresOf(instance, task));
    const workers = instance.tasks.flatMap((task) =>
      task.attempt > 0 ? (task.assigned_worker ?? []) : this.below(instance, task).flatMap((run) => run.workers),
    );
    return {
      instance,
      name: type === 'workflow' ? instance.workflow_id : (instance.parent_task ?? ''),
      value,
      replaced,
      failed: !replaced && (failures.length > 0 || instance.status === 'failed'),
      failures: failures.map((it) => ({ ...it, element: it.element || element })),
      workers: [...new Set(workers)],
      period: periodOf(instance.created_at, instance.completed_at),
      work: merged(instance.tasks.flatMap((task) => this.workOf(instance, task))),
    };
  }

  private failuresOf(instance: Instance, task: Task): FailedStep[] {
    const inner = this.below(instance, task).flatMap((run) => run.failures);
    return inner.length === 0 && task.status === 'failed' ? [{ task, element: '' }] : inner;
  }
}

export function valueOf(input: unknown): string {
  const text = typeof input === 'string' ? input : stringify(input ?? null);
  if (dataHidden.value || text === '{}') return '';
  return text.length > VALUE_CHARS_MAX ? `${text.slice(0, VALUE_CHARS_MAX)}…` : text;
}

export function inOrder(runs: readonly Run[], order: Order): readonly Run[] {
  if (order === 'number') return runs;
  if (order === 'slowest') return runs.toSorted((a, b) => lengthOf(b.period) - lengthOf(a.period));
  const rank = ({ failed, instance }: Run) => [failed, isOpen(instance), instance.status !== 'completed', true].indexOf(true);
  return runs.toSorted((a, b) => rank(a) - rank(b));
}
