// A form for the fields that a wait declares as its payload, or a workflow as its input.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { readJson, stringify } from '../shell/json.ts';
import { timeZone } from '../shell/preferences.ts';
import { Button, Field } from '../ui/controls.tsx';
import { parseTime } from '../ui/format.tsx';
import { numberHint, NumberInput, readNumber } from '../ui/number.tsx';

/** Types by name. The name of an optional field ends with `?`. A type is a text, or a `Compound`. */
export type Declared = Record<string, unknown>;

/** The node writes a type like this if it contains an object or has a default. */
interface Compound {
  readonly type?: string;
  readonly fields?: Declared;
  readonly list?: unknown;
  readonly map?: unknown;
  readonly default?: unknown;
}

/** A field, or an element of a list. */
interface Part {
  /** The name in the form. That of an inner part begins with that of the outer one. */
  readonly input: string;
  readonly name: string;
  readonly required: boolean;
  readonly type: Compound;
}

type Values = (name: string) => string;

const ROOT = 'field/';
const YES_OR_NO = [
  ['true', 'Yes'],
  ['false', 'No'],
];

function compoundOf(declared: unknown): Compound {
  const compound = typeof declared === 'string' ? { type: declared } : (declared as Compound);
  return compound.type?.startsWith('list<') ? { ...compound, list: compound.type.slice('list<'.length, -1) } : compound;
}

/** Returns the values of a type such as `enum("yes", "no")`. */
function choicesOf({ type }: Compound): string[] | undefined {
  if (!type?.startsWith('enum(')) return undefined;
  return JSON.parse(`[${type.slice('enum('.length, -1).replaceAll('\\$', '$')}]`) as string[];
}

/** Returns a type as the rule language writes it. */
export function describeType(declared: unknown): string {
  const { type, fields = {}, list, map } = compoundOf(declared);
  if (type) return type;
  if (list ?? map) return `${list ? 'list' : 'map'}<${describeType(list ?? map)}>`;
  const described = Object.entries(fields).map(([name, inner]) => `${name}: ${describeType(inner)}`);
  return `{ ${described.join(', ')} }`;
}

const inputOf = (outer: string, name: string) => `${outer}${encodeURIComponent(name)}/`;

function fieldsOf(declared: Declared, outer: string): Part[] {
  return Object.entries(declared).map(([key, written]) => {
    const name = key.replace(/\?$/, '');
    const type = compoundOf(written);
    return { input: inputOf(outer, name), name, required: name === key && !('default' in type), type };
  });
}

/** An optional object is entered like a list with at most one element. */
const hasElements = ({ type, required }: Part) => Boolean(type.list ?? (type.fields && !required));

function elementOf({ input, name, type }: Part, id: string, index: number): Part {
  const element = type.list ? { name: `${name} ${index + 1}`, type: compoundOf(type.list) } : { name, type };
  return { ...element, input: inputOf(input, id), required: true };
}

/** Returns a key that lets the node recognize a repeated request. `randomUUID` would need HTTPS. */
export function idempotencyKey(): string {
  return `console-${crypto.getRandomValues(new BigUint64Array(2)).join('-')}`;
}

function controlOf({ input, required, type }: Part) {
  const common = { name: input, required };
  const options = type.type === 'boolean' ? YES_OR_NO : choicesOf(type)?.map((it) => [it, it]);
  if (options) {
    const choices = [['', 'Choose…'], ...options].map(([value, text]) => <option value={value}>{text}</option>);
    return { control: <select {...common}>{choices}</select> };
  }
  const whole = type.type === 'int';
  switch (type.type) {
    case 'int':
    case 'decimal':
      return { control: <NumberInput {...common} whole={whole} />, hint: numberHint(whole) };
    case 'timestamp':
      return {
        control: <input {...common} type="datetime-local" step={1} max="9999-12-31T23:59:59" />,
        hint: `Time zone: ${timeZone.value === 'utc' ? 'UTC' : Intl.DateTimeFormat().resolvedOptions().timeZone}.`,
      };
    case 'duration':
      return { control: <input {...common} autocomplete="off" />, hint: 'A duration, such as 10m, 12h or 30d.' };
    case 'string':
      return { control: <input {...common} autocomplete="off" /> };
    default:
      return { control: <textarea {...common} rows={3} />, hint: `JSON of the type ${describeType(type)}.` };
  }
}

function Input({ part, preset = '' }: { part: Part; preset?: string }) {
  const label = part.required ? part.name : `${part.name} (optional)`;
  const group = (content: ComponentChildren) => (
    <fieldset class="field-group">
      <legend>{label}</legend>
      {content}
      {preset && <span class="muted small">{preset}</span>}
    </fieldset>
  );
  if (hasElements(part)) return group(<Elements part={part} />);
  if (part.type.fields) return group(fieldsOf(part.type.fields, part.input).map((it) => <Input key={it.input} part={it} />));
  const { control, hint = '' } = controlOf(part);
  return (
    <Field label={label} hint={`${hint} ${preset}`.trim()}>
      {control}
    </Field>
  );
}

function Elements({ part }: { part: Part }) {
  const [ids, setIds] = useState<readonly number[]>([]);
  const elements = ids.map((id, index) => elementOf(part, String(id), index));
  return (
    <>
      <input type="hidden" name={part.input} value={ids.join()} />
      {elements.map((it, index) => (
        <div key={it.input} class="field-line">
          <Input part={it} />
          <Button kind="quiet" icon="cross" label={`Remove ${it.name}`} onClick={() => setIds(ids.toSpliced(index, 1))} />
        </div>
      ))}
      {(part.type.list !== undefined || ids.length === 0) && (
        <Button icon="plus" label={`Add to ${part.name}`} onClick={() => setIds([...ids, (ids.at(-1) ?? 0) + 1])}>
          Add
        </Button>
      )}
    </>
  );
}

/** Without declared fields, the user types the payload as JSON. */
export function PayloadFields(props: { declared: Declared; defaults?: Schema<'WorkflowGraph'>['input_defaults'] }) {
  const { declared, defaults = {} } = props;
  const fields = fieldsOf(declared, ROOT);
  const preset = (name: string) => (Object.hasOwn(defaults, name) ? `Default: ${stringify(defaults[name])}.` : '');
  if (fields.length > 0)
    return (
      <>
        {fields.map((it) => (
          <Input key={it.input} part={it} preset={preset(it.name)} />
        ))}
      </>
    );
  return (
    <Field label="Payload (optional)" hint="Any JSON value.">
      <textarea name="payload" rows={4} />
    </Field>
  );
}

function read(part: Part, value: Values): unknown {
  const { input, name, type, required } = part;
  const text = value(input);
  if (hasElements(part)) {
    const elements = text ? text.split(',').map((id, index) => read(elementOf(part, id, index), value)) : [];
    return type.list && (required || text) ? elements : elements[0];
  }
  if (type.fields) return readAll(fieldsOf(type.fields, input), value);
  if (text === '') return undefined;
  if (type.type === 'int' || type.type === 'decimal') return readNumber(text, name);
  if (type.type === 'timestamp') return parseTime(text).replace('.000Z', 'Z');
  return type.type === 'string' || type.type === 'duration' || choicesOf(type) ? text : readJson(text, name);
}

function readAll(fields: readonly Part[], value: Values): Record<string, unknown> {
  return Object.fromEntries(fields.map((it) => [it.name, read(it, value)]));
}

/** Reads the payload from a form with `PayloadFields`. Empty optional fields are left out. */
export function readPayload(declared: Declared, value: Values): unknown {
  const fields = fieldsOf(declared, ROOT);
  if (fields.length === 0) return value('payload').trim() ? readJson(value('payload'), 'The payload') : {};
  return readAll(fields, value);
}

/**
 * Points at the first invalid input of a form, or else returns the fields to read. With `needed`, the other fields
 * count only if the user has begun to fill them in.
 */
export function checkedFields(form: HTMLFormElement, declared: Declared, needed?: readonly string[]): Declared | undefined {
  const inputs = [...form.querySelectorAll<HTMLInputElement>('[name]')];
  const inputsOf = (key: string) => inputs.filter((it) => it.name.startsWith(inputOf(ROOT, key.replace(/\?$/, ''))));
  const counted = Object.entries(declared).filter(
    ([key]) => !needed || needed.includes(key) || inputsOf(key).some((it) => it.value !== '' || it.validity.badInput),
  );
  const valid = counted.flatMap(([key]) => inputsOf(key)).every((it) => it.reportValidity());
  return valid ? Object.fromEntries(counted) : undefined;
}
