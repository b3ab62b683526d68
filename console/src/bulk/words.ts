// The words for actions on filters, and for the effects of moves.
import type { Schema } from '../shell/api.ts';

export type Kind = Schema<'BulkRequest'>['action'];

interface Words {
  verb: string;
  done: string;
  /** Explains the effect. */
  text: string;
  danger?: boolean;
}

export const ACTIONS: Record<Schema<'BulkAction'>['action'], Words> = {
  cancel: {
    verb: 'Cancel',
    done: 'cancelled',
    text: 'Open instances end. Running tasks stop, and workflows that compensate undo their tasks.',
    danger: true,
  },
  signal: { verb: 'Signal', done: 'signalled', text: 'Each open instance gets the signal.' },
  retry: {
    verb: 'Retry',
    done: 'retried',
    text: 'Each dead letter continues at the step that failed, with its version of the workflow. If the cause is still there, it fails again.',
  },
  discard: {
    verb: 'Discard',
    done: 'discarded',
    text: 'The instances stay failed and leave the dead letters. After that, they cannot be retried.',
    danger: true,
  },
  move: { verb: 'Move', done: 'moved', text: 'Open instances and dead letters get another version of the workflow.' },
  move_and_retry: {
    verb: 'Move and retry',
    done: 'moved and retried',
    text: 'Each dead letter gets another version of the workflow, and continues at the step that failed.',
  },
  pause: { verb: 'Pause', done: 'paused', text: 'Open instances start nothing new. Running attempts can finish.' },
  resume: { verb: 'Resume', done: 'resumed', text: 'Instances that were paused one by one or by a filter continue.' },
  erase: { verb: 'Erase', done: 'erased', text: 'Instances and messages are removed for good.', danger: true },
};

export const isMove = (kind: string) => kind === 'move' || kind === 'move_and_retry';

export const EFFECTS: Record<string, string> = {
  input: 'an input changes',
  parameters: 'an approved task changes',
  violation: 'the input does not fit',
  key: 'the old business key stays',
  timer: 'a timer changes',
  fire: 'a timer fires at once',
  skip: 'is skipped',
  start: 'starts',
  complete: 'completes',
  fail: 'fails',
  cancel: 'is cancelled',
  undo: 'its undo changes',
  remain: 'its effect may remain',
  carry: 'a carried value changes',
  missing: 'a value is missing',
  forget: 'forgets its progress',
  doubt: 'is in doubt',
  repeat: 'its effect can happen twice',
  compensate: 'will be undone',
  keep: 'its instance stays',
  outdated: 'its instance keeps the old input',
  uncounted: 'stands, but one loop has not counted it',
  withheld: 'its signal is not sent again',
  refusal: 'a refusal runs its block, although its effect is possible',
  futile: 'fails again',
  end: 'the instance ends',
  more: 'further effects are not listed',
};

export const CARRY_HINT = 'One LOOP.NAME=EXPRESSION in each line. The expression is computed in the old version.';

/** Returns the lines of the field for carried values. */
export const carryLines = (text: string) => text.split('\n').filter((line) => line.trim() !== '');

/** Returns the conditions of a filter, such as `workflow = trip, label = customer:c-7`. */
export function describeFilter(filter: object): string {
  const conditions = Object.entries(filter).flatMap(([name, values]: [string, unknown]) =>
    [values].flat().map((value) => `${name} = ${String(value)}`),
  );
  return conditions.join(', ') || 'all instances';
}

/** Says what an action selects. An erasure does not store the value that it looks for. */
export function describeTarget({ filter, erasure }: Schema<'BulkAction'>): string {
  if (!erasure) return describeFilter(filter);
  return `one ${erasure.selector.replace('_', ' ')}${erasure.name ? ` (${erasure.name})` : ''}`;
}
