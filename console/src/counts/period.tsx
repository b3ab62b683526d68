// The one choice of time for all counts. The URL has it, and other pages take it over.
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { parameter, setParameters } from '../shell/router.ts';
import { Choice } from '../ui/controls.tsx';

export type Counts = Schema<'CountsOverTime'>;
export type Series = Schema<'CountSeries'>;

const PERIODS = {
  '1h': { title: '1 hour', minutes: 60, bar: 1 },
  '6h': { title: '6 hours', minutes: 360, bar: 6 },
  '24h': { title: '24 hours', minutes: 1440, bar: 30 },
  '7d': { title: '7 days', minutes: 10_080, bar: 180 },
  '30d': { title: '30 days', minutes: 43_200, bar: 720 },
};

type Period = keyof typeof PERIODS;

/** The node returns no more series. */
export const SERIES_MAX = 10_000;

const READ_MILLIS = 5000;
const LONG_READ_MILLIS = 60_000;

let chosen: Period = '24h';

function period(): Period {
  const given = parameter('period');
  if (Object.hasOwn(PERIODS, given)) chosen = given as Period;
  return chosen;
}

/** Returns words such as `the last 7 days`. */
export const periodText = () => `the last ${PERIODS[period()].title.replace(/^1 /, '')}`;

export function PeriodChoice() {
  const options = Object.fromEntries(Object.entries(PERIODS).map(([name, { title }]) => [name, title]));
  return <Choice label="Period" options={options} value={period()} onChange={(it) => setParameters({ period: it })} />;
}

export function useCounts(
  of: 'matches' | 'ends' | 'failures',
  filter: { rule?: string; workflow?: string; limit?: number },
) {
  const { minutes, bar } = PERIODS[period()];
  const query = { of, minutes, bar_minutes: bar, ...filter };
  const pause = bar < 60 ? READ_MILLIS : LONG_READ_MILLIS;
  return useLoad(() => api('get', '/api/v1/counts', { query }), [JSON.stringify(query)], pause);
}

export const sum = (numbers: readonly number[] = []) => numbers.reduce((total, it) => total + it, 0);
