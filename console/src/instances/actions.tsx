// The buttons that change one instance. Each appears only if the status and the user's roles allow it.
import { useState } from 'preact/hooks';
import { CancelDialog, DiscardDialog, MoveDialog, RestartDialog, RetryDialog, UndoDialog } from '../repairs/single.tsx';
import { ReasonField } from '../repairs/options.tsx';
import { api } from '../shell/api.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { isUndoable } from './effects.tsx';
import { isDeadLetter, isOpen, isOutdated, type Instance } from './model.ts';
import { SignalDialog } from './signal.tsx';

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
  discard: DiscardDialog,
  restart: RestartDialog,
  retry: RetryDialog,
};

const pathOf = (instance: Instance) => ({ id: instance.workflow_instance_id });

export function Actions(props: ActionProps) {
  const { instance } = props;
  const [dialog, setDialog] = useState<keyof typeof DIALOGS>();
  const Shown = dialog && DIALOGS[dialog];
  const own = !instance.parent_instance_id;
  const failed = isDeadLetter(instance);
  const paused = instance.paused?.paused_at !== undefined;
  const closed = ['completed', 'compensated', 'cancelled'].includes(instance.status);
  // The page is also out of date after a refusal.
  function close(): void {
    setDialog(undefined);
    props.onChange();
  }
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
      {failed && may('discardDeadLetters') && <Button onClick={() => setDialog('discard')}>Discard</Button>}
      {own && (closed || failed) && may('restartInstance') && <Button onClick={() => setDialog('restart')}>Restart</Button>}
      {failed && isOutdated(instance) && may('moveInstance') && (
        <Button kind="primary" icon="retry" onClick={() => setDialog('moveAndRetry')}>
          Move and retry
        </Button>
      )}
      {failed && may('retryInstance') && (
        <Button kind={isOutdated(instance) ? undefined : 'primary'} icon="retry" onClick={() => setDialog('retry')}>
          Retry
        </Button>
      )}
      {Shown && <Shown {...props} onClose={close} />}
    </>
  );
}

function PauseDialog({ instance, onClose }: DialogProps) {
  async function pause(value: (name: string) => string): Promise<void> {
    await api('post', '/api/v1/instances/{id}/pause', { path: pathOf(instance), query: { reason: value('reason') } });
  }
  return (
    <FormDialog title="Pause the instance" action="Pause" onSubmit={pause} onClose={onClose}>
      <p>Running attempts can finish, and nothing new starts. Signals are kept.</p>
      <ReasonField />
    </FormDialog>
  );
}

function ResumeDialog({ instance, onClose }: DialogProps) {
  async function resume(): Promise<void> {
    const { warnings } = await api('post', '/api/v1/instances/{id}/resume', { path: pathOf(instance) });
    notify(['The pause of the instance has ended.', ...(warnings ?? [])].join(' '));
  }
  return (
    <FormDialog title="Resume the instance" action="Resume" onSubmit={resume} onClose={onClose}>
      <p>The instance continues. Timers whose time has passed fire at once.</p>
    </FormDialog>
  );
}
