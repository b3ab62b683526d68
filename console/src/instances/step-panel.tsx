// Everything about one step: its error or wait, input, result, attempts, log lines and nested instances.
import type { ComponentChildren } from 'preact';
import { LogTail, useLiveLog } from '../logs/lines.tsx';
import { NestedList } from '../loops/elements.tsx';
import { RetryFrom, StepRepairs } from '../repairs/step.tsx';
import { api, ApiError } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { dataHidden } from '../shell/session.ts';
import { Failure, noteSentence } from '../ui/failure.tsx';
import { Hidden, Loaded } from '../ui/feedback.tsx';
import { formatDuration, formatTimesIn, Time } from '../ui/format.tsx';
import { Json } from '../ui/json.tsx';
import { Facts } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Who } from '../ui/who.tsx';
import { Conditions } from '../graph/graph.tsx';
import { millisOf, runsNested, type Instance, type Step, type Task } from './model.ts';
import { durationOf } from './step-tables.tsx';

const PARTS = { main: '', undo: ' (undo)', on_failure: ' (on failure)' };
const STEPS_WITHOUT_WORKER = ['wait', 'fail', 'finish', 'detached', 'switch'];

function Section({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section class="panel-section">
      <h3>{title}</h3>
      {children}
    </section>
  );
}

export function StepPanel({ instance, step, onChange }: { instance: Instance; step: Step; onChange: () => void }) {
  const { task } = step;
  const client = task?.answered_by ?? task?.assigned_worker;
  const isTask = !runsNested(step.type) && !STEPS_WITHOUT_WORKER.includes(step.type);
  return (
    <aside class="step-panel card" aria-label={`Step ${step.id}`}>
      <div class="card-head">
        <h2 class="clip">{step.id}</h2>
        <span class="grow">{task && <Status of={step.status} />}</span>
        <RetryFrom instance={instance} step={step} onChange={onChange} />
      </div>
      <div class="card-body stack" role="group" aria-label="Details" tabIndex={0}>
        {task?.waiting_for && <p class="callout warn">Waits for {formatTimesIn(task.waiting_for)}.</p>}
        <Failure of={task?.error} />
        {noteSentence(task?.error) && <p class="muted">{noteSentence(task?.error)}</p>}
        <StepRepairs instance={instance} step={step} onChange={onChange} />
        <Facts
          of={{
            Type: step.type + PARTS[step.part],
            Progress: step.progress,
            [step.type === 'wait' ? 'Answered by' : 'Worker']: client && <Who of={client} />,
            Attempt: task?.attempt || undefined,
            Started: task?.started_at && <Time at={task.started_at} millis />,
            Duration: durationOf(task),
          }}
        />
        <Conditions of={step} />
        {step.nested.length > 0 && <NestedList step={step} />}
        {task && task.attempt > 0 && <LastLog task={task} />}
        {task && dataHidden.value && (
          <Section title="Input and result">
            <Hidden />
          </Section>
        )}
        {task && isTask && !dataHidden.value && <Input instance={instance} step={step} />}
        {task?.result != null && !dataHidden.value && (
          <Section title="Result">
            <Json label="Result" value={task.result} />
          </Section>
        )}
        {step.pastAttempts.length > 0 && <PastAttempts step={step} />}
      </div>
    </aside>
  );
}

/** Searches the definition of a workflow, at any depth, for the parameters of a task. */
function parametersIn(definition: unknown, id: string): unknown {
  if (typeof definition !== 'object' || definition === null) return undefined;
  const { params, ...rest } = definition as Record<string, unknown>;
  if (rest.id === id && 'task' in rest) return params ?? {};
  return Object.values(rest).reduce((found, value) => found ?? parametersIn(value, id), undefined);
}

async function loadInput(instance: Instance, { id, task }: Step): Promise<{ input?: unknown; parameters?: unknown }> {
  if (task?.attempt) {
    const path = { id: task.task_instance_id };
    // A dead letter is kept longer than the history of its tasks.
    const sent = await api('get', '/api/v1/tasks/{id}', { path, verbatim: true }).catch((error: unknown) => {
      if (!(error instanceof ApiError && error.status === 404)) throw error;
    });
    if (sent && sent.input !== undefined) return { input: sent.input };
  }
  const path = { id: instance.workflow_instance_id };
  const graph = await api('get', '/api/v1/instances/{id}/graph', { path, query: { input_of: id }, verbatim: true });
  const input = graph.steps.find((step) => step.task_definition_id === id)?.input;
  if (input !== undefined) return { input };
  const workflow = await api('get', '/api/v1/workflows/{id}', { path: { id: instance.workflow_id } }).catch(() => null);
  return { parameters: workflow?.version === instance.workflow_version ? parametersIn(workflow, id) : undefined };
}

function Input({ instance, step }: { instance: Instance; step: Step }) {
  const load = useLoad(
    () => loadInput(instance, step),
    [step.id, step.status, step.task?.attempt, instance.workflow_version],
  );
  const why = step.task?.attempt
    ? 'The node has not kept the input, for example because it was empty or large.'
    : 'The task has not run.';
  return (
    <Section title="Input">
      <Loaded from={load}>
        {({ input, parameters }) =>
          input !== undefined ? (
            <Json label="Input" value={input} />
          ) : (
            <>
              <p class="muted small">
                {why} {parameters !== undefined && 'These are the parameters in the workflow.'}
              </p>
              {parameters !== undefined && <Json label="Parameters" value={parameters} />}
            </>
          )
        }
      </Loaded>
    </Section>
  );
}

function LastLog({ task }: { task: Task }) {
  const { last } = useLiveLog(task);
  if (!last.log) return null;
  return (
    <section class="panel-section">
      <LogTail of={last} />
    </section>
  );
}

function PastAttempts({ step }: { step: Step }) {
  return (
    <Section title="Earlier attempts">
      {step.pastAttempts.toReversed().map((attempt) => (
        <div class="attempt" key={attempt.attempt}>
          <p>
            <span class="strong">{attempt.attempt}.</span> <span class="toned bad">{attempt.error.code}</span>{' '}
            {attempt.error.message}
          </p>
          <p class="muted small">
            <Time at={attempt.started_at} millis /> ·{' '}
            {formatDuration(millisOf(attempt.started_at, attempt.completed_at) ?? 0)} · {attempt.assigned_worker}
          </p>
          <LogTail of={attempt} past />
        </div>
      ))}
    </Section>
  );
}
