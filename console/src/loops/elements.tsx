// The elements and rounds of loops: a note on their failures, a short list, and a wide table.
import './loops.css';
import { useMemo } from 'preact/hooks';
import { NESTED_MAX, OLDER_FAILURES_MAX } from '../instances/nested.ts';
import type { FailedStep, Run, Step } from '../instances/steps.ts';
import { href, parameter, setParameters } from '../shell/router.ts';
import { Button, Choice } from '../ui/controls.tsx';
import { Empty } from '../ui/feedback.tsx';
import { causeOf } from '../ui/failure.tsx';
import { formatCount, formatDuration } from '../ui/format.tsx';
import { Icon } from '../ui/icon.tsx';
import { Badge, Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { inOrder, lengthOf, ORDERS, type Order } from './runs.ts';

const NAMED_FAILURES_MAX = 5;
const TITLES: Record<string, string> = { foreach: 'Elements', repeat: 'Rounds', while: 'Steps', workflow: 'Child workflow' };

export const isLoop = ({ type }: Step) => type === 'foreach' || type === 'repeat';
const nounOf = ({ type }: Step) => (type === 'repeat' ? 'round' : 'element');
const idOf = (run: Run) => run.instance.workflow_instance_id;
const linkOf = ({ task }: FailedStep) => href(['instances', task.workflow_instance_id], { step: task.task_definition_id });
const showAll = (step: Step) => setParameters({ view: 'loops', step: step.id, order: '', element: '' });

export function chosenOrder(otherwise: Order): Order {
  return (Object.keys(ORDERS) as Order[]).find((it) => it === parameter('order')) ?? otherwise;
}

export function OrderChoice({ value }: { value: Order }) {
  return <Choice label="Order" options={ORDERS} value={value} onChange={(order) => setParameters({ order })} />;
}

export function IncompleteNote() {
  return (
    <p class="callout neutral">
      This page has only the newest {formatCount(NESTED_MAX)} elements, rounds and child workflows, and up to{' '}
      {OLDER_FAILURES_MAX} older ones with failed steps.
    </p>
  );
}

/** Names the elements with failed steps. If these are optional, no status shows them. */
export function FailuresNote({ step }: { step: Step }) {
  const failed = step.nested.filter((run) => run.failures.length > 0);
  if (failed.length === 0) return null;
  const named = failed.flatMap((run) => run.failures.map((it) => ({ ...it, element: it.element || run.name })));
  const elements = [...Map.groupBy(named, (it) => it.element).values()].flatMap((same) => same.slice(0, 1));
  return (
    <p class="callout warn failed-elements">
      <strong>
        Steps have failed in {formatCount(failed.length, nounOf(step))} of the loop '{step.id}':
      </strong>{' '}
      {elements.slice(0, NAMED_FAILURES_MAX).map((it) => (
        <a key={it.element} class="clip" href={linkOf(it)} title={it.task.error?.message}>
          {it.element}
        </a>
      ))}
      {elements.length > NAMED_FAILURES_MAX && `and ${formatCount(elements.length - NAMED_FAILURES_MAX)} more`}
      <Button onClick={() => showAll(step)}>Show the errors</Button>
    </p>
  );
}

export function RunName({ run }: { run: Run }) {
  return (
    <span title={`${run.name} ${run.value}`}>
      <a href={href(['instances', idOf(run)])}>{run.name}</a> {run.value}
    </span>
  );
}

function RunStatus({ run }: { run: Run }) {
  if (run.replaced) return <Badge>earlier run</Badge>;
  if (!run.failed || run.instance.status !== 'completed') return <Status of={run.instance.status} />;
  return (
    <Badge tone="bad">
      <Icon name="alert" />
      step failed
    </Badge>
  );
}

const STATUS: Column<Run> = { title: 'Status', width: 132, cell: (run) => <RunStatus run={run} /> };

/** The list in the details of a step. */
export function NestedList({ step }: { step: Step }) {
  const title = TITLES[step.type] ?? '';
  const rows = useMemo(() => inOrder(step.nested, 'failed'), [step.nested]);
  const columns: Column<Run>[] = [{ title: 'Instance', cell: (run) => <RunName run={run} /> }, STATUS];
  return (
    <section class="panel-section">
      <div class="row spread">
        <h3>{title}</h3>
        {isLoop(step) && <Button onClick={() => showAll(step)}>Show all {nounOf(step)}s</Button>}
      </div>
      <Table label={title} columns={columns} rows={rows} rowKey={idOf} />
    </section>
  );
}

function errorsOf({ failures }: Run): string {
  return failures.map(({ element, task }) => `${element} ${task.task_definition_id}: ${task.error?.message ?? ''}`).join('\n');
}

function FailedSteps({ run }: { run: Run }) {
  const { error } = run.failures[0]?.task ?? run.instance;
  const more = run.failures.length - NAMED_FAILURES_MAX;
  return (
    <span title={errorsOf(run)}>
      {run.failures.slice(0, NAMED_FAILURES_MAX).map((it, index) => (
        <span key={it.task.task_instance_id}>
          {index > 0 && ', '}
          <a href={linkOf(it)}>{it.task.task_definition_id}</a>
          {it.element && it.element !== run.value && ` (${it.element})`}
        </span>
      ))}
      {more > 0 && ` and ${formatCount(more)} more`} {error && causeOf(error)}
    </span>
  );
}

function matching(runs: readonly Run[], search: string): readonly Run[] {
  const wanted = search.trim().toLowerCase();
  const textOf = (run: Run) => [run.name, run.value, ...run.workers, errorsOf(run)].join('\n').toLowerCase();
  return wanted ? runs.filter((run) => textOf(run).includes(wanted)) : runs;
}

export function LoopsView({ loops, selected }: { loops: readonly Step[]; selected: Step | undefined }) {
  const step = loops.find((it) => it === selected) ?? loops.find((it) => it.nested.some((run) => run.failed)) ?? loops[0];
  const order = chosenOrder('failed');
  const search = parameter('element');
  const rows = useMemo(() => inOrder(matching(step?.nested ?? [], search), order), [step?.nested, search, order]);
  if (!step) return null;
  const columns: Column<Run>[] = [
    { title: step.type === 'repeat' ? 'Round and its values' : 'Element and its value', cell: (run) => <RunName run={run} /> },
    STATUS,
    { title: 'Failed steps', cell: (run) => <FailedSteps run={run} /> },
    { title: 'Worker', width: 150, cell: (run) => run.workers.join(', ') },
    { title: 'Duration', width: 104, right: true, cell: (run) => formatDuration(lengthOf(run.period)) },
  ];
  return (
    <div class="loop-view stack">
      <div class="row">
        <select aria-label="Loop" value={step.id} onChange={(event) => setParameters({ step: event.currentTarget.value })}>
          {loops.map(({ id }) => (
            <option key={id}>{id}</option>
          ))}
        </select>
        <input
          type="search"
          aria-label="Search the loop"
          placeholder="Value, worker or error"
          value={search}
          onInput={(event) => setParameters({ element: event.currentTarget.value })}
        />
        <OrderChoice value={order} />
        <span class="muted">{formatCount(rows.length, nounOf(step))}</span>
      </div>
      <Table
        key={`${step.id} ${order} ${search}`}
        label={TITLES[step.type] ?? ''}
        columns={columns}
        rows={rows}
        rowKey={idOf}
        empty={<Empty title={search ? `No ${nounOf(step)} matches` : `No ${nounOf(step)}s to show`} />}
      />
    </div>
  );
}
