// The steps of an instance over time. Loops and child workflows unfold.
import { useMemo, useState } from 'preact/hooks';
import type { StepsProps } from '../graph/graph.tsx';
import type { Instance } from '../instances/model.ts';
import { StepName } from '../instances/step-tables.tsx';
import { hidesFailure, type Period, type Step } from '../instances/steps.ts';
import { api } from '../shell/api.ts';
import { href, setParameters } from '../shell/router.ts';
import { Button } from '../ui/controls.tsx';
import { Problem } from '../ui/feedback.tsx';
import { formatDuration, formatTime } from '../ui/format.tsx';
import { Icon } from '../ui/icon.tsx';
import { lookOf } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { chosenOrder, isLoop, OrderChoice, RunName } from './elements.tsx';
import { lengthOf, merged, periodOf, type RunTree } from './runs.ts';
import { rowsOf, type Row, type Unfolding } from './timeline-rows.ts';

/** Bars that are closer than this share of the axis are drawn as one. */
const GAP_SHARE_MIN = 1 / 300;
/** The shares of the axis at which loops.css draws a line. */
const TICKS = [0.25, 0.5, 0.75, 1];
const INDENT_PIXELS = 14;

function Bars({ row, axis }: { row: Row; axis: Period }) {
  const millis = Math.max(1, lengthOf(axis));
  const share = (part: number) => `${Math.min(100, Math.max(0, (100 * part) / millis))}%`;
  const draw = (periods: readonly Period[], look: string, word: string) =>
    merged(periods, millis * GAP_SHARE_MIN).map(({ from, to }, index) => (
      <span
        key={index}
        class={look}
        title={`${word}, from ${formatTime(from, true)}`}
        style={{ left: share(from - axis.from), width: share(to - from) }}
      />
    ));
  return (
    <div class="bars">
      {draw(row.period ? [row.period] : [], 'idle', 'waiting')}
      {draw(row.work, 'info', 'working')}
      {draw(row.failed, 'bad', 'failed')}
    </div>
  );
}

function Label({ row: { of, depth }, onSelect }: { row: Row; onSelect: (step: Step) => void }) {
  if ('instance' in of) return <RunName run={of} />;
  if (depth === 0) return <StepName step={of} onSelect={onSelect} />;
  return <a href={href(['instances', of.task?.workflow_instance_id ?? ''], { step: of.id })}>{of.id}</a>;
}

function Name(props: { row: Row; open: boolean; onToggle: () => void; onSelect: (step: Step) => void }) {
  const { row, open, onToggle, onSelect } = props;
  const { of, status } = row;
  const warns = 'instance' in of ? of.failed && status === 'completed' : hidesFailure(of);
  const [tone, icon] = lookOf(warns ? 'failing' : status);
  const label = `${open ? 'Fold' : 'Unfold'} ${'instance' in of ? of.name : of.id}`;
  return (
    <>
      <span class="fold" style={{ marginLeft: `${row.depth * INDENT_PIXELS}px` }}>
        {row.unfolds && <Button icon={open ? 'minus' : 'plus'} label={label} onClick={onToggle} />}
      </span>
      <span class={`step-mark toned ${tone}`} role="img" aria-label={warns ? 'step failed' : status}>
        <Icon name={icon} />
      </span>
      <Label row={row} onSelect={onSelect} />
    </>
  );
}

function useUnfolding() {
  const [keys, setKeys] = useState<Unfolding['keys']>(new Set());
  const [graphs, setGraphs] = useState<Unfolding['graphs']>(new Map());
  const [error, setError] = useState<unknown>();
  function toggle({ key, of }: Row): void {
    setError(undefined);
    setKeys(new Set(keys.has(key) ? [...keys].filter((it) => it !== key) : [...keys, key]));
    if (keys.has(key) || !('instance' in of)) return;
    api('get', '/api/v1/instances/{id}/graph', { path: { id: key } })
      .then(({ steps }) => setGraphs((known) => new Map(known).set(key, steps)))
      .catch(setError);
  }
  return { keys, graphs, error, toggle };
}

const waiting = ({ period, work }: Row) => (period ? formatDuration(lengthOf(period) - lengthOf(...work)) : '');
const working = ({ work }: Row) => (work.length > 0 ? formatDuration(lengthOf(...work)) : '');

export function Timeline({ instance, tree, steps, selected, onSelect }: StepsProps & { instance: Instance; tree: RunTree }) {
  const { keys, graphs, error, toggle } = useUnfolding();
  const order = chosenOrder('number');
  const rows = useMemo(() => rowsOf(instance, steps, { tree, order, keys, graphs }), [steps, order, keys, graphs]);
  const axis = periodOf(instance.created_at, instance.completed_at);
  const head = (
    <span class="timeline-axis">
      {TICKS.map((share) => (
        <span key={share}>{formatDuration(share * lengthOf(axis))}</span>
      ))}
    </span>
  );
  const name = (row: Row) => <Name row={row} open={keys.has(row.key)} onToggle={() => toggle(row)} onSelect={onSelect} />;
  const columns: Column<Row>[] = [
    { title: 'Step', cell: name },
    { title: 'Time', head, cell: (row) => <Bars row={row} axis={axis} /> },
    { title: 'Waiting', width: 96, right: true, cell: waiting },
    { title: 'Working', width: 96, right: true, cell: working },
  ];
  return (
    <div class="timeline stack">
      <div class="row spread">
        <span class="row grow timeline-legend muted small">
          <i class="idle" /> waiting <i class="info" /> working <i class="bad" /> failed
          <span>· from {formatTime(axis.from, true)}</span>
        </span>
        {steps.some(isLoop) && <OrderChoice value={order} />}
        {selected && <Button onClick={() => setParameters({ step: '', attempt: '' })}>Hide the details</Button>}
      </div>
      <Problem error={error} />
      <Table
        label="Timeline"
        columns={columns}
        rows={rows}
        rowKey={(row) => row.key}
        selected={(row) => row.of === selected}
        onRowClick={(row) => (row.depth === 0 && 'task' in row.of ? onSelect(row.of) : row.unfolds && toggle(row))}
      />
    </div>
  );
}
