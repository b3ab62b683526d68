// Starts an action on all instances that match a filter. A dry run with the same options comes first.
import { useState } from 'preact/hooks';
import { idempotencyKey, PayloadFields, readPayload } from '../instances/fields.tsx';
import { RepairDialog, type Acceptance, type Trial, type Values } from '../repairs/dialog.tsx';
import { CancelOptions, carryLines, MoveOptions, ReasonField } from '../repairs/options.tsx';
import { api, type Schema } from '../shell/api.ts';
import { Choice, Field } from '../ui/controls.tsx';
import { Outcome, POLL_MILLIS, ProgressDialog, readAgain, stop, type BulkAction } from './progress.tsx';
import { ACTIONS, describeFilter, type Kind } from './words.ts';

interface StartProps {
  /** The actions that the user can choose. */
  kinds: readonly [Kind, ...Kind[]];
  filter: Schema<'BulkFilter'>;
  onClose: () => void;
}

function carryOf(text: string): Record<string, string> | undefined {
  const values = new Map<string, string>();
  for (const line of carryLines(text)) {
    const [head = '', ...expression] = line.split('=');
    const name = head.trim();
    if (values.has(name)) throw new Error(`The carried value ${name} is given twice. Give it once.`);
    values.set(name, expression.join('='));
  }
  return values.size > 0 ? Object.fromEntries(values) : undefined;
}

function optionsOf(kind: Kind, value: Values) {
  const text = (name: string) => value(name).trim() || undefined;
  switch (kind) {
    case 'cancel':
      return { reason: text('reason'), now: value('now') !== '' };
    case 'pause':
      return { reason: text('reason') };
    case 'signal':
      return { name: text('name'), step: text('step'), payload: readPayload({}, value) };
    case 'retry':
      return { from: text('from') };
    case 'move':
    case 'move_and_retry':
      return { to: text('to'), run: value('run').match(/[^,\s]+/g) ?? undefined, carry: carryOf(value('carry')) };
    case 'restart':
    case 'discard':
    case 'resume':
      return {};
  }
}

function Options({ kind }: { kind: Kind }) {
  switch (kind) {
    case 'cancel':
      return <CancelOptions />;
    case 'signal':
      return (
        <div class="filters">
          <Field label="Name">
            <input name="name" required />
          </Field>
          <Field label="Step (optional)" hint="Only this wait takes the signal. It must be open.">
            <input name="step" />
          </Field>
          <PayloadFields declared={{}} />
        </div>
      );
    case 'retry':
      return (
        <Field label="From task (optional)" hint="It runs again, with all tasks after it.">
          <input name="from" />
        </Field>
      );
    case 'move':
    case 'move_and_retry':
      return <MoveOptions />;
    case 'restart':
    case 'discard':
    case 'pause':
    case 'resume':
      return null;
  }
}

export function FilterActionDialog(props: StartProps) {
  const [started, setStarted] = useState<BulkAction>();
  return started ? (
    <ProgressDialog of={started} onClose={props.onClose} />
  ) : (
    <StartDialog {...props} onStart={setStarted} />
  );
}

/** Waits for the end of a dry run. Only a few actions can run at once, so one that nobody waits for is stopped. */
async function endOf(started: BulkAction, signal: AbortSignal): Promise<BulkAction> {
  let action = await readAgain(started);
  while (action.status === 'running') {
    if (signal.aborted) return stop(action);
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    action = await readAgain(started);
  }
  return action;
}

function trialOf(kind: Kind, filter: Schema<'BulkFilter'>, onStart: (action: BulkAction) => void): Trial {
  const all = Object.keys(filter).length === 0;
  function bodyOf(value: Values, accept_effects: Acceptance) {
    return { action: kind, filter, all, rate: Number(value('rate')), ...optionsOf(kind, value), accept_effects };
  }
  return async (options, tried, signal) => {
    const started = await api('post', '/api/v1/bulk-actions', { body: { ...bodyOf(options, tried), dry_run: true } });
    const found = await endOf(started, signal);
    // After a lost answer, the same key finds the action that has started.
    const headers = { 'Idempotency-Key': idempotencyKey() };
    return {
      effects: found.effects,
      count: found.status === 'completed' ? found.done + (found.dead_letters ?? 0) : 0,
      report: <Outcome of={found} warnings={started.warnings} />,
      async apply(acceptance, value) {
        const body = { ...bodyOf(value, acceptance), confirms: found.bulk_action_id };
        onStart(await api('post', '/api/v1/bulk-actions', { body, headers }));
        return false;
      },
    };
  };
}

function StartDialog({ kinds, filter, onStart, onClose }: StartProps & { onStart: (action: BulkAction) => void }) {
  const [kind, setKind] = useState(kinds[0]);
  const { verb, danger } = ACTIONS[kind];
  const all = Object.keys(filter).length === 0;
  const words = { title: `${kinds.length > 1 ? 'Act on' : verb} all that match`, action: `${verb} them`, danger };
  const options = Object.fromEntries(kinds.map((it) => [it, ACTIONS[it].verb]));
  const settings = (
    <div class="filters">
      {(kind === 'cancel' || kind === 'pause') && <ReasonField />}
      <Field label="Instances per second">
        <input name="rate" type="number" min={1} max={10_000} defaultValue="100" required />
      </Field>
    </div>
  );
  return (
    <RepairDialog {...words} dryRun={trialOf(kind, filter, onStart)} settings={settings} onClose={onClose}>
      <p class={all ? 'callout warn' : 'callout neutral'}>
        {all ? 'No filter is set, so this concerns all workflows.' : `Filter: ${describeFilter(filter)}`}
      </p>
      {kinds.length > 1 && (
        <div class="row">
          <Choice label="Action" options={options} value={kind} onChange={setKind} />
          {!filter.workflow && <span class="muted small">To move instances, filter by their workflow.</span>}
        </div>
      )}
      <Options key={kind} kind={kind} />
    </RepairDialog>
  );
}
