// Failed and compensated instances by their cause, each with its beginning.
import { href, parameter } from '../shell/router.ts';
import { Loaded } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Card, Page } from '../ui/page.tsx';
import { Bars } from './bars.tsx';
import { EndChart, endLayers, instancesOf } from './charts.tsx';
import { PeriodChoice, periodText, sum, useCounts, type Counts, type Series } from './period.tsx';

const CAUSES_MAX = 200;

function Cause({ of, cause }: { of: Counts; cause: Series }) {
  const { workflow_id: workflow, status, failed_step, error_code, error_kind, counts } = cause;
  const link = instancesOf({ workflow, status, failed_step, error_code, error_kind });
  const kind = error_kind === 'other' ? undefined : error_kind;
  // A kind with an HTTP status says more than its code. Other kinds are only keywords.
  const [title = 'Further causes', detail] = /^\d/.test(kind ?? '') ? [kind, error_code] : [error_code, kind && `keywords: ${kind}`];
  return (
    <li class="failure-cause">
      <div>
        <a class="strong" href={link(of.since)}>
          {title}
        </a>
        <p class="muted small">{[workflow, failed_step && `step ${failed_step}`, detail].filter(Boolean).join(' · ')}</p>
      </div>
      <p class={`toned strong ${status === 'failed' ? 'bad' : 'violet'}`}>
        {formatCount(cause.count)} {status}
      </p>
      <div>
        since <Time at={cause.first_at} />
        {counts[0] !== 0 && ' or earlier'}
        <p class="muted small">
          last <Time at={cause.last_at} />
        </p>
      </div>
      <Bars label={`${title} over time`} of={of} layers={endLayers((it) => (it === status ? counts : undefined))} link={link} />
    </li>
  );
}

/** The most frequent causes. */
export function Failures({ workflow, limit }: { workflow?: string; limit: number }) {
  const load = useCounts('failures', { workflow, limit });
  const all = load.data?.series_count ?? 0;
  const more =
    limit < CAUSES_MAX ? (
      <a href={href(['failures'], { workflow })}>All {formatCount(all)} causes</a>
    ) : (
      `${limit} of ${formatCount(all)} causes`
    );
  return (
    <Card title={`Failures in ${periodText()}`} actions={all > limit && more}>
      <Loaded from={load}>
        {(of) =>
          of.series.length === 0 ? (
            <p class="muted">No failure was counted.</p>
          ) : (
            <ul class="failure-causes" aria-label="Causes of failures">
              {of.series.map((it) => (
                <Cause key={[it.workflow_id, it.status, it.failed_step, it.error_code, it.error_kind].join()} of={of} cause={it} />
              ))}
            </ul>
          )
        }
      </Loaded>
    </Card>
  );
}

export function FailuresPage() {
  const workflow = parameter('workflow');
  return (
    <Page
      title={workflow ? `Failures of ${workflow}` : 'Failures'}
      parent={{ title: 'Workflows', href: href(['workflows']) }}
      description="Each failure counts, also after a retry. Select a cause or a bar to list its instances."
      actions={<PeriodChoice />}
    >
      <EndChart workflow={workflow} />
      <Failures workflow={workflow} limit={CAUSES_MAX} />
    </Page>
  );
}

/** Names the failures that a list of dead letters lacks. */
export function CompensatedNotice({ workflow }: { workflow?: string }) {
  const count = sum(useCounts('ends', { workflow, limit: 1 }).data?.totals.compensated);
  if (count === 0) return null;
  return (
    <div class="row callout violet">
      <span>
        Not listed here: {formatCount(count, 'instance')} failed and got compensated in {periodText()}.
      </span>
      <a class="button" href={href(['failures'], { workflow })}>
        See the causes
      </a>
    </div>
  );
}
