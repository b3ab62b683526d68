// The fields that the repairs of one and of many instances share.
import { dataHidden } from '../shell/session.ts';
import { Field } from '../ui/controls.tsx';

/** Returns the lines of the field for carried values. */
export const carryLines = (text: string) => text.split('\n').filter((line) => line.trim() !== '');

export function MoveOptions() {
  return (
    <>
      <div class="filters">
        <Field label="Version">
          <input name="to" type="number" min={1} placeholder="latest" />
        </Field>
        <Field label="New steps to run (optional)" hint="Ids with commas. They run although their place has passed.">
          <input name="run" />
        </Field>
      </div>
      {!dataHidden.value && (
        <Field
          label="Carried values (optional)"
          hint="One LOOP.NAME=EXPRESSION in each line. The expression is computed in the old version."
        >
          <textarea name="carry" rows={2} spellcheck={false} />
        </Field>
      )}
    </>
  );
}

export function CancelOptions() {
  return (
    <label class="row">
      <input name="now" type="checkbox" /> End at once, without undoing tasks
    </label>
  );
}

export function ReasonField() {
  return (
    <Field label="Reason (optional)">
      <input name="reason" maxLength={500} />
    </Field>
  );
}
