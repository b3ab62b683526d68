// The buttons that repair an instance at one of its steps.
import { useState } from 'preact/hooks';
import { isDeadLetter, runsNested, type Instance, type Step } from '../instances/model.ts';
import { useOutermost } from '../instances/outermost.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { RetryDialog, SkipDialog, SupplyDialog } from './single.tsx';

interface StepProps {
  instance: Instance;
  step: Step;
  onChange: () => void;
}

const STEPS_WITHOUT_RESULT = ['wait', 'fail', 'finish', 'detached', 'foreach', 'repeat', 'while'];

export function RetryFrom({ instance, step, onChange }: StepProps) {
  const [open, setOpen] = useState(false);
  const possible = isDeadLetter(instance) && step.part === 'main' && step.task?.started_at && may('retryInstance');
  function close(): void {
    setOpen(false);
    onChange();
  }
  return (
    <>
      {possible && <Button onClick={() => setOpen(true)}>Retry from here</Button>}
      {open && <RetryDialog instance={instance} from={step.id} onClose={close} />}
    </>
  );
}

/** For a step of an element, a round, a block or a child, the repair goes to the outermost instance. */
export function StepRepairs({ instance, step, onChange }: StepProps) {
  const [kind, setKind] = useState<'skip' | 'supply'>();
  const wanted = step.status === 'failed' && may('repairInstance');
  const outermost = useOutermost(instance, wanted);
  if (!outermost) return null;
  function close(): void {
    setKind(undefined);
    outermost?.reload();
    onChange();
  }
  const dialog = { instance: outermost.instance, place: [...outermost.places, step.id].join('.'), onClose: close };
  return (
    <>
      {wanted && isDeadLetter(outermost.instance) && (
        <div class="row">
          <Button icon="skip" onClick={() => setKind('skip')}>
            Skip the step
          </Button>
          {!STEPS_WITHOUT_RESULT.includes(step.type) && (
            <Button icon="check" onClick={() => setKind('supply')}>
              Supply a result
            </Button>
          )}
        </div>
      )}
      {kind === 'skip' && <SkipDialog {...dialog} nests={runsNested(step.type)} />}
      {kind === 'supply' && <SupplyDialog {...dialog} />}
    </>
  );
}
