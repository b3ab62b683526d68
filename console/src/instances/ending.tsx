// Why an instance has ended, what its end has left wrong, and where it can be repaired.
import { href } from '../shell/router.ts';
import { describeEndReason, filterOfReason } from '../ui/end-reason.tsx';
import { isDeadLetter, type Instance } from './model.ts';
import { useOutermost } from './outermost.ts';

const TROUBLES: Record<string, string> = {
  doubt: 'Effect in doubt',
  failed_undo: 'Failed undo',
  failed_handler: 'Failed step in on failure',
  prevented_undo: 'Prevented undo',
  effect_remains: 'Effect remains',
  escalated: 'Escalated',
};

/** Links to the other instances of the workflow with this reason. */
export function EndReasonLink({ instance: { end_reason: reason, workflow_id: workflow } }: { instance: Instance }) {
  if (!reason) return null;
  return (
    <>
      <a href={href(['instances'], { workflow, end_reason: filterOfReason(reason) })}>{describeEndReason(reason)}</a>
      {reason.accident && ' (an accident)'}
    </>
  );
}

export function Troubles({ instance: { troubles = [] } }: { instance: Instance }) {
  if (troubles.length === 0) return null;
  return (
    <section class="callout bad troubles" aria-label="Troubles" tabIndex={0}>
      <ul>
        {troubles.map(({ kind, step, text }, index) => (
          <li key={index}>
            <strong>
              {TROUBLES[kind] ?? kind}
              {step && ` at ${step}`}
            </strong>
            {text !== '[hidden]' && `: ${text}.`}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Leads from a failed element, round, block or child to the instance that can be repaired. */
export function OuterRepair({ instance }: { instance: Instance }) {
  const inner = !!instance.parent_instance_id && ['failed', 'compensated'].includes(instance.status);
  const outermost = useOutermost(instance, inner);
  if (!inner || !outermost) return null;
  const { workflow_instance_id: id, workflow_id: workflow, status } = outermost.instance;
  const letter = isDeadLetter(outermost.instance);
  return (
    <p class="callout neutral">
      This is {outermost.places.join('.')} in an instance of {workflow}, {letter ? 'which is a dead letter' : `whose status is ${status}`}.{' '}
      <a class="underlined" href={href(['instances', id])}>
        {letter ? 'Repair that instance' : 'Open that instance'}
      </a>
    </p>
  );
}
