// Times, durations and counts. Times follow the user's choice between UTC and local time.
import { timeZone } from '../shell/preferences.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const UTC_TIMES = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;

/** Returns `2026-01-31 08:00:00`, or with `millis` also the milliseconds. */
export function formatTime(at: string | number, millis = false): string {
  const date = new Date(at);
  const offset = timeZone.value === 'utc' ? 0 : date.getTimezoneOffset() * MINUTE;
  const shifted = new Date(date.getTime() - offset);
  if (Number.isNaN(shifted.getTime())) return String(at);
  return shifted
    .toISOString()
    .slice(0, millis ? -1 : -5)
    .replace('T', ' ');
}

/** Converts the value of an input of the type `datetime-local` to a time for the API. */
export function parseTime(text: string): string {
  return text && new Date(timeZone.value === 'utc' ? `${text}Z` : text).toISOString();
}

/** Formats the times in a sentence of the node, such as the reason of a wait. */
export function formatTimesIn(text: string): string {
  return text.replace(UTC_TIMES, (time) => formatTime(time));
}

/** Leaves out the URLs in an error message, so that a short cell has room for the answer. */
export const withoutUrls = (message: string) => message.replace(/https?:\/\/\S+/g, '…');

export function Time({ at, millis }: { at: string | null | undefined; millis?: boolean }) {
  if (!at) return <span class="muted">–</span>;
  return (
    <time dateTime={at} title={at}>
      {formatTime(at, millis)}
    </time>
  );
}

export function formatDuration(millis: number): string {
  const whole = (unit: number, within = Infinity) => Math.floor((millis % within) / unit);
  if (millis < 1000) return `${Math.max(0, Math.round(millis))} ms`;
  if (millis < MINUTE) return `${(millis / 1000).toFixed(1)} s`;
  if (millis < HOUR) return `${whole(MINUTE)} min ${whole(1000, MINUTE)} s`;
  if (millis < DAY) return `${whole(HOUR)} h ${whole(MINUTE, HOUR)} min`;
  return `${whole(DAY)} d ${whole(HOUR, DAY)} h`;
}

/** Returns `5 000`, or with a noun `5 000 instances` and `1 instance`. */
export function formatCount(count: number, noun?: string): string {
  const digits = count.toLocaleString('en-US').replaceAll(',', '\u00a0');
  return noun ? `${digits} ${noun}${count === 1 ? '' : 's'}` : digits;
}
