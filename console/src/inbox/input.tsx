import { stringify } from '../shell/json.ts';
import { dataHidden } from '../shell/session.ts';

const TEXT_LENGTH_MAX = 200;

/** Returns the fields of an input with their values as text. An input that is no object has one field. */
function fieldsOf(input: unknown): [string, string][] {
  if (input == null) return [];
  const fields = stringify(input).startsWith('{') ? Object.entries(input) : [['input', input] as const];
  return fields.map(([name, value]) => [name, typeof value === 'string' ? value : stringify(value)]);
}

/** Shows the first fields of an input in a few words, for people who do not read JSON. */
export function InputSummary({ input, fieldsMax }: { input: unknown; fieldsMax: number }) {
  if (dataHidden.value) return <span class="muted">The data is hidden.</span>;
  const fields = fieldsOf(input);
  return (
    <span class="input-summary">
      {fields.slice(0, fieldsMax).map(([name, text]) => (
        <span key={name}>
          <span class="muted">{name}</span>{' '}
          <span>{text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text}</span>
        </span>
      ))}
      {fields.length > fieldsMax && <span class="muted">and {fields.length - fieldsMax} more</span>}
    </span>
  );
}
