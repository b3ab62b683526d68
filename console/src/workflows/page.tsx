// The list of workflows.
import { OptionalNotice } from '../counts/failures.tsx';
import { PeriodChoice, periodText } from '../counts/period.tsx';
import { href, navigate, parameter, route, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { Icon } from '../ui/icon.tsx';
import { Page } from '../ui/page.tsx';
import { Badge, Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { WorkflowPage } from './detail.tsx';
import { useEndColumns } from './ends.tsx';
import { Count, COUNTS, useSummaries, type Counted, type Summary } from './summaries.tsx';

const WIDTHS = {
  pending: { width: 84 },
  running: { width: 84, phone: 76 },
  compensating: { width: 122 },
  dead_letters: { width: 110, phone: 98 },
};

const COLUMNS: Column<Summary>[] = [
  {
    title: 'Workflow',
    width: 330,
    phone: 0,
    cell: (it) => (
      <>
        <a class="strong" href={href(['workflows', it.workflow_id])}>
          {it.workflow_id}
        </a>{' '}
        {it.pause && <Status of="paused" />}{' '}
        {it.title !== it.workflow_id && <span class="muted">{it.title}</span>}
      </>
    ),
  },
  { title: 'Version', width: 90, right: true, cell: (it) => it.workflow_version ?? <Badge>deleted</Badge> },
  ...(Object.keys(COUNTS) as Counted[]).map((counted) => ({
    title: COUNTS[counted],
    ...WIDTHS[counted],
    right: true,
    cell: (it: Summary) => <Count of={it} counted={counted} />,
  })),
];

export function WorkflowsPage() {
  const id = route.value.path[1];
  return id === undefined ? <WorkflowList /> : <WorkflowPage key={id} id={id} />;
}

function WorkflowList() {
  const load = useSummaries();
  const ends = useEndColumns();
  const search = parameter('search');
  const matches = (it: Summary) =>
    `${it.workflow_id} ${it.title ?? ''}`.toLowerCase().includes(search.trim().toLowerCase());
  const actions = (
    <>
      <PeriodChoice />
      <input
        type="search"
        aria-label="Search the workflows"
        placeholder="Search"
        value={search}
        onInput={(event) => setParameters({ search: event.currentTarget.value })}
      />
      {may('applyCatalog') && (
        <a class="button primary" href={href(['rules', 'new', 'workflow'])}>
          <Icon name="plus" />
          New workflow
        </a>
      )}
    </>
  );
  const empty = search ? (
    <Empty title="No workflow matches" />
  ) : (
    <Empty title="No workflows">Declare a workflow in a rule file.</Empty>
  );
  return (
    <Page fill title="Workflows" description={`The open instances, and those that ended in ${periodText()}.`} actions={actions}>
      <OptionalNotice />
      <Loaded from={load}>
        {(workflows) => (
          <Table
            label="Workflows"
            fit
            columns={[...COLUMNS, ...ends]}
            rows={workflows.filter(matches)}
            rowKey={(it) => it.workflow_id}
            onRowClick={(it) => navigate(['workflows', it.workflow_id])}
            empty={empty}
          />
        )}
      </Loaded>
    </Page>
  );
}
