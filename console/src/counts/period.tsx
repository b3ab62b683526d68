// The one choice of time for all counts. The URL has it, and other pages take it over.
import { signal } from '@preact/signals';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { parameter, setParameters } from '../shell/router.ts';
import { identity } from '../shell/session.ts';
import { Choice } from '../ui/controls.tsx';
import { automaticLength, barMinutes, DAY, HOUR, lengthText, minutesWithCounts, MONTH } from './scale.ts';

export type Counts = Schema<'CountsOverTime'>;
export type Series = Schema<'CountSeries'>;
type Counted = 'matches' | 'ends' | 'failures';

/** In minutes. */
const PERIODS = { '1h': HOUR, '6h': 6 * HOUR, '24h': DAY, '7d': 7 * DAY, '30d': MONTH };

type Period = keyof typeof PERIODS | 'auto';

/** The node returns no more series. */
export const SERIES_MAX = 10_000;

const READ_MILLIS = 5000;
const LONG_READ_MILLIS = 60_000;

let chosen: Period = 'auto';

function period(): Period {
  const given = parameter('period');
  if (given === 'auto' || Object.hasOwn(PERIODS, given)) chosen = given as Period;
  return chosen;
}

/** Each rule and each workflow has its own automatic period. */
interface Subject {
  readonly rule?: string;
  readonly workflow?: string;
}

const keyOf = ({ rule = '', workflow = '' }: Subject) => `${rule}/${workflow}`;

/** The automatic period keeps its beginning until it has its maximum length. */
interface Beginning {
  readonly askedAt: number;
  /** The minutes since the first count, by the node's clock. */
  readonly used: number;
  readonly minutesMax: number;
}

const beginnings = signal(new Map<string, Promise<Beginning>>());
identity.subscribe(() => beginnings.peek().clear());
const automaticMinutes = signal<Readonly<Record<string, number>>>({});

/** Finds the first count of the last day. After a day without counts, finds the first one of the last month. */
async function findBeginning({ rule, workflow }: Subject): Promise<Beginning> {
  const askedAt = Date.now();
  const kinds: Counted[] = rule ? [] : ['ends', 'failures'];
  if (!workflow && !identity.value?.scope?.workflows) kinds.push('matches');
  for (const [minutes, bar_minutes] of [[DAY, 1], [MONTH, HOUR]] as const) {
    const query = { rule, workflow, minutes, bar_minutes, limit: 1 };
    const all = await Promise.all(kinds.map((of) => api('get', '/api/v1/counts', { query: { of, ...query } })));
    const used = Math.max(...all.map(minutesWithCounts));
    if (used > 0) return { askedAt, used, minutesMax: minutes };
  }
  return { askedAt, used: 1, minutesMax: DAY };
}

async function readAutomaticMinutes(subject: Subject): Promise<number> {
  const key = keyOf(subject);
  const known = beginnings.value;
  const beginning = known.get(key) ?? findBeginning(subject);
  known.set(key, beginning);
  try {
    const { askedAt, used, minutesMax } = await beginning;
    const minutes = Math.min(minutesMax, automaticLength(used, Date.now() - askedAt));
    if (known === beginnings.value && automaticMinutes.value[key] !== minutes) {
      automaticMinutes.value = { ...automaticMinutes.value, [key]: minutes };
    }
    return minutes;
  } catch (error) {
    known.delete(key);
    throw error;
  }
}

const minutesOf = (name: Period, subject: Subject) => (name === 'auto' ? (automaticMinutes.value[keyOf(subject)] ?? DAY) : PERIODS[name]);

/** Returns words such as `the last 7 days`. */
export const periodText = (subject: Subject = {}) => `the last ${lengthText(minutesOf(period(), subject)).replace(/^1 /, '')}`;

function choose(name: string): void {
  if (name === 'auto') beginnings.value = new Map();
  setParameters({ period: name });
}

export function PeriodChoice(subject: Subject) {
  const minutes = period() === 'auto' && automaticMinutes.value[keyOf(subject)];
  const fixed = Object.fromEntries(Object.entries(PERIODS).map(([name, minutes]) => [name, lengthText(minutes)]));
  const options: Record<string, string> = { auto: minutes ? `Auto: ${lengthText(minutes)}` : 'Auto', ...fixed };
  return <Choice label="Period" options={options} value={period()} onChange={choose} />;
}

export function useCounts(of: Counted, filter: Subject & { limit?: number }) {
  const name = period();
  async function read() {
    const minutes = name === 'auto' ? await readAutomaticMinutes(filter) : PERIODS[name];
    return api('get', '/api/v1/counts', { query: { of, minutes, bar_minutes: barMinutes(minutes), ...filter } });
  }
  return useLoad(read, [of, name, JSON.stringify(filter), beginnings.value], minutesOf(name, filter) > DAY ? LONG_READ_MILLIS : READ_MILLIS);
}

export const sum = (numbers: readonly number[] = []) => numbers.reduce((total, it) => total + it, 0);
