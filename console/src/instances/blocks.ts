// The steps in the `while` blocks of an instance. Each block that has started is an instance of its own.
import { useEffect, useMemo } from 'preact/hooks';
import type { RunTree } from '../loops/runs.ts';
import { api } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { withHandledTimeouts } from './chart.ts';
import { stepsOf, type Step } from './model.ts';

type Bodies = ReadonlyMap<string, readonly Step[]>;

async function loadBody(step: Step, tree: RunTree): Promise<Step[]> {
  const id = step.type === 'while' ? step.nested.at(-1)?.instance.workflow_instance_id : undefined;
  if (id === undefined) return [];
  const [block, graph] = await Promise.all([
    api('get', '/api/v1/instances/{id}', { path: { id }, verbatim: true }),
    api('get', '/api/v1/instances/{id}/graph', { path: { id } }),
  ]);
  const steps = withHandledTimeouts(stepsOf(block, graph.steps, tree), graph.chart).map((it) => ({ ...it, block }));
  return withBodies(steps, await loadBodies(steps, tree));
}

async function loadBodies(steps: readonly Step[], tree: RunTree): Promise<Bodies> {
  return new Map(await Promise.all(steps.map(async (step) => [step.id, await loadBody(step, tree)] as const)));
}

function withBodies(steps: readonly Step[], bodies: Bodies | undefined): Step[] {
  return steps.map((step) => ({ ...step, body: bodies?.get(step.id) }));
}

/** Returns the steps with the bodies of their blocks, which are loaded again whenever `steps` changes. */
export function useBlocks(steps: readonly Step[], tree: RunTree): { steps: readonly Step[]; error: unknown } {
  const { data, error, reload } = useLoad(() => loadBodies(steps, tree), []);
  useEffect(() => {
    if (steps.some((step) => step.type === 'while')) reload();
  }, [steps]);
  return { steps: useMemo(() => withBodies(steps, data), [steps, data]), error };
}
