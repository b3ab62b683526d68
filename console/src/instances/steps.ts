// The steps of a graph. The extension for VS Code draws them too, so this file and the folder graph make no requests.
import type { Schema } from '../shell/request.ts';

export interface Step {
  readonly id: string;
  readonly type: string;
  /** The status of its task, `waiting` or `timed out`. Empty for a switch, which has no task. */
  readonly status: string;
  /** Whether its task waits for something else than another step. */
  readonly waits?: boolean;
  /** Whether its instance has not started. Then the first steps of all branches wait. */
  readonly beforeStart?: boolean;
  readonly part: Schema<'GraphStep'>['part'];
  readonly after: readonly string[];
  /** When the step runs. Each text continues the words "it runs". */
  readonly conditions: readonly string[];
  readonly task: Schema<'Task'> | undefined;
  readonly pastAttempts: readonly Schema<'PastAttempt'>[];
  /** The elements, rounds or child workflows of the step. */
  readonly nested: readonly Run[];
  /** The progress of a loop, such as `37 of 800`. */
  readonly progress: string;
  /** The steps that the graph draws inside of this one. */
  readonly body?: readonly Step[];
  /** The element, round or `while` block that has the step, if the page shows the instance around it. */
  readonly block?: Schema<'Instance'>;
}

/** In milliseconds since the epoch. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

export interface FailedStep {
  readonly task: Schema<'Task'>;
  /** The value of the innermost element around it, or an empty text. */
  readonly element: string;
}

/** An element, a round, a block or a child workflow. Its failures, workers and work include those of the runs in it. */
export interface Run {
  readonly instance: Schema<'Instance'>;
  readonly name: string;
  /** The element, the carried values or the input as text; empty if it is hidden. */
  readonly value: string;
  /** Whether a retry has started another run in its place. */
  readonly replaced: boolean;
  readonly failed: boolean;
  readonly failures: readonly FailedStep[];
  readonly workers: readonly string[];
  readonly period: Period;
  /** When a worker had one of its tasks. */
  readonly work: readonly Period[];
}

/** Returns whether a step has completed although steps in it have failed. */
export function hidesFailure({ status, nested }: Step): boolean {
  return status === 'completed' && nested.some((run) => run.failed);
}

const NESTING_TYPES = ['foreach', 'repeat', 'while', 'workflow'];

export function runsNested(type: string): boolean {
  return NESTING_TYPES.includes(type);
}

/** Returns the steps, each followed by those inside of it. */
export function withInnerSteps(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => [step, ...withInnerSteps(step.body ?? [])]);
}

/** Like `withInnerSteps`, but without the steps in loops, which belong to only one element or round. */
export function withBlockSteps(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => [step, ...(step.type === 'while' ? withBlockSteps(step.body ?? []) : [])]);
}

/** Returns the steps of a workflow that has not run. */
export function plannedSteps(level: readonly Schema<'GraphStep'>[], bodies: Schema<'WorkflowGraph'>['bodies']): Step[] {
  const undone = new Map(level.map((step) => [step.undo, step.task_definition_id]));
  return level.map(({ task_definition_id: id, task_type: type, part, after, conditions = [] }) => ({
    id,
    type,
    part,
    after: after.length > 0 ? after : [undone.get(id) ?? []].flat(),
    conditions,
    body: Object.hasOwn(bodies, id) ? plannedSteps(bodies[id] ?? [], bodies) : undefined,
    status: '',
    task: undefined,
    pastAttempts: [],
    nested: [],
    progress: '',
  }));
}
