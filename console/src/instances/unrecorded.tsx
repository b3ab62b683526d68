// The confirmation for instances from before an upgrade, whose effects have no record.
import { ApiError } from '../shell/api.ts';
import { confirm } from '../ui/dialog.tsx';

/** The parameter of a request. */
type Confirmation = { accept_unrecorded_effects?: true };

const ACCEPTED = { accept_unrecorded_effects: true } as const;

export const confirmation = (accepted: boolean): Confirmation => (accepted ? ACCEPTED : {});

const asksForIt = (error: unknown): error is ApiError =>
  error instanceof ApiError && error.problem?.confirm_with === 'accept_unrecorded_effects';

/** Sends a request. If it is refused because of a doubt, shows the doubt, and repeats it if the user accepts. */
export async function confirming<T>(request: (given: Confirmation) => Promise<T>): Promise<T> {
  try {
    return await request({});
  } catch (error) {
    if (!asksForIt(error)) throw error;
    const question = { title: 'The effects have no record', text: error.message, action: 'Accept', danger: true };
    if (!(await confirm(question))) throw error;
    return request(ACCEPTED);
  }
}

/** Sends a dry run, which lists the doubts among its effects. */
export async function withDoubts<T>(dryRun: (given: Confirmation) => Promise<T>): Promise<T> {
  try {
    return await dryRun({});
  } catch (error) {
    if (!asksForIt(error)) throw error;
    return dryRun(ACCEPTED);
  }
}

export function AcceptUnrecorded({ onChange }: { onChange?: (accepted: boolean) => void }) {
  return (
    <label class="row">
      <input name="unrecorded" type="checkbox" onChange={(event) => onChange?.(event.currentTarget.checked)} /> Accept
      the doubts about instances from before an upgrade, whose effects have no record
    </label>
  );
}
