// Picks the fields that tell messages and replies apart in one line of a list.
import { Decimal, parseVerbatim, stringify } from '../shell/json.ts';

export interface MainField {
  readonly name: string;
  readonly text: string;
  /** Whether the value is a text or a boolean, and so can name an outcome. */
  readonly isWord: boolean;
}

const MORE: MainField = { name: '', text: '…', isWord: false };
/** Stands for the rest of a value that is cut. */
const CUT = JSON.stringify('\0…');
const FIELDS_MAX = 12;
const DEPTH_MAX = 3;
/** Longer values, such as UUIDs and timestamps, would push the others out of the line. */
const SHORT_CHARACTERS_MAX = 19;
const LEADING_NAMES = ['decision', 'outcome', 'result', 'action', 'type', 'event', 'status'];

/** An object needs no mark if its fields are shown one by one. */
function markOfCut(closers: string): string {
  if (closers.startsWith(']')) return `,${CUT}`;
  return closers.includes(']') || closers.length > DEPTH_MAX ? `,${CUT}:0` : '';
}

/** Reads the beginning of a message. If that is cut, the result ends before the last comma, and a cut value has a mark. */
export function readPreview(preview: string): unknown {
  let closers = '';
  let whole = '{}';
  for (const { 0: token, index } of preview.matchAll(/"(?:[^"\\]|\\.)*"?|[{}[\],]/g)) {
    if (token === '{' || token === '[') closers = (token === '{' ? '}' : ']') + closers;
    if (token === '}' || token === ']') closers = closers.slice(1);
    if (token === ',') whole = preview.slice(0, index) + markOfCut(closers) + closers;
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
  const cut = text.indexOf(CUT);
  const isWord = ['string', 'boolean'].includes(typeof value);
  return [{ name: path.join('.'), text: cut < 0 ? text : `${text.slice(0, cut)}…`, isWord }];
}

function rank({ name, text }: MainField): number {
  if (LEADING_NAMES.includes(name)) return LEADING_NAMES.indexOf(name);
  return LEADING_NAMES.length + Number(text.length > SHORT_CHARACTERS_MAX);
}

/** Returns first the fields that name a kind or an outcome, then the short ones, then the long ones. A mark stands for the rest. */
export function mainFields(value: unknown, isCut = false): MainField[] {
  const fields = leaves(value, []).filter((it) => it.name !== 'message_id');
  const shown = fields.sort((a, b) => rank(a) - rank(b)).slice(0, FIELDS_MAX);
  return fields.length > FIELDS_MAX || (isCut && fields.length > 0) ? [...shown, MORE] : shown;
}

/** Returns the main field that speaks for a whole reply: one with a leading name, or the only one. */
export function outcomeOf([first, ...rest]: readonly MainField[]): MainField | undefined {
  return first?.isWord && (rest.length === 0 || LEADING_NAMES.includes(first.name)) ? first : undefined;
}
