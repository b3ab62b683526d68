// Shows the engine's note about a failure, and explains the buttons of a dead letter.
import { may } from '../shell/session.ts';
import { noteSentence } from '../ui/failure.tsx';
import { isUndoable } from './effects.tsx';
import { isDeadLetter, isOpen, type Instance } from './model.ts';

type Button = [name: string, effect: string];

function retryOf({ end_reason: reason }: Instance): string {
  const cancelled = reason !== undefined && ['rule', 'client', 'replaced'].includes(reason.kind);
  return cancelled
    ? 'takes back the cancellation, and goes on with the workflow.'
    : 'goes on where the instance has stopped. Completed steps run again only if they were undone.';
}

function buttonsOf(instance: Instance): Button[] {
  if (!isDeadLetter(instance) || !may('retryInstance')) return [];
  if (instance.reason?.kind === 'undo_failed') {
    return [
      ['Retry', 'repeats the undo that has failed. It does not go on with the workflow.'],
      ['Skip the step', '(at the failed undo) records that you have undone its task by hand.'],
    ];
  }
  const undo: Button[] = isUndoable(instance)
    ? [['Undo', 'reverses the effects that have an undo, and cancels the instance. The other effects remain.']]
    : [];
  switch (instance.error?.advice_kind) {
    case 'ask_receiver':
      return [
        ['Supply a result', '(at the failed step) goes on without a request. Use it if the receiver has the effect.'],
        ['Retry', 'sends the request again. Use it if the receiver does not have the effect.'],
        ...undo,
      ];
    case 'retry_or_undo':
      return [['Retry', retryOf(instance)], ...undo];
    default:
      return [];
  }
}

function noteOf(instance: Instance): string | undefined {
  if (!isOpen(instance) || instance.reason?.kind !== 'undo_failed') {
    return noteSentence(instance.error);
  }
  return instance.status === 'compensating'
    ? 'The other undos go on. Wait until the instance has failed: only then can you retry or skip the failed undo.'
    : 'The instance goes on. Unless it fails, nothing repeats the failed undo, so do it by hand.';
}

export function Advice({ instance }: { instance: Instance }) {
  const note = noteOf(instance);
  const buttons = buttonsOf(instance);
  if (!note && buttons.length === 0) return null;
  return (
    <div class="callout neutral" role="note" aria-label="Advice">
      {note && <p>{note}</p>}
      {buttons.length > 0 && (
        <ul>
          {buttons.map(([name, effect]) => (
            <li key={name}>
              <b>{name}</b> {effect}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
