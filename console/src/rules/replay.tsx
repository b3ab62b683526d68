import { useEffect, useRef, useState } from 'preact/hooks';
import { MessageLink } from '../decisions/link.tsx';
import { api, type Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { useAction } from '../shell/load.ts';
import type { RequestOptions } from '../shell/request.ts';
import { Button, Choice } from '../ui/controls.tsx';
import { Empty, Problem } from '../ui/feedback.tsx';
import { formatCount, formatTimesIn, Time } from '../ui/format.tsx';
import { Facts } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import type { Draft } from './draft.ts';

const MINUTES = { '15 min': 15, '1 hour': 60, '24 hours': 24 * 60, '7 days': 7 * 24 * 60 };
type Period = keyof typeof MINUTES;

/** Evaluates the stored messages of a period with and without a draft. */
export function DraftReplay({ draft }: { draft: Draft | undefined }) {
  if (!draft) {
    return <Empty title="Nothing is changed">Change the text to see which past results it would change.</Empty>;
  }
  const request = (since: string, options: RequestOptions) =>
    api('post', '/api/v1/catalog/replay', { ...options, query: { progress: true }, body: { ...draft, since } });
  return <Replay change={draft} request={request} />;
}

export type ReplayRequest = (since: string, options: RequestOptions) => Promise<Schema<'ReplayReport'>>;

interface ReplayProps {
  /** A report is out of date when this value changes. */
  change: unknown;
  request: ReplayRequest;
}

/** Lets the user choose a period, and shows which of its decisions a change would have changed. */
export function Replay({ change, request }: ReplayProps) {
  const [period, setPeriod] = useState<Period>('1 hour');
  const [last, setLast] = useState<{ report: Schema<'ReplayReport'>; change: unknown; period: Period; since: string }>();
  const [progress, setProgress] = useState<Partial<Schema<'ReplayProgress'>>>({});
  const running = useRef<AbortController>(undefined);
  const stop = () => running.current?.abort();
  useEffect(() => stop, []);
  const replay = useAction(async () => {
    const since = new Date(Date.now() - MINUTES[period] * 60_000).toISOString();
    const { signal } = (running.current = new AbortController());
    const onLine = (line: unknown) => setProgress(line as typeof progress);
    setProgress({});
    try {
      setLast({ report: await request(since, { signal, onLine }), change, period, since });
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  });
  const periods = Object.fromEntries(Object.keys(MINUTES).map((it) => [it, it]));
  return (
    <>
      <div class="row">
        <Choice<Period> label="Period" options={periods} value={period} onChange={setPeriod} />
        <Button kind="primary" icon="play" disabled={replay.busy} onClick={() => replay.run()}>
          {replay.busy ? 'Replaying…' : 'Replay'}
        </Button>
        {replay.busy && <Button onClick={stop}>Stop</Button>}
        {last && (last.change !== change || last.period !== period) && <Badge tone="warn">Out of date</Badge>}
      </div>
      {replay.busy && (
        <>
          <progress aria-label="Progress" value={progress.percent ?? 0} max={100} />
          <p class="muted">
            {formatCount(progress.changed ?? 0)} of {formatCount(progress.messages ?? 0, 'result')} change so far.
          </p>
        </>
      )}
      <Problem error={replay.error} />
      {!last && (
        <p class="muted">
          Evaluates the stored messages of the period with and without the change. This has no effect.
        </p>
      )}
      {last && !replay.error && !replay.busy && <Report report={last.report} since={last.since} />}
    </>
  );
}

function Report({ report, since }: { report: Schema<'ReplayReport'>; since: string }) {
  const rules = Object.entries(report.rules)
    .filter(([, { before, after }]) => before !== after)
    .map(([id, { before, after }]) => [`Matches of ${id}`, `${formatCount(before)} → ${formatCount(after)}`] as const);
  const parts = Object.entries(report.changes)
    .filter(([, count]) => count > 0)
    .map(([part, count]) => [`Changed ${part}`, formatCount(count, 'message')] as const);
  const text = (value: unknown) => (value === undefined ? 'none' : stringify(value));
  return (
    <>
      <p class={`callout strong ${report.changed > 0 ? 'info' : 'neutral'}`} role="status">
        This would have changed {formatCount(report.changed)} of {formatCount(report.messages, 'result')}.
      </p>
      {report.first_at && report.last_at && (
        <p class="muted">
          The messages are from <Time at={report.first_at} /> to <Time at={report.last_at} />.
        </p>
      )}
      {report.complete_since && Date.parse(report.complete_since) > Date.parse(since) && (
        <p class="callout warn">
          This is not the whole period. The node has all messages only since <Time at={report.complete_since} />.
        </p>
      )}
      <Facts of={Object.fromEntries([...rules, ...parts])} />
      {report.notes.length > 0 && (
        <details>
          <summary>{formatCount(report.notes.length, 'note')} on the limits of this replay</summary>
          {report.notes.map((note) => (
            <p key={note} class="muted small">
              Note: {formatTimesIn(note)}.
            </p>
          ))}
        </details>
      )}
      {report.examples.map((example, index) => (
        <div key={index} class="explanation">
          <div class="row spread">
            <MessageLink id={example.message} at={example.time} client={example.client} />
            <span class="muted">
              <Time at={example.time} />
            </span>
          </div>
          {example.changes.map((part) => (
            <div key={part} class="difference">
              <del>{`${part}: ${text(example.before[part])}`}</del>
              <ins>{`${part}: ${text(example.after[part])}`}</ins>
            </div>
          ))}
        </div>
      ))}
    </>
  );
}
