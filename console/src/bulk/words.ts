// The words for actions on many instances.
import type { Schema } from '../shell/api.ts';

export type Kind = Schema<'BulkRequest'>['action'];

interface Words {
  verb: string;
  done: string;
  danger?: boolean;
}

export const ACTIONS: Record<Schema<'BulkAction'>['action'], Words> = {
  cancel: { verb: 'Cancel', done: 'cancelled', danger: true },
  signal: { verb: 'Signal', done: 'signalled' },
  retry: { verb: 'Retry', done: 'retried' },
  restart: { verb: 'Restart', done: 'restarted' },
  discard: { verb: 'Discard', done: 'discarded', danger: true },
  move: { verb: 'Move', done: 'moved' },
  move_and_retry: { verb: 'Move and retry', done: 'moved and retried' },
  pause: { verb: 'Pause', done: 'paused' },
  resume: { verb: 'Resume', done: 'resumed' },
  erase: { verb: 'Erase', done: 'erased', danger: true },
};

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
