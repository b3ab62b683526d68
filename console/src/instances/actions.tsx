// The buttons that change one instance. Each appears only if the status and the user's roles allow it.
import { useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { useAction, useLoad } from '../shell/load.ts';
import { may } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { Dialog, FormDialog } from '../ui/dialog.tsx';
import { Loaded, notify, Problem } from '../ui/feedback.tsx';
import { DryRunEffects, isRisk, previewRetry, RepeatWarning } from './dry-run.tsx';
import { isUndoable } from './effects.tsx';
import { isDeadLetter, isOpen, isOutdated, type Instance, type Step } from './model.ts';
import { MoveDialog } from './move.tsx';
import { StartAgainDialog } from './repair.tsx';
import { SignalDialog } from './signal.tsx';
import { confirming, withDoubts } from './unrecorded.tsx';

interface ActionProps {
  instance: Instance;
  onChange: () => void;
}

type DialogProps = ActionProps & { onClose: () => void };

const DIALOGS = {
  signal: SignalDialog,
  pause: PauseDialog,
  resume: ResumeDialog,
  move: MoveDialog,
  moveAndRetry: (props: DialogProps) => <MoveDialog {...props} retry />,
  cancel: CancelDialog,
  undo: UndoDialog,
  again: StartAgainDialog,
};

const pathOf = (instance: Instance) => ({ id: instance.workflow_instance_id });

export function Actions(props: ActionProps) {
  const { instance } = props;
  const [dialog, setDialog] = useState<keyof typeof DIALOGS>();
  const Shown = dialog && DIALOGS[dialog];
  const own = !instance.parent_instance_id;
  const failed = isDeadLetter(instance);
  const paused = instance.paused?.paused_at !== undefined;
  const undone = instance.status === 'compensated' || instance.status === 'cancelled';
  return (
    <>
      {isOpen(instance) && may('sendSignal') && (
        <Button icon="send" onClick={() => setDialog('signal')}>
          Signal
        </Button>
      )}
      {own && isOpen(instance) && !paused && may('pauseInstance') && (
        <Button onClick={() => setDialog('pause')}>Pause</Button>
      )}
      {paused && may('resumeInstance') && (
        <Button kind="primary" icon="play" onClick={() => setDialog('resume')}>
          Resume
        </Button>
      )}
      {own && (isOpen(instance) || failed) && may('moveInstance') && (
        <Button onClick={() => setDialog('move')}>Move</Button>
      )}
      {own && isOpen(instance) && may('cancelInstance') && (
        <Button kind="danger" icon="stop" onClick={() => setDialog('cancel')}>
          Cancel
        </Button>
      )}
      {failed && isUndoable(instance) && may('repairInstance') && <Button onClick={() => setDialog('undo')}>Undo</Button>}
      {own && (undone || failed) && may('restartInstance') && (
        <Button onClick={() => setDialog('again')}>Start again</Button>
      )}
      {failed && isOutdated(instance) && may('moveInstance') && (
        <Button kind="primary" icon="retry" onClick={() => setDialog('moveAndRetry')}>
          Move and retry
        </Button>
      )}
      {failed && may('retryInstance') && <Retry {...props} />}
      {Shown && <Shown {...props} onClose={() => setDialog(undefined)} />}
    </>
  );
}

/** Retries at once, unless an undo is repeated, or the dry run shows a risk or fails. */
function Retry({ instance, onChange }: ActionProps) {
  const [dismissed, dismiss] = useState<unknown>();
  const [asked, ask] = useState<{ effects: readonly Schema<'MoveEffect'>[]; error?: unknown }>();
  const path = pathOf(instance);
  const undoes = instance.reason?.kind === 'undo_failed';
  async function send(): Promise<void> {
    const { warnings } = await confirming((query) => api('post', '/api/v1/instances/{id}/retry', { path, query }));
    notify(`The instance continues at the step that failed, with version ${instance.workflow_version}.`);
    warnings?.forEach(notify);
    onChange();
  }
  const retry = useAction(async () => {
    const preview = await previewRetry(path.id).then(
      (effects) => ({ effects }),
      (error: unknown) => ({ effects: [], error }),
    );
    if (undoes || 'error' in preview || preview.effects.some(isRisk)) ask(preview);
    else await send();
  });
  const close = () => dismiss(retry.error);
  return (
    <>
      <Button
        kind={isOutdated(instance) ? undefined : 'primary'}
        icon="retry"
        disabled={retry.busy}
        onClick={retry.run}
      >
        Retry
      </Button>
      {asked && (
        <FormDialog wide danger title="Retry the instance" action={undoes ? 'Repeat the undo' : 'Retry anyway'} onSubmit={send} onClose={() => ask(undefined)}>
          <p>
            {undoes
              ? 'The failed undo runs again. If its last attempt had no clear answer, ask the receiver first.'
              : 'The instance continues at the step that failed.'}
          </p>
          <RepeatWarning of={asked.effects} />
          {asked.effects.some((it) => it.kind === 'repeat') && may('repairInstance') && (
            <p>
              If the receiver has the effect, close this dialog, and choose <b>Supply a result</b> at the failed step.
            </p>
          )}
          <DryRunEffects of={asked.effects} />
          {asked.error != null && <p>The dry run has failed, so the effects of the retry are unknown.</p>}
          <Problem error={asked.error} />
        </FormDialog>
      )}
      {retry.error != null && retry.error !== dismissed && (
        <Dialog title="The instance was not retried" onClose={close}>
          <Problem error={retry.error} />
          <div class="row dialog-buttons">
            <Button onClick={close}>Close</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

export function RetryFrom({ instance, step, onChange }: ActionProps & { step: Step }) {
  const [open, setOpen] = useState(false);
  const possible = isDeadLetter(instance) && step.part === 'main';
  if (!possible || !step.task?.started_at || !may('retryInstance')) return null;
  return (
    <>
      <Button onClick={() => setOpen(true)}>Retry from here</Button>
      {open && <RetryFromDialog instance={instance} from={step.id} onChange={onChange} onClose={() => setOpen(false)} />}
    </>
  );
}

function RetryFromDialog({ instance, from, onChange, onClose }: DialogProps & { from: string }) {
  const request = (given: object) => ({ path: pathOf(instance), query: { from, ...given } });
  const dryRun = (given: object) => api('post', '/api/v1/instances/{id}/retry/dry-run', request(given));
  const preview = useLoad(() => withDoubts(dryRun), [from]);
  async function retry(): Promise<boolean> {
    // After an error of the dry run, the user can still try the real request.
    if (!preview.data && !preview.error) return false;
    await confirming((given) => api('post', '/api/v1/instances/{id}/retry', request(given)));
    notify(`The instance continues at ${from}.`);
    onChange();
    return true;
  }
  const action = (preview.data ?? preview.error) ? 'Retry' : 'Preview';
  return (
    <FormDialog wide title={`Retry from ${from}`} action={action} onSubmit={retry} onClose={onClose}>
      <p>This step and all steps after it run again, also those that have completed.</p>
      <RepeatWarning of={preview.data?.effects} />
      <Loaded from={preview}>{({ effects }) => <DryRunEffects of={effects} />}</Loaded>
    </FormDialog>
  );
}

function UndoDialog({ instance, onChange, onClose }: DialogProps) {
  const request = (dryRun: boolean) =>
    api('post', '/api/v1/instances/{id}/repair', { path: pathOf(instance), body: { undo: true, dry_run: dryRun } });
  const preview = useLoad(() => request(true), []);
  async function undo(): Promise<boolean> {
    if (!preview.data && !preview.error) return false;
    const { warnings } = await request(false);
    warnings?.forEach(notify);
    onChange();
    return true;
  }
  const action = (preview.data ?? preview.error) ? 'Run the undos' : 'Preview';
  return (
    <FormDialog wide danger title="Undo the instance" action={action} onSubmit={undo} onClose={onClose}>
      <p>All undo tasks run, also those before a point of no return. If they succeed, the instance ends as cancelled.</p>
      <Loaded from={preview}>{({ effects = [] }) => <UndoEffects of={effects} />}</Loaded>
    </FormDialog>
  );
}

function UndoEffects({ of }: { of: readonly Schema<'MoveEffect'>[] }) {
  const steps = (certain: boolean) => of.flatMap((it) => (it.certain === certain ? [it.step] : [])).join(', ');
  const [certain, possible] = [steps(true), steps(false)];
  // The start of the first undo task repeats the first row.
  const rows = of.filter((it) => it.kind !== 'start');
  return (
    <>
      {certain && <p class="callout bad">These effects have happened, have no undo, and remain: {certain}.</p>}
      {possible && (
        <p class="callout warn">These effects may have happened, and have no undo: {possible}. Ask the receiver first.</p>
      )}
      <DryRunEffects of={rows} />
    </>
  );
}

function PauseDialog({ instance, onChange, onClose }: DialogProps) {
  async function pause(value: (name: string) => string): Promise<void> {
    await api('post', '/api/v1/instances/{id}/pause', { path: pathOf(instance), query: { reason: value('reason') } });
    onChange();
  }
  return (
    <FormDialog title="Pause the instance" action="Pause" onSubmit={pause} onClose={onClose}>
      <p>Running attempts can finish, and nothing new starts. Signals are kept.</p>
      <Field label="Reason (optional)">
        <input name="reason" maxLength={500} />
      </Field>
    </FormDialog>
  );
}

function ResumeDialog({ instance, onChange, onClose }: DialogProps) {
  async function resume(): Promise<void> {
    const { warnings } = await api('post', '/api/v1/instances/{id}/resume', { path: pathOf(instance) });
    notify(['The pause of the instance has ended.', ...(warnings ?? [])].join(' '));
    onChange();
  }
  return (
    <FormDialog title="Resume the instance" action="Resume" onSubmit={resume} onClose={onClose}>
      <p>The instance continues. Timers whose time has passed fire at once.</p>
    </FormDialog>
  );
}

function CancelDialog({ instance, onChange, onClose }: DialogProps) {
  async function cancel(value: (name: string) => string): Promise<void> {
    const query = { reason: value('reason'), now: value('now') !== '' };
    await api('post', '/api/v1/instances/{id}/cancel', { path: pathOf(instance), query });
    onChange();
  }
  return (
    <FormDialog title="Cancel the instance" action="Cancel the instance" danger onSubmit={cancel} onClose={onClose}>
      <p>Running tasks stop. If the workflow compensates, its completed tasks are undone.</p>
      <Field label="Reason" hint="The instance shows it as its error.">
        <input name="reason" />
      </Field>
      <label class="row">
        <input name="now" type="checkbox" /> End at once, without undoing tasks
      </label>
    </FormDialog>
  );
}
