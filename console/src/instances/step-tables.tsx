// The steps of an instance as a timeline and as a table.
import { formatDuration, formatTime, Time } from '../ui/format.tsx';
import { Icon } from '../ui/icon.tsx';
import { lookOf, Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import type { StepsProps } from './graph.tsx';
import { millisOf, type Instance, type Step, type Task } from './model.ts';

function Steps({ label, columns, steps, selected, onSelect }: StepsProps & { label: string; columns: Column<Step>[] }) {
  return (
    <Table
      label={label}
      columns={columns}
      rows={steps.filter((step) => step.task)}
      rowKey={(step) => step.id}
      selected={(step) => step === selected}
      onRowClick={onSelect}
    />
  );
}

function StepName({ step, onSelect }: { step: Step; onSelect: (step: Step) => void }) {
  return (
    <>
      <button class="link" onClick={() => onSelect(step)}>
        {step.id}
      </button>{' '}
      <span class="muted small">{step.progress}</span>
    </>
  );
}

/** Returns the duration of the last attempt. The pause before another attempt does not count. */
export function durationOf(task: Task | undefined): string {
  const pauses = task?.status === 'pending' && task.attempt > 0;
  const millis = pauses ? undefined : millisOf(task?.started_at, task?.completed_at);
  return millis === undefined ? '' : formatDuration(millis);
}

const DURATION: Column<Step> = { title: 'Duration', width: 104, right: true, cell: (step) => durationOf(step.task) };

export function StepTable(props: StepsProps) {
  const columns: Column<Step>[] = [
    { title: 'Step', cell: (step) => <StepName step={step} onSelect={props.onSelect} /> },
    { title: 'Type', width: 110, cell: (step) => step.type },
    { title: 'Status', width: 120, cell: (step) => <Status of={step.status} /> },
    { title: 'Attempts', width: 80, right: true, cell: (step) => step.task?.attempt || '' },
    { title: 'Started', width: 150, cell: (step) => <Time at={step.task?.started_at} /> },
    DURATION,
  ];
  return <Steps label="Steps" columns={columns} {...props} />;
}

interface Span {
  from: number;
  millis: number;
}

function Bars({ step, span }: { step: Step; span: Span }) {
  const last = durationOf(step.task) && step.task ? [{ ...step.task, status: step.status }] : [];
  const attempts = [...step.pastAttempts.map((it) => ({ ...it, status: 'failed' })), ...last];
  const share = (millis: number) => `${Math.min(100, Math.max(0, (100 * millis) / span.millis))}%`;
  return (
    <div class="bars">
      {attempts.map(({ started_at: start, completed_at: end, status }, index) => (
        <span
          key={index}
          class={lookOf(status)[0]}
          title={`${status}, from ${formatTime(start ?? '', true)}`}
          style={{ left: share(Date.parse(start ?? '') - span.from), width: share(millisOf(start, end) ?? 0) }}
        />
      ))}
    </div>
  );
}

export function Timeline({ instance, ...props }: StepsProps & { instance: Instance }) {
  const from = Date.parse(instance.created_at);
  const span = { from, millis: Math.max(1, millisOf(instance.created_at, instance.completed_at) ?? 0) };
  const axis = (
    <span class="row spread">
      <span>{formatTime(from, true)}</span>
      <span>+ {formatDuration(span.millis)}</span>
    </span>
  );
  const name = (step: Step) => (
    <>
      <span class={`step-mark toned ${lookOf(step.status)[0]}`} role="img" aria-label={step.status}>
        <Icon name={lookOf(step.status)[1]} />
      </span>
      <StepName step={step} onSelect={props.onSelect} />
    </>
  );
  const columns: Column<Step>[] = [
    { title: 'Step', width: 190, cell: name },
    { title: 'Time', head: axis, cell: (step) => <Bars step={step} span={span} /> },
    DURATION,
  ];
  return <Steps label="Timeline" columns={columns} {...props} />;
}
