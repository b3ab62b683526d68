// The repairs of one instance.
import { useState } from 'preact/hooks';
import { describeStatus, type Instance } from '../instances/model.ts';
import { api } from '../shell/api.ts';
import { formatJson, readJson } from '../shell/json.ts';
import { navigate } from '../shell/router.ts';
import { dataHidden } from '../shell/session.ts';
import { Field } from '../ui/controls.tsx';
import { notify } from '../ui/feedback.tsx';
import { RepairDialog, type Acceptance, type Trial, type Values } from './dialog.tsx';
import { CancelOptions, carryLines, MoveOptions, ReasonField } from './options.tsx';

export interface SingleProps {
  instance: Instance;
  onClose: () => void;
}

/** Sends the dry run of a repair, or the repair itself. */
type Send = (request: { dry_run: boolean; accept_effects?: Acceptance; value: Values }) => Promise<Instance>;

const pathOf = (instance: Instance) => ({ id: instance.workflow_instance_id });

function report(answer: Instance): void {
  notify(`The instance ${describeStatus(answer)}.`);
}

function trialOf(send: Send, onDone = report): Trial {
  return async (options) => {
    const { effects = [] } = await send({ dry_run: true, value: options });
    async function apply(accept_effects: Acceptance, value: Values): Promise<void> {
      const answer = await send({ dry_run: false, accept_effects, value });
      onDone(answer);
      answer.warnings?.forEach(notify);
    }
    return { effects, apply };
  };
}

export function CancelDialog({ instance, onClose }: SingleProps) {
  const dryRun = trialOf(({ dry_run, accept_effects, value }) =>
    api('post', '/api/v1/instances/{id}/cancel', {
      path: pathOf(instance),
      query: { dry_run, accept_effects, reason: value('reason'), now: value('now') !== '' },
    }),
  );
  const words = { title: 'Cancel the instance', action: 'Cancel the instance' };
  return (
    <RepairDialog danger {...words} dryRun={dryRun} settings={<ReasonField />} onClose={onClose}>
      <CancelOptions />
    </RepairDialog>
  );
}

export function RetryDialog({ instance, from, onClose }: SingleProps & { from?: string }) {
  const dryRun = trialOf(({ dry_run, accept_effects }) =>
    api('post', `/api/v1/instances/{id}/${dry_run ? 'retry/dry-run' : 'retry'}`, {
      path: pathOf(instance),
      query: { from, accept_effects },
    }),
  );
  return <RepairDialog title={from ? `Retry from ${from}` : 'Retry the instance'} action="Retry" dryRun={dryRun} onClose={onClose} />;
}

function repairOf(instance: Instance, bodyOf: (value: Values) => object): Trial {
  return trialOf(({ dry_run, accept_effects, value }) =>
    api('post', '/api/v1/instances/{id}/repair', { path: pathOf(instance), query: { accept_effects }, body: { ...bodyOf(value), dry_run } }),
  );
}

export function UndoDialog({ instance, onClose }: SingleProps) {
  const dryRun = repairOf(instance, () => ({ undo: true }));
  return <RepairDialog danger title="Undo the instance" action="Run the undos" dryRun={dryRun} onClose={onClose} />;
}

/** `place` is the failed step as the instance names it, such as `each[3].charge`. */
export function SkipDialog({ instance, place, nests, onClose }: SingleProps & { place: string; nests: boolean }) {
  const dryRun = repairOf(instance, (value) => ({ skip: value('step').trim() || place }));
  return (
    <RepairDialog title={`Skip ${place}`} action="Skip" dryRun={dryRun} onClose={onClose}>
      {nests && (
        <Field label="Step" hint="To skip a step inside of this one, enter its id. It stands for all failed steps with this id.">
          <input name="step" required defaultValue={place} />
        </Field>
      )}
    </RepairDialog>
  );
}

export function SupplyDialog({ instance, place, onClose }: SingleProps & { place: string }) {
  const dryRun = repairOf(instance, (value) => ({ complete: place, result: readJson(value('result'), 'The result') }));
  return (
    <RepairDialog title={`Supply a result for ${place}`} action="Continue" dryRun={dryRun} onClose={onClose}>
      <Field label="Result" hint="Any JSON value.">
        <textarea name="result" required rows={6} spellcheck={false} />
      </Field>
    </RepairDialog>
  );
}

export function MoveDialog({ instance, retry, onClose }: SingleProps & { retry?: boolean }) {
  const dryRun = trialOf(
    ({ dry_run, accept_effects, value }) =>
      api('post', '/api/v1/instances/{id}/move', {
        path: pathOf(instance),
        query: { to: value('to'), run: value('run').replaceAll(' ', ''), carry: carryLines(value('carry')), retry, dry_run, accept_effects },
      }),
    (moved) => notify(`The instance has version ${moved.workflow_version} of its workflow, and ${describeStatus(moved)}.`),
  );
  const action = retry ? 'Move and retry' : 'Move';
  return (
    <RepairDialog title={retry ? action : 'Move to another version'} action={action} dryRun={dryRun} onClose={onClose}>
      <p>
        The instance has version {instance.workflow_version} of {instance.workflow_id}.
      </p>
      <MoveOptions />
    </RepairDialog>
  );
}

export function DiscardDialog({ instance, onClose }: SingleProps) {
  async function send(dry_run: boolean, accept_effects: Acceptance) {
    const body = { instances: [instance.workflow_instance_id] };
    const [result] = (await api('post', '/api/v1/dead-letters/discard', { query: { dry_run, accept_effects }, body })).results;
    if (result?.error) throw new Error(result.error.message);
    return result?.effects ?? [];
  }
  const dryRun: Trial = async () => ({
    // Without the acceptance, this dry run would report a refusal.
    effects: await send(true, true),
    apply: (acceptance) => send(false, acceptance).then(() => notify('The dead letter is discarded.')),
  });
  return <RepairDialog danger title="Discard the dead letter" action="Discard" dryRun={dryRun} onClose={onClose} />;
}

function showSuccessor(successor: Instance): void {
  notify(successor.already_started ? 'An earlier restart has started this instance.' : `The new instance ${describeStatus(successor)}.`);
  navigate(['instances', successor.workflow_instance_id]);
}

export function RestartDialog({ instance, onClose }: SingleProps) {
  const [first] = useState(() => (dataHidden.value ? '' : formatJson(instance.input)));
  // The status changes while the undo tasks run.
  const [failed] = useState(instance.status === 'failed');
  const [withholds, setWithholds] = useState(false);
  const dryRun = trialOf(async ({ dry_run, accept_effects, value }) => {
    const input = ['', first].includes(value('input')) ? undefined : readJson(value('input'), 'The input');
    const body = { input, undo: value('undo') !== '', resend_signals: value('resend') !== '', dry_run };
    const answer = await api('post', '/api/v1/instances/{id}/restart', { path: pathOf(instance), query: { accept_effects }, body });
    if (answer.effects?.some((it) => it.kind === 'withheld')) setWithholds(true);
    return answer;
  }, showSuccessor);
  const hidden = dataHidden.value ? ' The old input is hidden, because you may not read data.' : '';
  return (
    <RepairDialog title="Restart as a new instance" action="Restart" dryRun={dryRun} onClose={onClose}>
      <Field label="Input" hint={`A JSON object. Leave this empty to use the old input.${hidden}`}>
        <textarea name="input" rows={6} defaultValue={first} spellcheck={false} />
      </Field>
      {failed && (
        <label class="row">
          <input name="undo" type="checkbox" /> First run the undo tasks, and start only if they succeed
        </label>
      )}
      {withholds && (
        <label class="row">
          <input name="resend" type="checkbox" /> Take signals again if their senders repeat them. Their effects can then
          happen twice
        </label>
      )}
    </RepairDialog>
  );
}
