import { stringify } from '../shell/json.ts';
import { dataHidden } from '../shell/session.ts';

const TEXT_LENGTH_MAX = 200;

/** Returns the fields of an input with their values as text. An input that is no object has one field. */
function fieldsOf(input: unknown): [string, string][] {
  if (input == null) return [];
  const fields = stringify(input).startsWith('{') ? Object.entries(input) : [['input', input] as const];
  return fields.map(([name, value]) => [name, typeof value === 'string' ? value : stringify(value)]);
}

/** Shows an input for people who do not read JSON. With `fieldsMax`, shows the first fields and shortens their texts. */
export function InputSummary({ input, fieldsMax = Infinity }: { input: unknown; fieldsMax?: number }) {
  if (dataHidden.value) return <span class="muted">The data is hidden.</span>;
  const fields = fieldsOf(input);
  const lengthMax = fieldsMax === Infinity ? Infinity : TEXT_LENGTH_MAX;
  return (
    <span class="input-summary">
      {fields.slice(0, fieldsMax).map(([name, text]) => (
        <span key={name}>
          <span class="muted">{name}</span>{' '}
          <span>{text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text}</span>
        </span>
      ))}
      {fields.length > fieldsMax && <span class="muted">and {fields.length - fieldsMax} more</span>}
    </span>
  );
}
