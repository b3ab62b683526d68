// The steps of a graph. The extension for VS Code draws them too, so this file and graph.tsx make no requests.
import type { Schema } from '../shell/request.ts';

export interface Step {
  readonly id: string;
  readonly type: string;
  /** The status of its task, or `waiting`. Empty for a switch, which has no task. */
  readonly status: string;
  readonly part: Schema<'GraphStep'>['part'];
  readonly after: readonly string[];
  /** When the step runs. Each text continues the words "it runs". */
  readonly conditions: readonly string[];
  readonly task: Schema<'Task'> | undefined;
  readonly pastAttempts: readonly Schema<'PastAttempt'>[];
  /** The elements, rounds or child workflows of the step. */
  readonly nested: readonly Schema<'Instance'>[];
  /** The progress of a loop, such as `37 of 800`. */
  readonly progress: string;
  /** The steps that the graph draws inside of this one. */
  readonly body?: readonly Step[];
  /** The instance of the `while` block that has the step, if the page shows the instance around it. */
  readonly block?: Schema<'Instance'>;
}

const NESTING_TYPES = ['foreach', 'repeat', 'while', 'workflow'];

export function runsNested(type: string): boolean {
  return NESTING_TYPES.includes(type);
}

/** Returns the steps, each followed by those inside of it. */
export function withInnerSteps(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => [step, ...withInnerSteps(step.body ?? [])]);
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
    progress: part === 'main' ? '' : part.replace('_', ' '),
  }));
}
