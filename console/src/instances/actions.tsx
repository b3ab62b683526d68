// The buttons that change one instance. Each appears only if the status and the user's roles allow it.
import { useState } from 'preact/hooks';
import { api } from '../shell/api.ts';
import { useAction } from '../shell/load.ts';
import { navigate } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { Dialog, FormDialog } from '../ui/dialog.tsx';
import { notify, Problem } from '../ui/feedback.tsx';
import { isOpen, type Instance, type Step } from './model.ts';
import { SignalDialog } from './signal.tsx';

interface ActionProps {
  instance: Instance;
  onChange: () => void;
}

type DialogProps = ActionProps & { onClose: () => void };

const DIALOGS = { signal: SignalDialog, move: MoveDialog, cancel: CancelDialog, again: StartAgainDialog };

const pathOf = (instance: Instance) => ({ id: instance.workflow_instance_id });

export function Actions(props: ActionProps) {
  const { instance } = props;
  const [dialog, setDialog] = useState<keyof typeof DIALOGS>();
  const Shown = dialog && DIALOGS[dialog];
  const own = !instance.parent_instance_id;
  const failed = instance.status === 'failed';
  const undone = instance.status === 'compensated' || instance.status === 'cancelled';
  return (
    <>
      {isOpen(instance) && may('sendSignal') && (
        <Button icon="send" onClick={() => setDialog('signal')}>
          Signal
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
      {own && undone && may('retryInstance') && (
        <Button icon="retry" onClick={() => setDialog('again')}>
          Start again
        </Button>
      )}
      {own && failed && may('retryInstance') && <Retry {...props} />}
      {Shown && <Shown {...props} onClose={() => setDialog(undefined)} />}
    </>
  );
}

function Retry({ instance, onChange }: ActionProps) {
  const [dismissed, dismiss] = useState<unknown>();
  const retry = useAction(async () => {
    await api('post', '/api/v1/instances/{id}/retry', { path: pathOf(instance) });
    notify('The instance continues at the step that failed.');
    onChange();
  });
  const close = () => dismiss(retry.error);
  return (
    <>
      <Button kind="primary" icon="retry" disabled={retry.busy} onClick={retry.run}>
        Retry
      </Button>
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
  const possible = instance.status === 'failed' && !instance.parent_instance_id && step.part === 'main';
  if (!possible || !step.task?.started_at || !may('retryInstance')) return null;
  async function retry(): Promise<void> {
    await api('post', '/api/v1/instances/{id}/retry', { path: pathOf(instance), query: { from: step.id } });
    notify(`The instance continues at ${step.id}.`);
    onChange();
  }
  return (
    <>
      <Button onClick={() => setOpen(true)}>Retry from here</Button>
      {open && (
        <FormDialog title={`Retry from ${step.id}`} action="Retry" onSubmit={retry} onClose={() => setOpen(false)}>
          <p>This step and all steps after it run again, also those that have completed.</p>
        </FormDialog>
      )}
    </>
  );
}

function StartAgainDialog({ instance, onClose }: DialogProps) {
  async function start(): Promise<void> {
    const started = await api('post', '/api/v1/instances/{id}/retry', { path: pathOf(instance) });
    navigate(['instances', started.workflow_instance_id]);
  }
  return (
    <FormDialog title="Start again" action="Start" onSubmit={start} onClose={onClose}>
      <p>A new instance starts with the same input and business key. All its tasks run again.</p>
    </FormDialog>
  );
}

function MoveDialog({ instance, onChange, onClose }: DialogProps) {
  async function move(value: (name: string) => string): Promise<void> {
    const moved = await api('post', '/api/v1/instances/{id}/move', {
      path: pathOf(instance),
      query: { to: value('to') },
    });
    notify(`The instance has version ${moved.workflow_version} of its workflow.`);
    onChange();
  }
  return (
    <FormDialog title="Move to another version" action="Move" onSubmit={move} onClose={onClose}>
      <p>
        The instance has version {instance.workflow_version} of {instance.workflow_id}. The steps that have started must
        exist in the other version.
      </p>
      <Field label="Version">
        <input name="to" type="number" min={1} placeholder="latest" />
      </Field>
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
