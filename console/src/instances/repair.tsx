// The ways to go on after a failure that a retry does not solve.
import { useEffect, useState } from 'preact/hooks';
import { api } from '../shell/api.ts';
import { formatJson, readJson } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { navigate } from '../shell/router.ts';
import { dataHidden, may } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { DryRunEffects } from './dry-run.tsx';
import { describeEffects } from './effects.tsx';
import { isDeadLetter, runsNested, type Instance, type Step } from './model.ts';
import { confirming } from './unrecorded.tsx';

interface RepairProps {
  instance: Instance;
  step: Step;
  onChange: () => void;
}

export function Repairs(props: RepairProps) {
  const { instance, step } = props;
  const [kind, setKind] = useState<'skip' | 'complete'>();
  if (!isDeadLetter(instance) || step.status !== 'failed' || !may('repairInstance')) return null;
  return (
    <div class="row">
      <Button icon="skip" onClick={() => setKind('skip')}>
        Skip the step
      </Button>
      {!['wait', 'fail', 'finish', 'detached'].includes(step.type) && (
        <Button icon="check" onClick={() => setKind('complete')}>
          Supply a result
        </Button>
      )}
      {kind && <RepairDialog {...props} skip={kind === 'skip'} onClose={() => setKind(undefined)} />}
    </div>
  );
}

function RepairDialog({
  instance,
  step,
  skip,
  onChange,
  onClose,
}: RepairProps & { skip: boolean; onClose: () => void }) {
  async function repair(value: (name: string) => string): Promise<void> {
    const place = value('step').trim() || step.id;
    const body = skip ? { skip: place } : { complete: place, result: readJson(value('result'), 'The result') };
    const path = { id: instance.workflow_instance_id };
    const { warnings } = await confirming((query) =>
      api('post', '/api/v1/instances/{id}/repair', { path, query, body }),
    );
    notify(`The instance continues after ${place}.`);
    warnings?.forEach(notify);
    onChange();
  }
  const title = skip ? `Skip ${step.id}` : `Supply a result for ${step.id}`;
  return (
    <FormDialog title={title} action={skip ? 'Skip' : 'Continue'} onSubmit={repair} onClose={onClose}>
      <p>The step does not run again. The instance continues {skip ? 'without a result of it' : 'with this result'}.</p>
      {(step.part === 'undo' || (runsNested(step.type) && instance.reason?.kind === 'undo_failed')) && (
        <p class="callout warn">
          If you go on after a failed undo, the effect of its task counts as undone. So first reverse it by hand.
        </p>
      )}
      {runsNested(step.type) && (
        <Field label="Step" hint="For a step inside of this one, enter its id, or its place such as each[3].charge.">
          <input name="step" required defaultValue={step.id} />
        </Field>
      )}
      {!skip && (
        <Field label="Result" hint="Any JSON value.">
          <textarea name="result" required rows={6} spellcheck={false} />
        </Field>
      )}
    </FormDialog>
  );
}

const RESTART_KINDS = ['repeat', 'compensate', 'uncounted', 'withheld', 'forget'];

/** Shows what a restart leaves behind, and offers the signals that it would withhold. */
function RestartEffects({ instance, input, undo }: { instance: Instance; input: string; undo: boolean }) {
  // The restart itself reports an input that is invalid or refused.
  const { data = [], reload } = useLoad(async () => {
    const body = { input: readJson(input, 'The input'), dry_run: true, keep_detached: true, undo };
    const path = { id: instance.workflow_instance_id };
    const { effects } = await api('post', '/api/v1/instances/{id}/restart', { path, body });
    return effects?.filter((it) => RESTART_KINDS.includes(it.kind));
  }, []);
  // The clean-up reloads after a change, but not at the start: the audit log records each dry run.
  useEffect(() => reload, [input, undo]);
  return (
    <>
      <DryRunEffects of={data} />
      {data.some((it) => it.kind === 'withheld') && (
        <label class="row">
          <input name="resend" type="checkbox" /> Take these signals again if their senders repeat them. Their effects
          can then happen twice
        </label>
      )}
    </>
  );
}

export function StartAgainDialog({ instance, onClose }: { instance: Instance; onClose: () => void }) {
  const [first] = useState(() => (dataHidden.value ? '' : formatJson(instance.input)));
  // The status changes while the undo tasks run.
  const [failed] = useState(instance.status === 'failed');
  const [undo, setUndo] = useState(false);
  const [entered, setEntered] = useState(first);
  const effects = describeEffects(instance);
  async function start(value: (name: string) => string): Promise<void> {
    const path = { id: instance.workflow_instance_id };
    const input = value('input') === '' ? undefined : readJson(value('input'), 'The input');
    const resend = value('resend') !== '';
    const flags = { undo, keep_detached: value('keep') !== '', resend_signals: resend };
    const started =
      failed || resend || (input !== undefined && formatJson(input) !== first)
        ? await api('post', '/api/v1/instances/{id}/restart', { path, body: { input, ...flags } })
        : await api('post', '/api/v1/instances/{id}/retry', { path });
    started.warnings?.forEach(notify);
    navigate(['instances', started.workflow_instance_id]);
  }
  const keepsHidden = dataHidden.value && !failed;
  const hiddenNote = dataHidden.value ? ' The old input is hidden, because you may not read data.' : '';
  return (
    <FormDialog wide title="Start again" action="Start" onSubmit={start} onClose={onClose}>
      <p>A new instance starts with this input. Its tasks run again, but detached instances stay as they are.</p>
      {!undo && (failed || effects) && (
        <p class="callout warn">
          {failed && 'The failed instance is discarded. '}Its tasks are not undone, so a payment can be made twice.{' '}
          {effects}
        </p>
      )}
      {failed && (
        <label class="row">
          <input type="checkbox" checked={undo} onChange={(event) => setUndo(event.currentTarget.checked)} /> First run
          the undo tasks, and start only if they succeed
        </label>
      )}
      <label class="row">
        <input name="keep" type="checkbox" /> Keep detached instances, also if they depend on changed values
      </label>
      <Field label="Input" hint={`A JSON object.${hiddenNote}${keepsHidden ? ' Leave this empty to use it.' : ''}`}>
        <textarea
          name="input"
          required={!keepsHidden}
          rows={10}
          defaultValue={first}
          spellcheck={false}
          onBlur={(event) => setEntered(event.currentTarget.value)}
        />
      </Field>
      <RestartEffects instance={instance} input={entered} undo={undo} />
    </FormDialog>
  );
}
