// Starts an action on all instances that match a filter. A dry run with the same options comes first.
import { useEffect, useRef, useState } from 'preact/hooks';
import { idempotencyKey, PayloadFields, readPayload } from '../instances/fields.tsx';
import { AcceptUnrecorded, confirmation } from '../instances/unrecorded.tsx';
import { api, type Schema } from '../shell/api.ts';
import { dataHidden } from '../shell/session.ts';
import { Choice, Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { Problem } from '../ui/feedback.tsx';
import { Outcome, ProgressDialog, stop, useProgress, type BulkAction } from './progress.tsx';
import { ACTIONS, CARRY_HINT, carryLines, describeFilter, isMove, type Kind } from './words.ts';

type Values = (name: string) => string;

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
    case 'discard':
    case 'resume':
      return {};
  }
}

function Options({ kind }: { kind: Kind }) {
  return (
    <div class="filters">
      {(kind === 'cancel' || kind === 'pause') && (
        <Field label="Reason (optional)">
          <input name="reason" maxLength={500} />
        </Field>
      )}
      {kind === 'cancel' && (
        <label class="row">
          <input name="now" type="checkbox" /> End at once, without undoing tasks
        </label>
      )}
      {kind === 'signal' && (
        <>
          <Field label="Name">
            <input name="name" required />
          </Field>
          <Field label="Step (optional)" hint="Only this wait takes the signal. It must be open.">
            <input name="step" />
          </Field>
          <PayloadFields declared={{}} />
        </>
      )}
      {kind === 'retry' && (
        <Field label="From task (optional)" hint="It runs again, with all tasks after it.">
          <input name="from" />
        </Field>
      )}
      {isMove(kind) && (
        <>
          <Field label="Version">
            <input name="to" type="number" min={1} placeholder="latest" />
          </Field>
          <Field label="New steps to run (optional)" hint="Ids with commas. They run although their place has passed.">
            <input name="run" />
          </Field>
          {!dataHidden.value && (
            <Field label="Carried values (optional)" hint={CARRY_HINT}>
              <textarea name="carry" rows={2} spellcheck={false} />
            </Field>
          )}
        </>
      )}
    </div>
  );
}

export function FilterActionDialog(props: StartProps) {
  const [started, setStarted] = useState<BulkAction>();
  return started ? (
    <ProgressDialog of={started} onClose={props.onClose} />
  ) : (
    <StartDialog {...props} onStart={setStarted} />
  );
}

/** Holds the dry run for the current options. `key` identifies the one real action that may follow it. */
function useDryRun() {
  const [tried, setTried] = useState<{ action: BulkAction; key: string }>();
  const { data, error } = useProgress(tried?.action);
  const edits = useRef(0);
  async function begin(request: () => Promise<BulkAction>): Promise<void> {
    const before = edits.current;
    const action = await request();
    if (edits.current === before) setTried({ action, key: idempotencyKey() });
  }
  function forget(): void {
    edits.current++;
    setTried(undefined);
  }
  const ready = data?.status === 'completed' && data.done > 0;
  return { data, error, begin, forget, key: ready ? tried?.key : undefined };
}

function StartDialog({ kinds, filter, onStart, onClose }: StartProps & { onStart: (action: BulkAction) => void }) {
  const [kind, setKind] = useState(kinds[0]);
  const dryRun = useDryRun();
  const { verb, text, danger } = ACTIONS[kind];
  const all = Object.keys(filter).length === 0;
  async function submit(value: Values): Promise<false> {
    const given = confirmation(value('unrecorded') !== '');
    const body = { action: kind, filter, all, rate: Number(value('rate')), ...optionsOf(kind, value), ...given };
    if (dryRun.key) {
      onStart(await api('post', '/api/v1/bulk-actions', { body, headers: { 'Idempotency-Key': dryRun.key } }));
    } else if (dryRun.data?.status !== 'running') {
      await dryRun.begin(() => api('post', '/api/v1/bulk-actions', { body: { ...body, dry_run: true } }));
    }
    return false;
  }
  function choose(chosen: Kind): void {
    dryRun.forget();
    setKind(chosen);
  }
  const title = `${kinds.length > 1 ? 'Act on' : verb} all that match`;
  const options = Object.fromEntries(kinds.map((it) => [it, ACTIONS[it].verb]));
  const ready = dryRun.key !== undefined;
  return (
    <FormDialog
      wide
      title={title}
      action={ready ? `${verb} them` : 'Dry run'}
      danger={ready && danger}
      onSubmit={submit}
      onClose={onClose}
    >
      <p class={all ? 'callout warn' : 'callout neutral'}>
        {all ? 'No filter is set, so this concerns all workflows.' : `Filter: ${describeFilter(filter)}`}
      </p>
      {kinds.length > 1 && (
        <div class="row">
          <Choice label="Action" options={options} value={kind} onChange={choose} />
          {!filter.workflow && <span class="muted small">To move instances, filter by their workflow.</span>}
        </div>
      )}
      <p>{text}</p>
      <div key={kind} onInput={dryRun.forget}>
        <Options kind={kind} />
        {(kind === 'retry' || isMove(kind)) && <AcceptUnrecorded />}
      </div>
      <div class="filters">
        <Field label="Instances per second">
          <input name="rate" type="number" min={1} max={10_000} defaultValue="100" required />
        </Field>
      </div>
      {dryRun.data && <DryRun of={dryRun.data} />}
      <Problem error={dryRun.error} />
    </FormDialog>
  );
}

function DryRun({ of }: { of: BulkAction }) {
  const latest = useRef(of);
  latest.current = of;
  // Only a few actions can run at once, so a dry run that nobody waits for must not go on.
  useEffect(() => () => void (latest.current.status === 'running' && stop(latest.current).catch(() => null)), []);
  return (
    <div class="stack bulk">
      <Outcome of={of} />
      {of.status === 'completed' && (
        <p class="muted">
          Nothing has changed yet. The action takes the instances that match at its start.
          {!isMove(of.action) && ' This dry run does not predict refusals.'}
        </p>
      )}
    </div>
  );
}
