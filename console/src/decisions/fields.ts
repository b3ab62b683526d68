// Picks the fields that tell messages and replies apart in one line of a list.
import { Decimal, parseVerbatim, stringify } from '../shell/json.ts';

export interface MainField {
  readonly name: string;
  readonly text: string;
  /** Whether the value is a short text or a boolean, and so can name an outcome. */
  readonly isWord: boolean;
}

const FIELDS_MAX = 12;
const DEPTH_MAX = 3;
/** Longer values, such as UUIDs and timestamps, would push the others out of the line. */
const SHORT_CHARACTERS_MAX = 19;
const LEADING_NAMES = ['decision', 'outcome', 'result', 'action', 'type', 'event', 'status'];

/** Reads the beginning of a message. If that is cut, the result ends before the last comma. */
export function readPreview(preview: string): unknown {
  let closers = '';
  let whole = '{}';
  for (const { 0: token, index } of preview.matchAll(/"(?:[^"\\]|\\.)*"?|[{}[\],]/g)) {
    if (token === '{' || token === '[') closers = (token === '{' ? '}' : ']') + closers;
    if (token === '}' || token === ']') closers = closers.slice(1);
    if (token === ',') whole = preview.slice(0, index) + closers;
  }
  try {
    return parseVerbatim(closers ? whole : preview);
  } catch {
    // The list then shows the text as it is.
    return {};
  }
}

function leaves(value: unknown, path: readonly string[]): MainField[] {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Decimal);
  if (isObject && path.length < DEPTH_MAX) return Object.entries(value).flatMap(([name, it]) => leaves(it, [...path, name]));
  const text = typeof value === 'string' && value !== '' ? value : stringify(value);
  const isWord = ['string', 'boolean'].includes(typeof value) && text.length <= SHORT_CHARACTERS_MAX;
  return [{ name: path.join('.'), text, isWord }];
}

function rank({ name, text }: MainField): number {
  if (LEADING_NAMES.includes(name)) return LEADING_NAMES.indexOf(name);
  return LEADING_NAMES.length + Number(text.length > SHORT_CHARACTERS_MAX);
}

/** Returns first the fields that name a kind or an outcome, then the short ones, then the long ones. */
export function mainFields(value: unknown): MainField[] {
  const fields = leaves(value, []).filter((it) => it.name !== 'message_id');
  return fields.sort((a, b) => rank(a) - rank(b)).slice(0, FIELDS_MAX);
}
