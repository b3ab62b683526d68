import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button } from '../ui/controls.tsx';
import { Icon } from '../ui/icon.tsx';
import { lookOf } from '../ui/status.tsx';
import { layOut, NODE_HEIGHT, NODE_WIDTH, type Layout, type Slot } from './layout.ts';
import { runsNested, type Step } from './model.ts';

export interface StepsProps {
  steps: readonly Step[];
  selected: Step | undefined;
  onSelect: (step: Step) => void;
}

const CROWDED_EDGES = 100;
const ZOOM_MIN = 0.2;
const ZOOM_READABLE = 0.75;
const ZOOM_MAX = 1.5;
const KEY_STEPS: Record<string, number> = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 };

export function Graph({ steps, selected, onSelect }: StepsProps) {
  const shape = JSON.stringify(steps.map(({ id, after }) => [id, after]));
  const layout = useMemo(() => layOut(steps), [shape]);
  const viewport = useRef<HTMLDivElement>(null);
  const [zoom, setZoom] = useState(1);
  const zoomTo = (factor: number) => setZoom(Math.max(ZOOM_MIN, Math.min(ZOOM_MAX, factor)));
  const selectedNode = () => viewport.current?.querySelector<HTMLElement>('[aria-pressed="true"]');
  function fit(factorMin: number): void {
    const { clientWidth = 0, clientHeight = 0 } = viewport.current ?? {};
    zoomTo(Math.max(factorMin, Math.min(1, (clientWidth - 2) / layout.width, (clientHeight - 2) / layout.height)));
  }
  function move(event: KeyboardEvent): void {
    const offset = KEY_STEPS[event.key];
    const next = offset && selected && steps[steps.indexOf(selected) + offset];
    if (!next) return;
    event.preventDefault();
    onSelect(next);
    requestAnimationFrame(() => selectedNode()?.focus());
  }
  useLayoutEffect(() => fit(ZOOM_READABLE), [layout]);
  useLayoutEffect(() => selectedNode()?.scrollIntoView({ block: 'nearest', inline: 'nearest' }), [selected?.id, zoom]);
  return (
    <div class="graph card">
      <div class="graph-viewport" ref={viewport} role="group" aria-label="Steps" onKeyDown={move}>
        <div
          class="graph-canvas"
          style={{ width: `${layout.width}px`, height: `${layout.height}px`, zoom: String(zoom) }}
        >
          <Edges layout={layout} steps={steps} selected={selected?.id} />
          {steps.map((step) => (
            <Node
              key={step.id}
              step={step}
              slot={layout.slots.get(step.id)}
              chosen={step === selected}
              onSelect={onSelect}
            />
          ))}
        </div>
      </div>
      <div class="graph-zoom">
        <Button icon="plus" label="Zoom in" onClick={() => zoomTo(zoom * 1.25)} />
        <Button icon="minus" label="Zoom out" onClick={() => zoomTo(zoom / 1.25)} />
        <Button icon="fit" label="Fit the graph" onClick={() => fit(ZOOM_MIN)} />
      </div>
    </div>
  );
}

/** The edges of the selected step stand out, and are drawn last. In a crowded graph, the others fade. */
function Edges({ layout, steps, selected }: { layout: Layout; steps: readonly Step[]; selected: string | undefined }) {
  const afterFailure = new Set(steps.filter((step) => step.part !== 'main').map((step) => step.id));
  const draw = (own: boolean) =>
    layout.edges
      .filter(({ from, to }) => own === (from === selected || to === selected))
      .map(({ from, to, path }) => (
        <path key={`${from} ${to}`} d={path} class={afterFailure.has(to) ? 'after-failure' : ''} />
      ));
  return (
    <svg width={layout.width} height={layout.height} aria-hidden="true">
      <g class={layout.edges.length > CROWDED_EDGES ? 'crowded' : ''}>{draw(false)}</g>
      <g class="own">{draw(true)}</g>
    </svg>
  );
}

interface NodeProps {
  step: Step;
  slot: Slot | undefined;
  chosen: boolean;
  onSelect: (step: Step) => void;
}

function Node({ step, slot, chosen, onSelect }: NodeProps) {
  if (!slot) return null;
  const [tone, icon] = step.task ? lookOf(step.status) : (['neutral', 'branch'] as const);
  const attempts = (step.task?.attempt ?? 0) > 1 ? `${step.task?.attempt}×` : '';
  const details = [step.type, step.progress || attempts].filter(Boolean).join(' · ');
  const box = { left: slot.x - NODE_WIDTH / 2, top: slot.y, width: NODE_WIDTH, height: NODE_HEIGHT };
  return (
    <button
      class={`graph-node ${tone} ${step.status} ${runsNested(step.type) ? 'nesting' : ''}`}
      style={Object.fromEntries(Object.entries(box).map(([name, pixels]) => [name, `${pixels}px`]))}
      aria-pressed={chosen}
      tabIndex={chosen ? 0 : -1}
      title={`${step.id} ${step.status}`}
      onClick={() => onSelect(step)}
    >
      <span class="graph-mark">
        <Icon name={icon} />
      </span>
      <span class="grow">
        <span class="clip strong">{step.id}</span> <span class="clip muted small">{details}</span>
      </span>
      <span class="unseen">{step.status}</span>
    </button>
  );
}
