// The one choice of time for all counts. The URL has it, and other pages take it over.
import { signal } from '@preact/signals';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { parameter, setParameters } from '../shell/router.ts';
import { identity } from '../shell/session.ts';
import { Choice } from '../ui/controls.tsx';
import { barMinutes, DAY, HOUR, lengthText, minutesWithCounts, MONTH, wholeUnits } from './scale.ts';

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

/** The automatic period keeps its beginning, by the browser's clock, until it has its maximum length. */
interface Beginning {
  readonly time: number;
  readonly minutesMax: number;
}

let beginning: Promise<Beginning> | undefined;
identity.subscribe(() => (beginning = undefined));
const automaticMinutes = signal(DAY);

/** Finds the first count of the last day. After a day without counts, finds the first one of the last month. */
async function findBeginning(): Promise<Beginning> {
  // The last bar ends with the current minute.
  const end = Math.ceil(Date.now() / 60_000) * 60_000;
  const kinds: Counted[] = identity.value?.scope?.workflows ? ['ends', 'failures'] : ['matches', 'ends', 'failures'];
  for (const [minutes, bar_minutes] of [[DAY, 1], [MONTH, HOUR]] as const) {
    const all = await Promise.all(kinds.map((of) => api('get', '/api/v1/counts', { query: { of, minutes, bar_minutes, limit: 1 } })));
    const used = Math.max(...all.map(minutesWithCounts));
    if (used > 0) return { time: end - used * 60_000, minutesMax: minutes };
  }
  return { time: end - 60_000, minutesMax: DAY };
}

async function readAutomaticMinutes(): Promise<number> {
  try {
    const { time, minutesMax } = await (beginning ??= findBeginning());
    return (automaticMinutes.value = Math.min(minutesMax, wholeUnits((Date.now() - time) / 60_000)));
  } catch (error) {
    beginning = undefined;
    throw error;
  }
}

const minutesOf = (name: Period) => (name === 'auto' ? automaticMinutes.value : PERIODS[name]);

/** Returns words such as `the last 7 days`. */
export const periodText = () => `the last ${lengthText(minutesOf(period())).replace(/^1 /, '')}`;

export function PeriodChoice() {
  const fixed = Object.fromEntries(Object.entries(PERIODS).map(([name, minutes]) => [name, lengthText(minutes)]));
  const options: Record<string, string> = { auto: 'Auto', ...fixed };
  return <Choice label="Period" options={options} value={period()} onChange={(it) => setParameters({ period: it })} />;
}

export function useCounts(of: Counted, filter: { rule?: string; workflow?: string; limit?: number }) {
  const name = period();
  async function read() {
    const minutes = name === 'auto' ? await readAutomaticMinutes() : PERIODS[name];
    return api('get', '/api/v1/counts', { query: { of, minutes, bar_minutes: barMinutes(minutes), ...filter } });
  }
  return useLoad(read, [of, name, JSON.stringify(filter)], minutesOf(name) > DAY ? LONG_READ_MILLIS : READ_MILLIS);
}

export const sum = (numbers: readonly number[] = []) => numbers.reduce((total, it) => total + it, 0);
