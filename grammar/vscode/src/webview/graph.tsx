// Draws a workflow in the webview, with the graph of the console.
import '../../../../console/src/ui/tokens.css';
import '../../../../console/src/ui/ui.css';
import { render } from 'preact';
import { Conditions, Graph } from '../../../../console/src/graph/graph.tsx';
import { plannedSteps, withInnerSteps, type Step } from '../../../../console/src/instances/steps.ts';
import type { GraphNode, Picture, WebviewMessage } from '../protocol.ts';
import './graph.css';

declare function acquireVsCodeApi(): { postMessage(message: WebviewMessage): void };

const editor = acquireVsCodeApi();

function stepsOf(nodes: readonly GraphNode[]): Step[] {
  const steps = nodes.map((node) => ({ ...node, task_definition_id: node.id, task_type: node.type }));
  const byParent = Map.groupBy(steps, (step) => step.parent ?? '');
  return plannedSteps(byParent.get('') ?? [], Object.fromEntries(byParent));
}

function Page({ picture }: { picture: Picture }) {
  const steps = stepsOf(picture.steps);
  const selected = withInnerSteps(steps).find((step) => step.id === picture.selected) ?? steps[0];
  const select = (step: Step) =>
    editor.postMessage({ kind: 'select', step: step.id, byKeyboard: document.querySelector(':focus-visible') !== null });
  return (
    <main>
      <h1 class="unseen">Graph of the workflow</h1>
      {selected && <Graph steps={steps} chart={picture.chart} selected={selected} onSelect={select} />}
      <footer>
        <h2 class="unseen">Details</h2>
        {selected && <Conditions of={selected} />}
        {picture.notice && (
          <p class="callout warn" role="status">
            {picture.notice}
          </p>
        )}
      </footer>
    </main>
  );
}

addEventListener('message', ({ data }: MessageEvent<Picture>) => render(<Page picture={data} />, document.body));
editor.postMessage({ kind: 'ready' });
