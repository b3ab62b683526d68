// Failed and compensated instances, and failed optional steps, by their cause. Each cause has its beginning.
import { optionalFailure } from '../instances/model.ts';
import { api } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { href, parameter } from '../shell/router.ts';
import { dataHidden, may } from '../shell/session.ts';
import { describeEndReason } from '../ui/end-reason.tsx';
import { Loaded } from '../ui/feedback.tsx';
import { causeOf, partsOfKind } from '../ui/failure.tsx';
import { formatCount, Time, withoutUrls } from '../ui/format.tsx';
import { Card, Page } from '../ui/page.tsx';
import { Bars } from './bars.tsx';
import { EndChart, instancesOf } from './charts.tsx';
import { PeriodChoice, periodText, sum, useCounts, type Counts, type Series } from './period.tsx';

const CAUSES_MAX = 200;
/** Each message needs a search in the history. */
const MESSAGES_MAX = 5;
const NAMED_WORKFLOWS_MAX = 3;

function filterOf({ workflow_id: workflow, status, failed_step, error_code, error_kind }: Series) {
  return { workflow, status, failed_step, error_code, error_kind };
}

/** Counts keep no messages and no reasons, so this reads them from one of the latest cases, at most once a minute. */
function useRecentCase(cause: Series, wanted: boolean) {
  const readable = wanted && cause.workflow_id !== undefined && may('listInstances');
  async function read() {
    if (!readable) return undefined;
    const query = { ...filterOf(cause), ended_from: cause.last_at, limit: 1 };
    const [found] = (await api('get', '/api/v1/instances', { query })).instances;
    const error = found && (found.error ?? optionalFailure(found, cause.failed_step)?.error);
    return {
      message: error && !dataHidden.value ? causeOf(error) : undefined,
      reason: found?.error && found.end_reason && describeEndReason(found.end_reason),
    };
  }
  return useLoad(read, [readable, Math.floor(Date.parse(cause.last_at) / 60_000)]).data;
}

function Cause({ of, cause, withMessage }: { of: Counts; cause: Series; withMessage: boolean }) {
  const { workflow_id: workflow, status, failed_step, error_code, error_kind, counts } = cause;
  const link = instancesOf(filterOf(cause));
  const { message, reason } = useRecentCase(cause, withMessage) ?? {};
  const optional = status === 'completed';
  const end = status === 'failed' ? 'bad' : 'violet';
  const layer = { title: optional ? 'failed' : status, tone: optional ? 'warn' : end, counts } as const;
  const step = failed_step && `${optional ? 'optional ' : ''}step ${failed_step}`;
  const kind = partsOfKind(error_kind);
  // An HTTP status says more than its code.
  const title = kind.status ?? error_code ?? 'Further causes';
  const details = [kind.status && error_code, !message && kind.keywords];
  return (
    <li class="failure-cause">
      <div>
        <a class="strong" href={link(of.since)}>
          {title}
        </a>
        <p class="muted small">{[workflow, step, ...details].filter(Boolean).join(' · ')}</p>
        {(reason ?? message) && (
          <p class="failure-message small" title={message}>
            Recently: {[reason, message && withoutUrls(message)].filter(Boolean).join(' · ')}
          </p>
        )}
      </div>
      <p class={`toned strong ${layer.tone}`}>
        {formatCount(cause.count)} {layer.title}
      </p>
      <div>
        since <Time at={cause.first_at} />
        {counts[0] !== 0 && ' or earlier'}
        <p class="muted small">
          last <Time at={cause.last_at} />
        </p>
      </div>
      <Bars label={`${title} over time`} of={of} layers={[layer]} link={link} />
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
    <Card title={`Failures in ${periodText({ workflow })}`} actions={all > limit && more}>
      <Loaded from={load}>
        {(of) =>
          of.series.length === 0 ? (
            <p class="muted">No failure was counted.</p>
          ) : (
            <ul class="failure-causes" aria-label="Causes of failures">
              {of.series.map((it, index) => (
                <Cause key={JSON.stringify(filterOf(it))} of={of} cause={it} withMessage={index < MESSAGES_MAX} />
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
      actions={<PeriodChoice workflow={workflow} />}
    >
      <EndChart workflow={workflow} />
      <Failures workflow={workflow} limit={CAUSES_MAX} />
    </Page>
  );
}

/** Names the failures that the status `completed` hides. */
export function OptionalNotice({ workflow }: { workflow?: string }) {
  const counts = useCounts('failures', { workflow, limit: CAUSES_MAX }).data;
  const count = sum(counts?.totals.completed);
  if (count === 0) return null;
  const names = [...new Set(counts?.series.filter((it) => it.status === 'completed').flatMap((it) => it.workflow_id ?? []))];
  const named = names.slice(0, NAMED_WORKFLOWS_MAX).join(', ') + (names.length > NAMED_WORKFLOWS_MAX ? ' and others' : '');
  return (
    <p class="callout warn">
      {formatCount(count, 'optional step')} {named && `of ${named} `}failed in {periodText({ workflow })}.{' '}
      <a class="underlined" href={href(['failures'], { workflow })}>
        See why
      </a>
    </p>
  );
}

/** Names the failures that a list of dead letters lacks. */
export function CompensatedNotice({ workflow }: { workflow?: string }) {
  const count = sum(useCounts('ends', { workflow, limit: 1 }).data?.totals.compensated);
  if (count === 0) return null;
  return (
    <div class="row callout violet">
      <span>
        Not listed here: {formatCount(count, 'instance')} failed and got compensated in {periodText({ workflow })}.
      </span>
      <a class="button" href={href(['failures'], { workflow })}>
        See the causes
      </a>
    </div>
  );
}
