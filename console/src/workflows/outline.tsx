// The graph and the inputs of a workflow, before any run.
import { useMemo } from 'preact/hooks';
import { describeType } from '../instances/fields.tsx';
import { Conditions, Graph } from '../graph/graph.tsx';
import { plannedSteps, withInnerSteps } from '../instances/steps.ts';
import { api, type Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { parameter, setParameters } from '../shell/router.ts';
import { Loaded } from '../ui/feedback.tsx';
import { Facts } from '../ui/page.tsx';

type WorkflowGraph = Schema<'WorkflowGraph'>;

const WHEN_RUN = { main: '', undo: 'to undo a step', on_failure: 'after a failure' };

export function Outline({ id, version }: { id: string; version: number }) {
  const request = () => api('get', '/api/v1/workflows/{id}/graph', { path: { id }, verbatim: true });
  return <Loaded from={useLoad(request, [id, version])}>{(graph) => <GraphWithPanel graph={graph} />}</Loaded>;
}

function GraphWithPanel({ graph }: { graph: WorkflowGraph }) {
  const steps = useMemo(() => plannedSteps(graph.steps, graph.bodies), [graph]);
  const selected = withInnerSteps(steps).find((step) => step.id === parameter('step')) ?? steps[0];
  return (
    <div class="split">
      <Graph steps={steps} chart={graph.chart} selected={selected} onSelect={(step) => setParameters({ step: step.id })} />
      <aside class="card" aria-label="Details">
        <div class="card-body stack">
          <h2>Input</h2>
          <Inputs graph={graph} />
          {selected && (
            <>
              <h2>Step {selected.id}</h2>
              <Facts of={{ Type: selected.type, After: selected.after.join(', '), Runs: WHEN_RUN[selected.part] }} />
              <Conditions of={selected} />
            </>
          )}
        </div>
      </aside>
    </div>
  );
}

function Inputs({ graph }: { graph: WorkflowGraph }) {
  const defaults = graph.input_defaults;
  const described = Object.entries(graph.inputs).map(([key, type]) => {
    const name = key.replace(/\?$/, '');
    const preset = Object.hasOwn(defaults, name) ? ` = ${stringify(defaults[name])}` : '';
    return [key, <code>{describeType(type) + preset}</code>] as const;
  });
  if (described.length === 0) return <p class="muted">The workflow declares no input.</p>;
  return <Facts of={Object.fromEntries(described)} />;
}
