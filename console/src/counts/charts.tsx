// The charts of matches and of ended instances.
import { href } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Loaded } from '../ui/feedback.tsx';
import { BarChart, type Layer } from './bars.tsx';
import { useCounts } from './period.tsx';

const ENDS = { failed: 'bad', compensated: 'violet', cancelled: 'neutral', completed: 'good' } as const;

export function endLayers(countsOf: (status: string) => readonly number[] | undefined): Layer[] {
  return Object.entries(ENDS).flatMap(([title, tone]) => {
    const counts = countsOf(title);
    return counts ? [{ title, tone, counts }] : [];
  });
}

export const matchLayers = (counts: readonly number[] = []): Layer[] => [{ title: 'matched', tone: 'info', counts }];

/** Stored messages do not name the shadow rules that have matched them. */
export const messagesOf = (rule?: string, shadow = false) => (since: string, before: string) =>
  may('listDecisions') && !shadow ? href(['decisions'], { rule, since, before }) : undefined;

export const instancesOf = (filter: Record<string, string | undefined>) => (since: string, before?: string) =>
  href(['instances'], { ...filter, ended_from: since, ended_before: before });

export function MatchChart({ rule, shadow }: { rule?: string; shadow?: boolean }) {
  return (
    <Loaded from={useCounts('matches', { rule, limit: 1 })}>
      {(of) => <BarChart label="Rule matches" of={of} layers={matchLayers(of.totals.matched)} link={messagesOf(rule, shadow)} />}
    </Loaded>
  );
}

export function EndChart({ workflow }: { workflow?: string }) {
  return (
    <Loaded from={useCounts('ends', { workflow, limit: 1 })}>
      {(of) => (
        <BarChart label="Ended instances" of={of} layers={endLayers((it) => of.totals[it])} link={instancesOf({ workflow })} />
      )}
    </Loaded>
  );
}
