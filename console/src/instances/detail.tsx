// The page of one instance.
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { UnusedRequests } from '../dead-letters/request-causes.tsx';
import { LogView } from '../logs/view.tsx';
import { FailuresNote, IncompleteNote, isLoop, LoopsView } from '../loops/elements.tsx';
import { RunTree, valueOf } from '../loops/runs.ts';
import { Timeline } from '../loops/timeline.tsx';
import { useReasonOfPause } from '../pauses/notice.tsx';
import { api } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { useLoad, usePolling } from '../shell/load.ts';
import { href, parameter, setParameters } from '../shell/router.ts';
import { dataHidden } from '../shell/session.ts';
import { Tabs } from '../ui/controls.tsx';
import { Failure } from '../ui/failure.tsx';
import { Hidden, Loaded, Problem } from '../ui/feedback.tsx';
import { formatCount, formatDuration, formatTimesIn, Time } from '../ui/format.tsx';
import { Json } from '../ui/json.tsx';
import { Card, Facts, Page } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Who } from '../ui/who.tsx';
import { Actions } from './actions.tsx';
import { Advice } from './advice.tsx';
import { useBlocks } from './blocks.ts';
import { withHandledTimeouts, type Chart } from '../graph/chart.ts';
import { ClockNotice } from './clock.tsx';
import { EffectsNote, StandingEffects, StrandedNote, UncountedNote } from './effects.tsx';
import { EndReasonLink, OuterRepair, Troubles } from './ending.tsx';
import { Graph } from '../graph/graph.tsx';
import { Labels } from './labels.tsx';
import {
  isDeadLetter,
  isOpen,
  isOutdated,
  isPart,
  millisOf,
  mostTelling,
  stepsOf,
  withBlockSteps,
  withInnerSteps,
  type Instance,
  type Step,
} from './model.ts';
import { loadNested, stageOf, type Nested } from './nested.ts';
import { StepPanel } from './step-panel.tsx';
import { StepTable } from './step-tables.tsx';
import { WaitingSignals } from './waiting-signals.tsx';

const EVENT_PAUSE_MILLIS = 300;
/** Reasons of waits and the states of child workflows change without an event of this instance. So does a discard. */
const POLL_MILLIS = 3000;

async function loadInstance(id: string) {
  const [instance, graph] = await Promise.all([
    api('get', '/api/v1/instances/{id}', { path: { id }, verbatim: true }),
    api('get', '/api/v1/instances/{id}/graph', { path: { id } }),
  ]);
  return { instance, graph: graph.steps, chart: graph.chart };
}

export function InstancePage({ id }: { id: string }) {
  const load = useLoad(() => loadInstance(id), [id]);
  const instance = load.data?.instance;
  const known = useRef<Nested | undefined>(undefined);
  const nested = useLoad(async () => instance && (known.current = await loadNested(instance, known.current)), [id]);
  const tree = useMemo(() => new RunTree(nested.data), [nested.data]);
  const open = instance !== undefined && isOpen(instance);
  const letter = instance !== undefined && isDeadLetter(instance);
  useReloadOnEvents({ workflow_instance_id: id }, load.reload, EVENT_PAUSE_MILLIS);
  useEffect(nested.reload, [instance && stageOf(instance), instance?.status]);
  usePolling(load.reload, open || letter ? POLL_MILLIS : undefined);
  usePolling(nested.reload, open ? POLL_MILLIS : undefined);
  const steps = useMemo(
    () => (load.data ? withHandledTimeouts(stepsOf(load.data.instance, load.data.graph, tree), load.data.chart) : []),
    [load.data, tree],
  );
  return (
    <Page
      fill
      title={instance ? titleOf(instance) : 'Instance'}
      parent={{ title: 'Instances', href: href(['instances']) }}
      badges={instance && <Badges instance={instance} />}
      actions={instance && <Actions instance={instance} onChange={load.reload} />}
    >
      <Loaded from={load}>
        {({ instance, graph, chart }) => (
          <>
            <Summary instance={instance} />
            {open && <ClockNotice />}
            <State instance={instance} steps={steps} />
            <Problem error={nested.error} />
            {graph.length === 0 && steps.length > 1 && (
              <p class="callout neutral">
                The node does not have this version of the workflow, so the graph shows no order.
              </p>
            )}
            {!nested.data && !nested.error && steps.some(isLoop) && <p class="muted">Loading the loops…</p>}
            {!tree.complete && <IncompleteNote />}
            <Views instance={instance} steps={steps} chart={chart} tree={tree} onChange={load.reload} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function titleOf(instance: Instance): string {
  const detail = isPart(instance) ? instance.parent_task : instance.business_key;
  return detail ? `${instance.workflow_id} · ${detail}` : instance.workflow_id;
}

function Badges({ instance }: { instance: Instance }) {
  return (
    <>
      <Status of={instance.status} />
      {instance.paused?.stopped && <Status of="paused" />}
    </>
  );
}

function Summary({ instance }: { instance: Instance }) {
  const { parent_instance_id: parent, rule_id: rule, message_id: message, planned_at: planned } = instance;
  return (
    <Facts
      across
      of={{
        Id: <span class="mono">{instance.workflow_instance_id}</span>,
        Workflow: <a href={href(['workflows', instance.workflow_id])}>{instance.workflow_id}</a>,
        Version: isOutdated(instance) ? (
          <span class="toned warn">
            {instance.workflow_version}, latest is {instance.latest_workflow_version}
          </span>
        ) : (
          instance.workflow_version
        ),
        'Reason of the end': instance.end_reason && <EndReasonLink instance={instance} />,
        Value: isPart(instance) && valueOf(instance.input),
        Labels: instance.labels && <Labels of={instance.labels} />,
        'Paused by': instance.paused?.who && <Who of={instance.paused.who} />,
        Parent: parent && <a href={href(['instances', parent])}>Open the parent</a>,
        [planned ? 'Schedule' : 'Rule']: rule && (
          <a href={href(['rules', planned ? 'schedule' : 'rule', rule])}>{rule}</a>
        ),
        Message: rule && !planned && <a href={href(['messages', message], { at: instance.created_at })}>{message}</a>,
        Created: <Time at={instance.created_at} />,
        Duration: formatDuration(millisOf(instance.created_at, instance.completed_at) ?? 0),
      }}
    />
  );
}

/** Says why the instance has failed, or why it does not go on. */
function State({ instance, steps }: { instance: Instance; steps: readonly Step[] }) {
  const discarded = instance.status === 'failed' && !instance.parent_instance_id && !isDeadLetter(instance);
  return (
    <>
      <Failure of={instance.error} />
      <Troubles instance={instance} />
      <OuterRepair instance={instance} />
      {!isOpen(instance) && <InnerCause instance={instance} />}
      <EffectsNote instance={instance} onShow={() => setParameters({ view: 'effects' })} />
      <StrandedNote instance={instance} />
      <UncountedNote instance={instance} />
      {discarded && <p class="callout neutral">The instance is not a dead letter any more, so it cannot be retried.</p>}
      {isOpen(instance) && <Reason instance={instance} steps={steps} />}
      <WaitingSignals of={instance} />
      {!isPart(instance) && <UnusedRequests instance={instance} />}
      <Advice instance={instance} />
      {instance.violations?.map(({ pointer, reason }) => (
        <p key={pointer} class="callout warn">
          Input {pointer}: {reason}
        </p>
      ))}
      {instance.condition_faults?.map(({ task_definition_id: step, message }) => (
        <p key={`${step} ${message}`} class="callout warn">
          Condition of {step}: {message}
        </p>
      ))}
    </>
  );
}

/** Leads to the failed step in a loop, a block or a child workflow. */
function InnerCause({ instance: { reason, workflow_instance_id: id } }: { instance: Instance }) {
  if (!reason || reason.workflow_instance_id === id) return null;
  const { workflow_instance_id: cause, task_definition_id: step } = reason;
  return (
    <p class="callout neutral">
      The cause is the step <a href={href(['instances', cause], { step })}>{step}</a>.
    </p>
  );
}

function sentenceOf(message: string, step: string | undefined): string {
  // The node hides only the reasons that quote an error.
  if (message === '[hidden]') return `Step '${step ?? ''}' has failed; the text of its error is hidden`;
  return step ? message.charAt(0).toUpperCase() + message.slice(1) : `The instance ${message}`;
}

function Reason({ instance, steps }: { instance: Instance; steps: readonly Step[] }) {
  const { reason } = instance;
  const why = useReasonOfPause(instance.paused);
  if (!reason) return null;
  const { message, workflow_instance_id: cause, task_definition_id: step } = reason;
  const nested = cause !== instance.workflow_instance_id;
  const sentence = sentenceOf(message, step);
  const others = step && !nested ? steps.filter((it) => it.waits && it.id !== step) : [];
  const calm = reason.kind === 'running' ? 'info' : 'warn';
  return (
    <p class={`callout ${reason.needs_attention ? 'bad' : calm}`}>
      {formatTimesIn(sentence).replace(/\.?$/, '.')}
      {why && ` Reason: ${why}`}
      {others.length > 0 && ` Also waiting: ${formatCount(others.length, 'other step')}.`}{' '}
      {nested && <a href={href(['instances', cause], { step })}>Open this step</a>}
    </p>
  );
}

function Data({ instance }: { instance: Instance }) {
  return (
    <div class="columns instance-data">
      <Card title="Input">
        <Json label="Input" value={instance.input} />
      </Card>
      {(instance.state ?? instance.state_error) && (
        <Card title="State">
          {instance.state ? <Json label="State" value={instance.state} /> : <p>{instance.state_error}</p>}
        </Card>
      )}
      <Card title="Output">
        {instance.output == null ? (
          <p class="muted">There is no output.</p>
        ) : (
          <Json label="Output" value={instance.output} />
        )}
      </Card>
    </div>
  );
}

function Views(props: { instance: Instance; steps: readonly Step[]; chart?: Chart; tree: RunTree; onChange: () => void }) {
  const { instance, tree, onChange } = props;
  const { steps, error } = useBlocks(props.steps, tree);
  const all = withBlockSteps(steps);
  const loops = all.filter(isLoop);
  const attempted = all.filter((step) => step.task?.attempt);
  const views = {
    graph: 'Graph',
    timeline: 'Timeline',
    table: 'Table',
    ...(loops.length > 0 && { loops: 'Loops' }),
    ...(attempted.length > 0 && { log: 'Log' }),
    effects: 'Effects',
    data: 'Input and output',
  };
  const view = (Object.keys(views) as (keyof typeof views)[]).find((it) => it === parameter('view')) ?? 'graph';
  const named = all.find((step) => step.id === parameter('step'));
  const asked = withInnerSteps(steps).find((step) => step.id === parameter('step'));
  // The timeline needs the whole width, so it shows the details of a step only on request.
  const selected = view === 'timeline' ? asked : (asked ?? mostTelling(steps) ?? steps[0]);
  const shown = { steps, selected, onSelect: (step: Step) => setParameters({ step: step.id, attempt: '' }) };
  return (
    <>
      {loops.map((step) => (
        <FailuresNote key={step.id} step={step} />
      ))}
      <Tabs label="View" options={views} value={view} onChange={(chosen) => setParameters({ view: chosen })}>
        <Problem error={error} />
        {view === 'loops' && <LoopsView loops={loops} selected={named} />}
        {view === 'log' && (dataHidden.value ? <Hidden /> : <LogView steps={attempted} selected={named} />)}
        {view === 'effects' && <StandingEffects instance={instance} />}
        {view === 'data' && (dataHidden.value ? <Hidden /> : <Data instance={instance} />)}
        {['graph', 'timeline', 'table'].includes(view) && (
          <div class="split">
            {view === 'graph' && <Graph chart={props.chart} {...shown} />}
            {view === 'timeline' && <Timeline instance={instance} tree={tree} {...shown} />}
            {view === 'table' && <StepTable {...shown} />}
            {selected && (
              <StepPanel
                key={`${selected.id} ${selected.block?.workflow_instance_id}`}
                instance={selected.block ?? instance}
                step={selected}
                onChange={onChange}
              />
            )}
          </div>
        )}
      </Tabs>
    </>
  );
}
