// The steps in the loops and `while` blocks of an instance. Each element, round and block is an instance of its own.
import { useEffect, useMemo } from 'preact/hooks';
import { withHandledTimeouts } from '../graph/chart.ts';
import type { RunTree } from '../loops/runs.ts';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { isOpen, stepsOf, type Instance, type Step } from './model.ts';

type Bodies = ReadonlyMap<string, readonly Step[]>;
/** The run that was last loaded for each step. */
type Cache = Map<string, readonly [Instance, Schema<'InstanceGraph'>]>;

/** Returns the run that the graph shows: a failed one, else an open one, else the last one. */
function shownRun({ type, nested }: Step): Instance | undefined {
  if (type === 'workflow') return undefined;
  // Only the last round can have stopped a `repeat`.
  const runs = type === 'foreach' ? nested : [];
  const failed = runs.find((run) => run.failed && run.instance.status === 'failed') ?? runs.find((run) => run.failed);
  return (failed ?? runs.find((run) => isOpen(run.instance)) ?? nested.at(-1))?.instance;
}

async function loadBody(step: Step, tree: RunTree, cache: Cache): Promise<Step[]> {
  const run = shownRun(step);
  if (!run) return [];
  const path = { id: run.workflow_instance_id };
  let loaded = cache.get(step.id);
  if (loaded?.[0].workflow_instance_id !== path.id || isOpen(run) || stampOf(loaded[0]) !== stampOf(run)) {
    loaded = await Promise.all([
      api('get', '/api/v1/instances/{id}', { path, verbatim: true }),
      api('get', '/api/v1/instances/{id}/graph', { path }),
    ]);
    cache.set(step.id, loaded);
  }
  const [block, graph] = loaded;
  const steps = withHandledTimeouts(stepsOf(block, graph.steps, tree), graph.chart).map((it) => ({ ...it, block }));
  return withBodies(steps, await loadBodies(steps, tree, cache));
}

function stampOf({ status, completed_at: end, tasks }: Instance): string {
  return [status, end, ...tasks.map((task) => task.status)].join();
}

async function loadBodies(steps: readonly Step[], tree: RunTree, cache: Cache): Promise<Bodies> {
  return new Map(await Promise.all(steps.map(async (step) => [step.id, await loadBody(step, tree, cache)] as const)));
}

function withBodies(steps: readonly Step[], bodies: Bodies | undefined): Step[] {
  return steps.map((step) => ({ ...step, body: step.nested.length > 0 ? bodies?.get(step.id) : undefined }));
}

/** Returns the steps with their bodies, which are brought up to date whenever `steps` changes. */
export function useBlocks(steps: readonly Step[], tree: RunTree): { steps: readonly Step[]; error: unknown } {
  const cache = useMemo<Cache>(() => new Map(), []);
  const { data, error, reload } = useLoad(() => loadBodies(steps, tree, cache), []);
  useEffect(() => {
    if (steps.some(shownRun)) reload();
  }, [steps]);
  return { steps: useMemo(() => withBodies(steps, data), [steps, data]), error };
}
