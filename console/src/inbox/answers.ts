// Turns the signals and the payload of a wait into the buttons of its form.
import type { Declared } from '../instances/fields.tsx';
import type { Approval } from './approvals.ts';

export interface Answer {
  readonly text: string;
  readonly signal: string;
  /** The fields of the payload that the button sets. */
  readonly sets?: Record<string, boolean>;
  /** The fields that must be filled in, if these are not all required ones. */
  readonly needs?: readonly string[];
}

export const APPROVE = 'Approve';
export const REJECT = 'Reject';

/** Only these names are known to mean consent. A field such as `fraud` could mean the opposite. */
const APPROVING = ['ok', 'approve', 'approved'];
const REJECTING = ['reject', 'rejected'];

function textOf(signal: string): string {
  if (APPROVING.includes(signal)) return APPROVE;
  return REJECTING.includes(signal) ? REJECT : signal;
}

/** Returns the buttons, and the fields that remain for the form. `fields` is undefined if none remain. */
export function answersOf({ signals, wait }: Approval): { answers: Answer[]; fields?: Declared } {
  const { name, payload, rejection_needs: needs } = wait;
  // An approval refuses the fields that it does not declare.
  const fields = Object.keys(payload).length > 0 ? payload : undefined;
  if (signals.length > 1) {
    const distinct = new Set(signals.map(textOf)).size === signals.length;
    const answers = signals.map((signal) => ({
      text: distinct ? textOf(signal) : signal,
      signal,
      needs: REJECTING.includes(signal) ? needs : undefined,
    }));
    return { answers, fields };
  }
  const [verdict, ...more] = APPROVING.filter((field) => payload[field] === 'boolean');
  if (verdict === undefined || more.length > 0) {
    const approves = APPROVING.includes(name) && !fields;
    return { answers: [{ text: approves ? APPROVE : 'Send the answer', signal: name }], fields };
  }
  const others = Object.entries(payload).filter(([field]) => field !== verdict);
  return {
    answers: [
      { text: APPROVE, signal: name, sets: { [verdict]: true } },
      { text: REJECT, signal: name, sets: { [verdict]: false }, needs },
    ],
    fields: others.length > 0 ? Object.fromEntries(others) : undefined,
  };
}
