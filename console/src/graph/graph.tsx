import { Fragment } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import '../instances/instances.css';
import { hidesFailure, type Step } from '../instances/steps.ts';
import { Button } from '../ui/controls.tsx';
import { Icon, type IconName } from '../ui/icon.tsx';
import { lookOf } from '../ui/status.tsx';
import { figuresOf, type Chart, type Figure } from './chart.ts';
import './graph.css';
import { layOut, type Box, type Layout } from './layout.ts';

export interface StepsProps {
  steps: readonly Step[];
  selected: Step | undefined;
  onSelect: (step: Step) => void;
}

/** A graph is crowded if it has this many more edges than figures. */
const CROWDED_EDGES = 100;
const EXCEPTIONS = ['timeout', 'deadline', 'undo', 'on_failure'];
const ZOOM_MIN = 0.2;
/** A graph opens with at least these factors. Scrolling down is easier than scrolling sideways. */
const ZOOM_WIDE = 0.7;
const ZOOM_TALL = 0.85;
const ZOOM_MAX = 1.5;
const KEY_STEPS: Record<string, number> = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 };
/** The icons of steps without a status, by their type. */
const ICONS = new Map<string, IconName>([
  ['switch', 'branch'],
  ['wait', 'clock'],
  ['foreach', 'retry'],
  ['repeat', 'retry'],
  ['fail', 'cross'],
  ['finish', 'flag'],
  ['detached', 'steps'],
  ['workflow', 'steps'],
]);

function stepsIn(figures: readonly Figure[]): Step[] {
  return figures.flatMap(({ step, body }) => [...(step ? [step] : []), ...stepsIn(body)]);
}

/** A wait and its block have the same figure. */
function figureName(step: Step | undefined): string | undefined {
  return step?.type === 'while' ? step.id.slice(0, -'[while]'.length) : step?.id;
}

export function Graph({ steps, chart, selected: wanted, onSelect }: StepsProps & { chart?: Chart }) {
  const figures = useMemo(() => figuresOf(steps, chart), [steps, chart]);
  const all = stepsIn(figures);
  const selected = all.find((step) => figureName(step) === figureName(wanted)) ?? all[0];
  const shape = JSON.stringify(figures, ['id', 'kind', 'after', 'body', 'width', 'height']);
  const layout = useMemo(() => layOut(figures), [shape]);
  const viewport = useRef<HTMLDivElement>(null);
  const [zoom, setZoom] = useState(1);
  const zoomTo = (factor: number) => setZoom(Math.max(ZOOM_MIN, Math.min(ZOOM_MAX, factor)));
  const selectedNode = () => viewport.current?.querySelector<HTMLElement>('[aria-pressed="true"]');
  function fit(wideMin: number, tallMin: number): void {
    const { clientWidth = 0, clientHeight = 0 } = viewport.current ?? {};
    const across = Math.max(wideMin, (clientWidth - 2) / layout.width);
    zoomTo(Math.min(1, across, Math.max(tallMin, (clientHeight - 2) / layout.height)));
  }
  function move(event: KeyboardEvent): void {
    const offset = KEY_STEPS[event.key];
    // An undo is beside its task, so only the keys for left and right lead to it.
    const vertical = event.key === 'ArrowUp' || event.key === 'ArrowDown';
    const stops = all.filter((step) => !vertical || step.part !== 'undo' || step === selected);
    const next = offset && selected && stops[stops.indexOf(selected) + offset];
    if (!next) return;
    event.preventDefault();
    onSelect(next);
    requestAnimationFrame(() => selectedNode()?.focus());
  }
  useLayoutEffect(() => fit(ZOOM_WIDE, ZOOM_TALL), [chart?.length, figures.length]);
  useLayoutEffect(() => selectedNode()?.scrollIntoView({ block: 'nearest', inline: 'nearest' }), [selected?.id, zoom]);
  // The steps in a frame are loaded later, and the failed one can be far below the head.
  const innerFailure = all.findLast((step) => step.block && step.status === 'failed');
  useLayoutEffect(() => {
    const cause = viewport.current?.querySelector('.failed[aria-pressed="true"] + .graph-body .failed:not(.head)');
    cause?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [innerFailure?.id]);
  return (
    <div class="graph card">
      <div class="graph-viewport" ref={viewport} role="group" aria-label="Steps" onKeyDown={move}>
        <div
          class="graph-canvas"
          style={{ width: `${layout.width}px`, height: `${layout.height}px`, zoom: String(zoom) }}
        >
          <Level layout={layout} figures={figures} selected={selected} onSelect={onSelect} />
        </div>
      </div>
      <div class="graph-zoom">
        <Button icon="plus" label="Zoom in" onClick={() => zoomTo(zoom * 1.25)} />
        <Button icon="minus" label="Zoom out" onClick={() => zoomTo(zoom / 1.25)} />
        <Button icon="fit" label="Fit the graph" onClick={() => fit(ZOOM_MIN, ZOOM_MIN)} />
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

function styleOf({ left, top, width, height }: Box) {
  return { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` };
}

interface LevelProps extends Omit<StepsProps, 'steps'> {
  layout: Layout;
  figures: readonly Figure[];
}

/** Draws figures with their edges. A step with a body is the head of a frame around that body. */
function Level({ layout, figures, selected, onSelect }: LevelProps) {
  return (
    <>
      <Edges layout={layout} figures={figures} selected={selected} />
      {figures.map((figure) => {
        const box = layout.boxes.get(figure.id);
        const inner = layout.bodies.get(figure.id);
        if (!box) return null;
        if (figure.kind !== 'step') return <Sign key={figure.id} figure={figure} box={box} />;
        return (
          <Fragment key={figure.id}>
            <Node figure={figure} box={box} chosen={figure.step === selected} onSelect={onSelect} />
            {inner && (
              <div
                class="graph-body"
                style={styleOf({ ...box, top: box.top + box.height, height: inner.height })}
                role="group"
                aria-label={`Steps in ${figure.title.join('')}`}
              >
                <div>
                  <Level layout={inner} figures={figure.body} selected={selected} onSelect={onSelect} />
                </div>
              </div>
            )}
          </Fragment>
        );
      })}
    </>
  );
}

/** The path of the instance stands out, and is drawn last. In a crowded graph, only the edges of the selected step do. */
function Edges({ layout, figures, selected }: Omit<LevelProps, 'onSelect'>) {
  const byId = new Map(figures.map((figure) => [figure.id, figure]));
  const crowded = layout.edges.length - figures.length > CROWDED_EDGES;
  const edges = layout.edges.map((edge) => {
    const ends = [edge.from, edge.to].flatMap((id) => byId.get(id) ?? []);
    const taken = ends.every((it) => it.taken);
    const own = crowded && ends.some((it) => it.step === selected);
    const exceptional = ends.some((it) => EXCEPTIONS.includes(it.kind));
    return { ...edge, classes: classesOf({ taken, own, exceptional }), layer: Number(crowded ? own : taken) };
  });
  edges.sort((a, b) => a.layer - b.layer);
  return (
    <svg class={`graph-edges ${classesOf({ crowded })}`} width={layout.width} height={layout.height} aria-hidden="true">
      {edges.map(({ from, to, path, arrow, classes }) => (
        <g key={`${from} ${to}`} class={classes}>
          <path d={path} />
          {arrow && <polygon points={arrow} />}
        </g>
      ))}
    </svg>
  );
}

function classesOf(flags: Record<string, boolean>): string {
  return Object.keys(flags)
    .filter((name) => flags[name])
    .join(' ');
}

function Sign({ figure: { kind, lines, taken }, box }: { figure: Figure; box: Box }) {
  const { width, height } = box;
  return (
    <div class={`graph-sign ${classesOf({ taken })}`} data-kind={kind} style={styleOf(box)}>
      {kind === 'if' && (
        <svg width={width} height={height} aria-hidden="true">
          <path d={`M0 ${height / 2}L14 0H${width - 14}L${width} ${height / 2}L${width - 14} ${height}H14Z`} />
        </svg>
      )}
      <span>{lines.join('\n')}</span>
    </div>
  );
}

interface NodeProps {
  figure: Figure;
  box: Box;
  chosen: boolean;
  onSelect: (step: Step) => void;
}

function Node({ figure: { step, title, lines, body, taken }, box, chosen, onSelect }: NodeProps) {
  const type = step?.type ?? '';
  const planned = ['neutral', step?.part === 'undo' ? 'undo' : (ICONS.get(type) ?? 'play')] as const;
  const [tone, icon] = step?.task ? lookOf(hidesFailure(step) ? 'failing' : step.status) : planned;
  const form = { taken, head: body.length > 0, nesting: type === 'workflow', last: type === 'finish' || type === 'fail' };
  const look = { class: `graph-node ${tone} ${step?.status ?? 'absent'} ${classesOf(form)}`, style: styleOf(box) };
  const content = (
    <>
      <span class="graph-mark">
        <Icon name={step ? icon : 'minus'} />
      </span>
      <span class="grow">
        <span class="strong">{title.join('\n')}</span> <span class="muted">{lines.join('\n')}</span>
      </span>
      <span class="unseen">{step?.status ?? 'not started'}</span>
    </>
  );
  if (!step) return <div {...look}>{content}</div>;
  return (
    <button
      {...look}
      aria-pressed={chosen}
      tabIndex={chosen ? 0 : -1}
      title={`${step.id} ${step.status}`}
      onClick={() => onSelect(step)}
    >
      {content}
    </button>
  );
}
