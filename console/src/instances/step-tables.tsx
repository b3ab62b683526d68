// The steps of an instance as a table.
import { formatDuration, Time } from '../ui/format.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import type { StepsProps } from '../graph/graph.tsx';
import { millisOf, type Step, type Task } from './model.ts';

export function StepName({ step, onSelect }: { step: Step; onSelect: (step: Step) => void }) {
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

export function StepTable({ steps, selected, onSelect }: StepsProps) {
  const columns: Column<Step>[] = [
    { title: 'Step', cell: (step) => <StepName step={step} onSelect={onSelect} /> },
    { title: 'Type', width: 110, cell: (step) => step.type },
    { title: 'Status', width: 120, cell: (step) => <Status of={step.status} /> },
    { title: 'Attempts', width: 80, right: true, cell: (step) => step.task?.attempt || '' },
    { title: 'Started', width: 150, cell: (step) => <Time at={step.task?.started_at} /> },
    { title: 'Duration', width: 104, right: true, cell: (step) => durationOf(step.task) },
  ];
  return (
    <Table
      label="Steps"
      columns={columns}
      rows={steps.filter((step) => step.task)}
      rowKey={(step) => step.id}
      selected={(step) => step === selected}
      onRowClick={onSelect}
    />
  );
}
