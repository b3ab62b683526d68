import { EndChart, MatchChart } from '../counts/charts.tsx';
import { Failures } from '../counts/failures.tsx';
import { PeriodChoice } from '../counts/period.tsx';
import { FirstSteps } from '../first-steps/first-steps.tsx';
import { PausesNotice } from '../pauses/notice.tsx';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { Loaded, Problem } from '../ui/feedback.tsx';
import { formatCount, formatTimesIn } from '../ui/format.tsx';
import { Card, Page } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import { Chart, SHOWN_MILLIS, type Series } from './chart.tsx';
import { Namespaces } from './namespaces.tsx';
import { Coordinators, Workers } from './nodes.tsx';
import './overview.css';
import { ratesBetween, type Rates } from './rates.ts';

const READ_MILLIS = 2000;
const DOCTOR_MILLIS = 15_000;
const CAUSES_MAX = 5;

const CHARTS: readonly { title: string; unit: string; series: readonly Series[] }[] = [
  {
    title: 'Messages',
    unit: '/s',
    series: [
      { title: 'answered', of: 'messages', tone: 'info' },
      { title: 'refused', of: 'refused', tone: 'bad' },
    ],
  },
  {
    title: 'Time to a receipt',
    unit: 'ms',
    series: [
      { title: 'half within', of: 'median', tone: 'info' },
      { title: '99 % within', of: 'slow', tone: 'violet' },
    ],
  },
  {
    title: 'Instances',
    unit: '/s',
    series: [
      { title: 'completed', of: 'completed', tone: 'good' },
      { title: 'failed', of: 'failed', tone: 'bad' },
    ],
  },
  { title: 'Duration of instances', unit: 'ms', series: [{ title: 'mean', of: 'duration', tone: 'info' }] },
];

// Both stay while the user visits other pages.
let lastCounts: readonly Schema<'CoordinatorActivity'>[] = [];
let history: readonly Rates[] = [];

async function readActivity(): Promise<readonly string[]> {
  const { coordinators, missing_coordinators } = await api('get', '/api/v1/cluster/activity');
  const rates = ratesBetween(lastCounts, coordinators);
  lastCounts = coordinators;
  if (rates) history = [...history.filter((it) => it.time > rates.time - SHOWN_MILLIS), rates];
  return missing_coordinators;
}

export function OverviewPage() {
  const missing = useLoad(readActivity, [], READ_MILLIS);
  const cluster = useLoad(
    () => Promise.all([api('get', '/api/v1/cluster/status'), api('get', '/api/v1/cluster/nodes')]),
    [],
    READ_MILLIS,
  );
  return (
    <Page title="Overview" actions={<Backlog />}>
      <PausesNotice />
      <FirstSteps />
      <Problem error={cluster.error ? undefined : missing.error} />
      {missing.data?.map((node) => (
        <p key={node} class="callout warn">
          Coordinator {node} does not answer, so the current rates lack its share.
        </p>
      ))}
      <div class="row">
        <PeriodChoice />
        <span class="muted small">Select a bar to list its cases.</span>
      </div>
      <div class="count-charts">
        <MatchChart />
        <EndChart />
      </div>
      <Failures limit={CAUSES_MAX} />
      <Findings />
      <h2>Right now</h2>
      <div class="charts">
        {CHARTS.map((chart) => (
          <Chart key={chart.title} {...chart} history={history} />
        ))}
      </div>
      <Loaded from={cluster}>
        {([status, { nodes }]) => (
          <>
            <Coordinators status={status} nodes={nodes} />
            <Namespaces />
            <Workers nodes={nodes} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Backlog() {
  const total = useLoad(() => api('get', '/api/v1/instance-counts'), [], READ_MILLIS).data?.total;
  const causes = useLoad(() => api('get', '/api/v1/dead-letters'), [], DOCTOR_MILLIS).data?.request_causes ?? [];
  if (!total) return null;
  const letters = causes.reduce((sum, it) => sum + it.count, total.dead_letters);
  return (
    <>
      <a class="button" href={href(['instances'], { status: 'running' })}>
        {formatCount(total.running, 'running instance')}
      </a>
      <a class={letters > 0 ? 'button danger' : 'button'} href={href(['dead-letters'])}>
        {formatCount(letters, 'dead letter')}
      </a>
    </>
  );
}

function Findings() {
  const findings = useLoad(() => api('get', '/api/v1/cluster/findings'), [], DOCTOR_MILLIS);
  return (
    <Card title="Findings">
      <Loaded from={findings}>
        {(answer) =>
          answer.findings.length === 0 ? (
            <p class="muted">{findings.error ? 'The findings are unknown.' : 'No problems found.'}</p>
          ) : (
            answer.findings.map(({ kind, what, advice }) => (
              <div key={what} class="finding">
                <Badge tone={kind === 'problem' ? 'bad' : 'warn'}>{kind}</Badge>
                <p>{formatTimesIn(what)}</p>
                <p class="muted">{advice}</p>
              </div>
            ))
          )
        }
      </Loaded>
    </Card>
  );
}
