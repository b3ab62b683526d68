// The words for the reason of an end, and the filter by it.
import type { Schema } from '../shell/api.ts';
import { parameter, setParameters } from '../shell/router.ts';

type EndReason = Schema<'EndReason'>;

/** For each kind: its name in the filter, and the words for one reason. */
const KINDS: Record<string, readonly [string, (name: string) => string]> = {
  step: ['A failed step', (name) => `step ${name} failed`],
  timeout: ['A time-out of a wait', (name) => `wait ${name} timed out`],
  deadline: ['A deadline', (name) => `the deadline${name && ` of ${name}`} passed`],
  error: ['Another error', (name) => `an error${name && ` in ${name}`}`],
  finish: ['A step finish', (name) => `finish ${name}`],
  fail: ['A step fail', (name) => `fail ${name}`],
  escalate: ['A step escalate', (name) => `escalate ${name}`],
  rule: ['Cancelled by a rule', (name) => `cancelled by ${name ? `the rule ${name}` : 'a rule'}`],
  client: ['Cancelled by a client', (name) => `cancelled by ${name || 'a client'}`],
  replaced: ['Replaced by a new start', () => 'replaced by a new start'],
};

/** Returns the value of the filter `end_reason` that finds this reason. */
export const filterOfReason = ({ kind, name }: EndReason) => (name ? `${kind}:${name}` : kind);

export function describeEndReason(reason: EndReason): string {
  return KINDS[reason.kind]?.[1](reason.name) ?? filterOfReason(reason);
}

export function EndReasonFilter() {
  const chosen = parameter('end_reason');
  const titles: Record<string, string> = {
    '': 'Any reason of the end',
    accident: 'An accident',
    ...Object.fromEntries(Object.entries(KINDS).map(([kind, [title]]) => [kind, title])),
  };
  // A link can name one step, rule or client.
  const options = Object.hasOwn(titles, chosen) ? titles : { ...titles, [chosen]: chosen };
  return (
    <select aria-label="Reason of the end" value={chosen} onChange={(event) => setParameters({ end_reason: event.currentTarget.value })}>
      {Object.entries(options).map(([value, title]) => (
        <option key={value} value={value}>
          {title}
        </option>
      ))}
    </select>
  );
}
