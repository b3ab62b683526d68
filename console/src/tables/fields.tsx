// The fields for the key and the cells of a live row. Without declared types, the other rows suggest them.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { readJson, stringify } from '../shell/json.ts';
import { Button, Field } from '../ui/controls.tsx';
import { isAmbiguous, NumberInput, readNumber } from '../ui/number.tsx';
import { SEARCHES } from './searches.ts';

type Table = Schema<'LiveTable'>;
type Row = Schema<'Row'>;
type Values = (name: string) => string;

const KINDS = { guessed: 'As typed', text: 'Text', number: 'Number', boolean: 'Yes or no', json: 'JSON' };
const GUESS_HINT = '1000 is a number, true is yes, and anything else is a text.';
const SUGGESTED_MAX = 50;
const SPACES = /^[\s\p{Cf}]+|[\s\p{Cf}]+$/gu;

export interface Cell {
  /** Missing if the user names the column. */
  readonly name?: string;
  readonly kind: keyof typeof KINDS;
  readonly text: string;
}

/** Removes the spaces and invisible characters at both ends. */
export const trimmed = (text: string) => text.replace(SPACES, '');

/** Returns what a text stands for in a column whose type is unknown. Leading zeros make it a text. */
export function guessKind(text: string): 'text' | 'number' | 'boolean' {
  if (/^-?(0|[1-9]\d*)(\.\d+)?$/.test(text)) return 'number';
  return text === 'true' || text === 'false' ? 'boolean' : 'text';
}

function declaredKind(type: string): Cell['kind'] {
  if (/^(int|decimal)\b/.test(type)) return 'number';
  if (/^(list|map|\{)/.test(type)) return 'json';
  if (type.startsWith('boolean')) return 'boolean';
  return type === 'any' ? 'guessed' : 'text';
}

function cellOf(name: string, value: unknown): Cell {
  // A field for texts drops line breaks, and an empty field means no cell.
  if (typeof value === 'string' && /^[^\r\n]+$/.test(value)) return { name, kind: 'text', text: value };
  const text = stringify(value);
  if (typeof value === 'boolean') return { name, kind: 'boolean', text };
  return { name, kind: /^[-\d]/.test(text) ? 'number' : 'json', text };
}

/** Returns the cells of a row, and empty ones for the columns that are declared, that other rows have or that rules read. */
export function cellsOf(table: Table, row: Row | undefined, others: readonly Row[]): Cell[] {
  const entries = (it: Row | undefined) => Object.entries(it?.row ?? {}).filter(([name]) => !table.key.includes(name));
  const cells = new Map(entries(row).map(([name, value]) => [name, cellOf(name, value)]));
  for (const [column, type] of Object.entries(table.columns ?? {})) {
    const name = column.replace(/\?$/, '');
    if (!cells.has(name) && !table.key.includes(name)) cells.set(name, { name, kind: declaredKind(type), text: '' });
  }
  for (const [name, value] of others.flatMap(entries)) {
    if (cells.size >= SUGGESTED_MAX) break;
    if (cells.has(name) || value === null || value === '') continue;
    cells.set(name, { name, kind: typeof value === 'string' ? 'text' : cellOf(name, value).kind, text: '' });
  }
  for (const name of table.read_columns?.slice(0, SUGGESTED_MAX) ?? []) {
    if (!cells.has(name) && !table.key.includes(name)) cells.set(name, { name, kind: 'guessed', text: '' });
  }
  return [...cells.values()];
}

export function KeyFields({ table, row }: { table: Table; row: Row | undefined }) {
  if (row) {
    return (
      <Field label={`Key: ${table.key.join(', ')}`}>
        <input readOnly value={row.key} />
      </Field>
    );
  }
  return (
    <>
      {table.key.map((column) => (
        <KeyField key={column} column={column} hint={table.by && SEARCHES[table.by].hint} />
      ))}
    </>
  );
}

function KeyField({ column, hint }: { column: string; hint: string | undefined }) {
  const [text, setText] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const [confirmed, confirm] = useState('');
  const objection = text === trimmed(text) || text === confirmed ? '' : 'Remove the spaces around the key.';
  useLayoutEffect(() => input.current?.setCustomValidity(objection), [objection]);
  function trim(): void {
    setText(trimmed(text));
    input.current?.focus();
  }
  return (
    <>
      <Field label={`Key: ${column}`} hint={hint}>
        <input
          ref={input}
          name={`key:${column}`}
          required
          autocomplete="off"
          autocapitalize="off"
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      {text !== trimmed(text) && (
        <div class="callout warn row spread" role="alert">
          <p>This key begins or ends with a space or an invisible character. Rules will not find it as "{trimmed(text)}".</p>
          <Button onClick={trim}>Remove the spaces</Button>
          <label>
            <input type="checkbox" checked={!objection} onClick={() => confirm(objection ? text : '')} /> Keep the spaces
          </label>
        </div>
      )}
    </>
  );
}

/** Returns the key as the routes for rows take it. */
export function readKey(table: Table, value: Values): string {
  const parts = table.key.map((column) => value(`key:${column}`));
  const isNumber = (text: string) => table.by === 'range' && guessKind(text) === 'number';
  return parts.length > 1 ? `[${parts.map((it) => (isNumber(it) ? it : stringify(it))).join()}]` : parts.join();
}

function controlOf({ kind, text }: Cell, name: string) {
  if (kind === 'number') return <NumberInput name={name} defaultValue={text} />;
  if (kind === 'json') return <textarea name={name} rows={2} spellcheck={false} defaultValue={text} />;
  if (kind !== 'boolean') return <input name={name} autocomplete="off" defaultValue={text} />;
  return (
    <select name={name}>
      {Object.entries({ '': 'Choose…', true: 'Yes', false: 'No' }).map(([value, word]) => (
        // The attribute sets only the first choice, so that a redraw keeps that of the user.
        <option key={value} value={value} ref={(it) => void it?.toggleAttribute('selected', value === text)}>
          {word}
        </option>
      ))}
    </select>
  );
}

export function CellFields({ cells, onChange }: { cells: readonly Cell[]; onChange: (cells: Cell[]) => void }) {
  function line(cell: Cell, index: number) {
    const name = `cell:${index}`;
    function changeKind({ currentTarget: { form, value } }: { currentTarget: HTMLSelectElement }): void {
      const text = (form?.elements.namedItem(name) as HTMLInputElement).value;
      onChange(cells.with(index, { ...cell, kind: value as Cell['kind'], text }));
    }
    return (
      <div key={index} class="field-line">
        <Field label={cell.name ?? 'Value'} hint={cell.kind === 'guessed' && GUESS_HINT}>
          {controlOf(cell, name)}
        </Field>
        <select name={`kind:${index}`} aria-label={`Type of ${cell.name ?? 'the new column'}`} value={cell.kind} onInput={changeKind}>
          {Object.entries(KINDS).map(([kind, word]) => (
            <option key={kind} value={kind}>
              {word}
            </option>
          ))}
        </select>
      </div>
    );
  }
  const added = (cell: Cell, index: number) => (
    <fieldset key={index} class="field-group">
      <legend>New column</legend>
      <Field label="Name">
        <input name={`column:${index}`} autocomplete="off" autocapitalize="off" />
      </Field>
      {line(cell, index)}
    </fieldset>
  );
  return (
    <>
      {cells.map((cell, index) => (cell.name === undefined ? added : line)(cell, index))}
      <div>
        <Button icon="plus" onClick={() => onChange([...cells, { kind: 'guessed', text: '' }])}>
          Add a column
        </Button>
      </div>
    </>
  );
}

/** Reads a form with `CellFields`. The cells of the key stay as they are, so that a number does not become a text. */
export function readCells(table: Table, row: Row | undefined, cells: readonly Cell[], value: Values): unknown {
  const all = new Map(Object.entries(row?.row ?? {}).filter(([name]) => table.key.includes(name)));
  for (const [index, cell] of cells.entries()) {
    const name = cell.name ?? trimmed(value(`column:${index}`));
    const text = value(`cell:${index}`);
    if (text === '') continue;
    if (cell.name === undefined && name === '') throw new Error(`Give the column with the value "${text}" a name.`);
    if (all.has(name) || table.key.includes(name)) throw new Error(`The row has the column "${name}" twice. Rename one.`);
    if (cell.kind === 'guessed' && isAmbiguous(text)) throw new Error(`${text} has several meanings. Choose the type of ${name}.`);
    const kind = cell.kind === 'guessed' ? guessKind(text) : cell.kind;
    const read = kind === 'number' ? readNumber : readJson;
    all.set(name, kind === 'text' ? text : read(text, name));
  }
  return Object.fromEntries(all);
}
