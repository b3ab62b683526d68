// Bar charts. Each bar is a link to its cases.
import { href } from '../shell/router.ts';
import { formatCount, formatTime } from '../ui/format.tsx';
import type { Tone } from '../ui/status.tsx';
import './counts.css';
import { sum, type Counts } from './period.tsx';
import { HOUR, lengthText, scaleTop } from './scale.ts';

export interface Layer {
  readonly title: string;
  readonly tone: Tone;
  readonly counts: readonly number[];
}

interface BarsProps {
  label: string;
  of: Counts;
  /** From the bottom to the top. */
  layers: readonly Layer[];
  /** Returns the link to the cases of a period, if the user can list them. */
  link: (since: string, before: string) => string | undefined;
}

const barMillis = (of: Counts) => of.bar_minutes * 60_000;
const startOf = (of: Counts, bar: number) => new Date(Date.parse(of.since) + bar * barMillis(of)).toISOString();
const placeOf = (of: Counts, time: string) => (Date.parse(time) - Date.parse(of.since)) / barMillis(of);
const minute = (time: string) => formatTime(time).slice(0, -3);

function heights({ of, layers }: BarsProps): number[] {
  return Array.from({ length: placeOf(of, of.before) }, (_, bar) => sum(layers.map((it) => it.counts[bar] ?? 0)));
}

/** A chart is one stop for the Tab key, and the arrow keys move between its bars. */
function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const links = [...event.currentTarget.querySelectorAll('a')];
  if (step) links[links.findIndex((it) => it === event.target) + step]?.focus();
}

export function Bars(props: BarsProps & { top?: number }) {
  const { label, of, layers, link } = props;
  const all = heights(props);
  const top = props.top ?? Math.max(...all);
  const last = all.findLastIndex(Boolean);
  function draw(height: number, bar: number) {
    const [since, before] = [startOf(of, bar), startOf(of, bar + 1)];
    if (height === 0) return <span key={since} />;
    const parts = layers.map((it) => ({ ...it, count: it.counts[bar] ?? 0 })).filter((it) => it.count > 0);
    const counts = parts.map((it) => `${formatCount(it.count)} ${it.title}`).join(', ');
    const title = `${minute(since)} to ${minute(before).slice(-5)}: ${counts}`;
    const stack = parts.map((it) => <i key={it.title} class={it.tone} style={{ height: `${(100 * it.count) / top}%` }} />);
    const target = link(since, before);
    return target ? (
      <a key={since} href={target} title={title} tabIndex={bar === last ? 0 : -1}>
        {stack}
      </a>
    ) : (
      <span key={since} role="img" title={title}>
        {stack}
      </span>
    );
  }
  return (
    <div class="count-bars" role="group" aria-label={label} onKeyDown={moveFocus}>
      {all.map(draw)}
    </div>
  );
}

/** Only so many labels of versions fit side by side. */
const MARKS_MAX = 8;

/** Each version has a line. Of those that are close together, only the newest has a label. */
function Versions({ of }: { of: Counts }) {
  let labelled = Infinity;
  const marks = of.catalog_versions.map(({ catalog_version: version, created_at }) => {
    const percent = (100 * placeOf(of, created_at)) / placeOf(of, of.before);
    const fits = labelled - percent >= 100 / MARKS_MAX;
    if (fits) labelled = percent;
    return (
      <span key={version} class="count-version" style={{ left: `${percent}%` }}>
        {fits && (
          <a href={href(['versions', String(version)])} title={`The catalog changed at ${formatTime(created_at)}`}>
            v{version}
          </a>
        )}
      </span>
    );
  });
  return <>{marks}</>;
}

const TIMES_MAX = 5;

/** Labels the beginnings of some bars. */
function Times({ of }: { of: Counts }) {
  const bars = placeOf(of, of.before);
  const withDate = of.bar_minutes >= HOUR;
  const step = Math.ceil(bars / (withDate ? TIMES_MAX - 2 : TIMES_MAX));
  const labelled = Array.from({ length: Math.floor(bars / step + 0.25) }, (_, index) => index * step);
  return (
    <div class="count-times muted">
      {labelled.map((bar) => (
        <span key={bar} style={{ left: `${(100 * bar) / bars}%` }}>
          {minute(startOf(of, bar)).slice(withDate ? 5 : 11)}
        </span>
      ))}
    </div>
  );
}

/** Bars with their sums, their axes and the versions of the catalog. */
export function BarChart(props: BarsProps) {
  const { label, of, layers } = props;
  const top = scaleTop(Math.max(...heights(props)));
  return (
    <section class="card count-chart">
      <div class="row">
        <h2>{label}</h2>
        <span class="grow muted small">per {lengthText(of.bar_minutes).replace(/^1 /, '')}</span>
        {layers.map((it) => (
          <span key={it.title} class={`legend ${it.tone}`}>
            <strong>{formatCount(sum(it.counts))}</strong> {it.title}
          </span>
        ))}
      </div>
      <div class="count-axes">
        <div class="count-scale muted">
          {[top, top / 2, 0].map((count) => (
            <span key={count}>{formatCount(count)}</span>
          ))}
        </div>
        <div class="count-plot">
          <Versions of={of} />
          <Bars {...props} top={top} />
        </div>
        <Times of={of} />
      </div>
      <Gaps of={of} />
    </section>
  );
}

/** Says which counts are missing. */
export function Gaps({ of }: { of: Counts }) {
  const notes = [
    of.oldest_hour && placeOf(of, of.oldest_hour) > 0 && `No counts before ${minute(of.oldest_hour)}.`,
    of.missing_coordinators.length > 0 && `The latest matches at ${of.missing_coordinators.join(', ')} can be missing.`,
    of.series.some((it) => !it.rule_id && !it.workflow_id) && 'There are too many series, so some count only in the sums.',
  ].filter(Boolean);
  return notes.length > 0 ? <p class="muted small">{notes.join(' ')}</p> : null;
}
