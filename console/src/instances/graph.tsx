import { Fragment } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button } from '../ui/controls.tsx';
import { Icon, type IconName } from '../ui/icon.tsx';
import { lookOf } from '../ui/status.tsx';
import { figuresOf, type Chart, type Figure, type Sign } from './chart.ts';
import './instances.css';
import { layOut, NODE_HEIGHT, type Layout, type Slot } from './layout.ts';
import { hidesFailure, runsNested, withInnerSteps, type Step } from './steps.ts';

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
/** The icons of steps without a status, by their type. */
const ICONS = new Map<string, IconName>([
  ['switch', 'branch'],
  ['wait', 'clock'],
  ['while', 'clock'],
  ['foreach', 'retry'],
  ['repeat', 'retry'],
  ['fail', 'cross'],
  ['finish', 'check'],
  ['detached', 'steps'],
  ['workflow', 'steps'],
]);

export function Graph({ steps, chart = [], selected, onSelect }: StepsProps & { chart?: Chart }) {
  const all = withInnerSteps(steps);
  const figures = figuresOf(steps, chart);
  const shape = JSON.stringify(figures, ['id', 'after', 'body', 'size', 'width', 'height']);
  const layout = useMemo(() => layOut(figures), [shape]);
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
    const next = offset && selected && all[all.indexOf(selected) + offset];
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
          <Level layout={layout} figures={figures} captioned={chart.length === 0} selected={selected} onSelect={onSelect} />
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

/** Lists the outcomes of earlier steps under which a step runs. */
export function Conditions({ of: { conditions } }: { of: Step }) {
  if (conditions.length === 0) return null;
  return (
    <section class="panel-section">
      <h3>The step runs</h3>
      <ul class="conditions">
        {conditions.map((text, index) => (
          <li key={index}>{text}</li>
        ))}
      </ul>
    </section>
  );
}

/**
 * Shortens a condition for the line above a step, whose end is often cut off. So the deciding words come first:
 * the beginning of "only if refused does not end the workflow" would say the opposite.
 */
function captionOf(condition: string): string {
  return condition
    .replace(/^only if (.+) does not end the workflow$/, 'unless $1 ends the workflow')
    .replace(/^only if [^"]+? chooses (?=case |else)/, '')
    .replaceAll(/(?<=^case .*) or chooses (?=case |else)/g, ' or ')
    .replace(/^only if [^"]+? gets (?=")/, 'on ');
}

function boxOf({ x, y, width }: Slot, height: number) {
  return { left: `${x - width / 2}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` };
}

interface LevelProps extends Omit<StepsProps, 'steps'> {
  layout: Layout;
  figures: readonly Figure[];
  /** Whether each step has its condition above it. A flow chart draws the branches instead. */
  captioned: boolean;
}

/** Draws steps with their edges. A step with a body is the head of a frame around that body. */
function Level({ layout, figures, captioned, selected, onSelect }: LevelProps) {
  return (
    <>
      <Edges layout={layout} figures={figures} selected={selected?.id} />
      {figures.map(({ id, of: step, body = [] }) => {
        const slot = layout.slots.get(id);
        const inner = layout.bodies.get(id);
        if (!slot) return null;
        if ('lines' in step) return <SignNode key={id} sign={step} slot={slot} />;
        return (
          <Fragment key={step.id}>
            <Node step={step} slot={slot} captioned={captioned} chosen={step === selected} onSelect={onSelect} />
            {inner && (
              <div
                class="graph-body"
                style={boxOf({ ...slot, y: slot.y + NODE_HEIGHT }, inner.height)}
                role="group"
                aria-label={`Steps in ${step.id}`}
              >
                <Level layout={inner} figures={body} captioned={captioned} selected={selected} onSelect={onSelect} />
              </div>
            )}
          </Fragment>
        );
      })}
    </>
  );
}

/** The edges of the selected step stand out, and are drawn last. In a crowded graph, the others fade. */
function Edges({ layout, figures, selected }: { layout: Layout; figures: readonly Figure[]; selected?: string }) {
  const afterFailure = new Set(figures.filter((it) => it.exceptional).map((it) => it.id));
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

function SignNode({ sign, slot }: { sign: Sign; slot: Slot }) {
  return (
    <div class="graph-sign" data-kind={sign.kind} style={boxOf(slot, slot.height)}>
      {sign.lines.join('\n')}
    </div>
  );
}

interface NodeProps {
  step: Step;
  slot: Slot;
  captioned: boolean;
  chosen: boolean;
  onSelect: (step: Step) => void;
}

function Node({ step, slot, captioned, chosen, onSelect }: NodeProps) {
  const look = lookOf(hidesFailure(step) ? 'failing' : step.status);
  const [tone, icon] = step.task ? look : (['neutral', ICONS.get(step.type) ?? 'play'] as const);
  const attempts = (step.task?.attempt ?? 0) > 1 ? `${step.task?.attempt}×` : '';
  const type = step.type === 'while' ? 'during the wait' : step.type;
  // The number of failures needs the whole line.
  const crowded = step.progress && step.nested.some((run) => run.failed);
  const details = [crowded ? '' : type, step.progress || attempts].filter(Boolean).join(' · ');
  const folded = runsNested(step.type) ? 'nesting' : '';
  return (
    <button
      class={`graph-node ${tone} ${step.status} ${step.body?.length ? 'head' : folded}`}
      style={boxOf(slot, NODE_HEIGHT)}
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
      {captioned && step.conditions.length > 0 && (
        <span class="graph-condition clip small" title={step.conditions.join('\n')} aria-hidden="true">
          {captionOf(step.conditions[0] ?? '')}
        </span>
      )}
      <span class="unseen">{step.status}</span>
    </button>
  );
}
