// An instance with everything that its page shows.
import type { RunTree } from '../loops/runs.ts';
import type { Schema } from '../shell/api.ts';
import { isOpen } from './nested.ts';
import { hidesFailure, type Run, type Step } from './steps.ts';

export { isOpen, isPart } from './nested.ts';
export { runsNested, withBlockSteps, withInnerSteps, type Step } from './steps.ts';

export type Instance = Schema<'Instance'>;
export type Task = Schema<'Task'>;
type GraphStep = Schema<'GraphStep'>;

/** Returns whether a failed instance can be retried. One that was discarded or has started again cannot. */
export function isDeadLetter({ status, reason, parent_instance_id }: Instance): boolean {
  return status === 'failed' && !parent_instance_id && reason?.needs_attention === true;
}

/** Continues the words "the instance", as in `has ended as cancelled`. */
export function describeStatus(instance: Instance): string {
  if (isOpen(instance)) return `is ${instance.status}`;
  return `has ended as ${instance.status}`;
}

/** Returns whether the workflow has a newer version than the instance. */
export function isOutdated({ workflow_version, latest_workflow_version = 0 }: Instance): boolean {
  return latest_workflow_version > workflow_version;
}

/** Returns the ids of the steps that have not ended. A switch has no task, and ends with the steps before it. */
function unended({ tasks }: Instance, graph: readonly GraphStep[]): Set<string> {
  const withTask = new Set(tasks.map((task) => task.task_definition_id));
  const switches = graph.filter((step) => !withTask.has(step.task_definition_id));
  const active = tasks.filter(({ status }) => status === 'pending' || status === 'running');
  const open = new Set(active.map((task) => task.task_definition_id));
  for (const id of open) {
    for (const step of switches) if (step.after.includes(id)) open.add(step.task_definition_id);
  }
  return open;
}

export function millisOf(from: string | null | undefined, to: string | null | undefined): number | undefined {
  return from ? (to ? Date.parse(to) : Date.now()) - Date.parse(from) : undefined;
}

function progressOf(step: GraphStep, task: Task | undefined, runs: readonly Run[], complete: boolean): string {
  if (['workflow', 'while'].includes(step.task_type)) return '';
  const current = runs.filter((run) => !run.replaced);
  const failed = current.filter((run) => run.failed).length;
  if (failed > 0 && complete && task?.status === 'completed') return `${failed} of ${current.length} failed`;
  const note = failed > 0 ? `${failed}${complete ? '' : '+'} failed, ` : '';
  if (step.elements !== undefined) return `${note}${step.elements_completed} of ${step.elements}`;
  if (current.length === 0) return '';
  const completed = current.filter((run) => run.instance.status === 'completed').length;
  if (!complete) return `${note}over ${completed}`;
  if (step.task_type === 'repeat') return `${note}round ${current.length - 1}`;
  return task?.status === 'completed' ? `${completed} of ${completed}` : `${note}${completed} completed`;
}

/** Joins the tasks with the graph. Steps that run only after a failure are left out until they have started. */
export function stepsOf(instance: Instance, graph: readonly GraphStep[], tree: RunTree): Step[] {
  const tasks = new Map(instance.tasks.map((task) => [task.task_definition_id, task]));
  const past = Map.groupBy(instance.past_attempts ?? [], (attempt) => attempt.task_definition_id);
  const undone = new Map(graph.map((step) => [step.undo, step.task_definition_id]));
  const mainSteps = graph.filter((step) => step.part === 'main').map((step) => step.task_definition_id);
  const failed = mainSteps.filter((id) => tasks.get(id)?.status === 'failed');
  const open = unended(instance, graph);
  const withoutOrder = (task: Task): GraphStep => ({ ...task, part: 'main', after: [] });
  return (graph.length > 0 ? graph : instance.tasks.map(withoutOrder))
    .filter((step) => step.part === 'main' || tasks.has(step.task_definition_id))
    .map((step) => {
      const id = step.task_definition_id;
      const task = tasks.get(id);
      const nested = task ? tree.below(instance, task) : [];
      const cause = step.part === 'on_failure' ? failed : [undone.get(id) ?? []].flat();
      const isNext = step.task_type !== 'while' && !step.after.some((before) => open.has(before));
      const waits = isNext && Boolean(task?.waiting_for);
      return {
        id,
        type: step.task_type,
        waits,
        beforeStart: instance.status === 'pending',
        status: waits && task?.status === 'pending' ? 'waiting' : (task?.status ?? ''),
        part: step.part,
        after: step.after.length > 0 ? step.after : cause,
        conditions: step.conditions ?? [],
        task,
        pastAttempts: past.get(id) ?? [],
        nested,
        progress: progressOf(step, task, nested, tree.complete),
      };
    });
}

/** Returns the step that most likely answers "what happened?" or "why is this stuck?". */
export function mostTelling(steps: readonly Step[]): Step | undefined {
  const withStatus = (status: string) => steps.find((step) => step.status === status);
  const failedUndo = steps.find((step) => step.part === 'undo' && step.status === 'failed');
  const active = withStatus('waiting') ?? failedUndo ?? withStatus('failed') ?? withStatus('running');
  return active ?? steps.find(hidesFailure) ?? steps.find((step) => step.task);
}

/** Returns the given or the first failed step of a completed instance. The time-out of a wait is no failure. */
export function optionalFailure({ status, tasks }: Instance, step?: string): Task | undefined {
  if (status !== 'completed') return undefined;
  return tasks.find((it) => it.status === 'failed' && it.task_type !== 'wait' && (!step || it.task_definition_id === step));
}
