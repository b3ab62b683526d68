import { useState } from 'preact/hooks';
import { formatCount, formatTime } from '../ui/format.tsx';
import type { Tone } from '../ui/status.tsx';
import type { Rates } from './rates.ts';

export interface Series {
  readonly title: string;
  readonly of: Exclude<keyof Rates, 'time'>;
  readonly tone: Tone;
}

/** The longest period that a chart shows. */
export const SHOWN_MILLIS = 5 * 60_000;
const SHOWN_MILLIS_MIN = 30_000;

function formatValue(value: number | undefined): string {
  if (value === undefined) return '–';
  return value < 10 && value > 0 ? value.toFixed(1) : formatCount(Math.round(value));
}

/** Returns the next number such as 1, 2, 5 or 10 that is at least as large. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return power * ([1, 2, 5].find((it) => it * power >= value) ?? 10);
}

/** The latest values, or those under the pointer, above their lines. */
export function Chart(props: { title: string; unit: string; series: readonly Series[]; history: readonly Rates[] }) {
  const { title, unit, series, history } = props;
  const [pointed, setPointed] = useState<number>();
  const end = history.at(-1)?.time ?? Date.now();
  const start = Math.min(history[0]?.time ?? end, end - SHOWN_MILLIS_MIN);
  const top = roundUp(Math.max(0, ...history.flatMap((rates) => series.map((it) => rates[it.of] ?? 0))));
  const x = (rates: Rates) => (100 * (rates.time - start)) / (end - start);
  const shown = pointed === undefined ? history.at(-1) : history.find((it) => x(it) >= pointed);
  const points = ({ of }: Series) =>
    history.flatMap((it) => (it[of] === undefined ? [] : `${x(it)},${100 - (100 * it[of]) / top}`)).join(' ');
  return (
    <section class="card chart">
      <h2>{title}</h2>
      <dl>
        {series.map((it) => (
          <div key={it.of} class={it.tone}>
            <dt>{it.title}</dt>
            <dd>
              {formatValue(shown?.[it.of])} <span class="muted small">{unit}</span>
            </dd>
          </div>
        ))}
      </dl>
      <span class="muted small">{formatCount(top)}</span>
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        aria-hidden="true"
        onPointerMove={(event) => setPointed((100 * event.offsetX) / event.currentTarget.clientWidth)}
        onPointerLeave={() => setPointed(undefined)}
      >
        {series.toReversed().map((it) => (
          <polyline key={it.of} class={it.tone} points={points(it)} />
        ))}
        {pointed !== undefined && shown && <polyline class="neutral" points={`${x(shown)},0 ${x(shown)},100`} />}
      </svg>
      <div class="row spread muted small">
        <span>{formatTime(start).slice(11)}</span>
        <span>{formatTime(shown?.time ?? end).slice(11)}</span>
      </div>
    </section>
  );
}
