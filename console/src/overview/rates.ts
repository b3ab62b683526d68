// Computes the rates and latencies of the cluster from two readings of its counts.
import type { Schema } from '../shell/api.ts';

type Counts = Schema<'CoordinatorActivity'>;

/** The activity between two readings. Rates are per second. */
export interface Rates {
  readonly time: number;
  readonly messages: number;
  readonly refused: number;
  readonly completed: number;
  readonly failed: number;
  /** Milliseconds within which half, and 99 %, of the receipts were sent. Undefined without receipts. */
  readonly median: number | undefined;
  readonly slow: number | undefined;
  /** Mean duration of the ended instances in milliseconds. */
  readonly duration: number | undefined;
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, it) => total + it, 0);
const all = (counts: Record<string, number>) => sum(Object.values(counts));

/** Returns undefined if no coordinator has both readings from one run, because a restart resets its counts. */
export function ratesBetween(before: readonly Counts[], after: readonly Counts[]): Rates | undefined {
  const pairs = after.flatMap((now) => {
    const old = before.find((it) => it.node_id === now.node_id && it.started_at === now.started_at);
    const seconds = old ? (Date.parse(now.time) - Date.parse(old.time)) / 1000 : 0;
    return old && seconds > 0 ? [{ old, now, seconds }] : [];
  });
  if (pairs.length === 0) return undefined;
  const growth = (count: (of: Counts) => number) => sum(pairs.map(({ old, now }) => count(now) - count(old)));
  const rate = (count: (of: Counts) => number) =>
    sum(pairs.map(({ old, now, seconds }) => (count(now) - count(old)) / seconds));
  const receipts = (after[0]?.receipts ?? []).map((bucket, index) => ({
    millis: bucket.within_micros / 1000,
    count: growth((it) => it.receipts[index]?.count ?? 0),
  }));
  const total = receipts.at(-1)?.count ?? 0;
  const percentile = (share: number) => receipts.find((it) => total > 0 && it.count >= share * total)?.millis;
  const ended = growth((it) => all(it.instances));
  return {
    time: Math.max(...pairs.map(({ now }) => Date.parse(now.time))),
    messages: rate((it) => all(it.messages)),
    refused: rate((it) => it.messages.refused ?? 0),
    completed: rate((it) => it.instances.completed ?? 0),
    failed: rate((it) => (it.instances.failed ?? 0) + (it.instances.compensated ?? 0)),
    median: percentile(0.5),
    slow: percentile(0.99),
    duration: ended > 0 ? growth((it) => it.instance_millis) / ended : undefined,
  };
}
