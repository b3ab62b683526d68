// The axes of bar charts. Lengths of time are in minutes.
import type { Schema } from '../shell/request.ts';

export const HOUR = 60;
export const DAY = 24 * HOUR;
export const MONTH = 30 * DAY;

const BARS_MAX = 60;
const BAR_MINUTES = [1, 2, 3, 6, 10, 15, 30, HOUR, 3 * HOUR, 6 * HOUR];

export const barMinutes = (period: number) => BAR_MINUTES.find((it) => period / it <= BARS_MAX) ?? 12 * HOUR;

/** Returns the time from the first bar with a count to the end; 0 if there is none. */
export function minutesWithCounts({ totals, bar_minutes }: Schema<'CountsOverTime'>): number {
  const used = Object.values(totals).filter((bars) => bars.some(Boolean));
  return bar_minutes * Math.max(0, ...used.map((bars) => bars.length - bars.findIndex(Boolean)));
}

function unitOf(minutes: number): readonly [number, string] {
  if (minutes > DAY) return [DAY, 'day'];
  return minutes >= HOUR ? [HOUR, 'hour'] : [1, 'minute'];
}

/** Rounds up to whole minutes, hours or days. */
function wholeUnits(minutes: number): number {
  const [unit] = unitOf(minutes);
  return unit * Math.max(1, Math.ceil(minutes / unit));
}

/** The time that a request may take to reach the node. */
const TRAVEL_MILLIS = 10_000;

/** Returns a period that still covers the minutes that had counts a while ago. The node's minute can end at any moment. */
export const automaticLength = (used: number, millisAgo: number) => wholeUnits(used + Math.ceil((millisAgo + TRAVEL_MILLIS) / 60_000));

export function lengthText(minutes: number): string {
  const [unit, word] = unitOf(minutes);
  return `${minutes / unit} ${word}${minutes === unit ? '' : 's'}`;
}

/** Returns a round number for the top of a scale, whose half is a whole number too. */
export function scaleTop(highest: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, highest / 2)));
  return power * ([2, 4, 6, 8, 10].find((it) => it * power >= highest) ?? 20);
}
