import { useState } from 'preact/hooks';
import { Replay, type ReplayRequest } from '../rules/replay.tsx';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { href, navigate, route } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { Empty, Loaded, notify } from '../ui/feedback.tsx';
import { Time } from '../ui/format.tsx';
import { Card, Facts, Page } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { Who } from '../ui/who.tsx';
import { Difference } from './difference.tsx';
import { withAcceptance } from './effects.ts';
import { isOwn, loadProposals, REASON_LENGTH_MAX } from './reviews.tsx';

type Proposal = Schema<'Proposal'>;

const READ_MILLIS = 5000;
const DECISIONS = [
  { verb: 'withdraw', title: 'Withdraw', done: 'withdrawn', kind: undefined },
  { verb: 'reject', title: 'Reject', done: 'rejected', kind: 'danger' },
  { verb: 'approve', title: 'Approve', done: 'approved', kind: 'primary' },
] as const;

const pathOf = (proposal: Proposal) => ['proposals', String(proposal.proposal_id)];

const COLUMNS: Column<Proposal>[] = [
  { title: 'Proposal', width: 130, cell: (it) => <a href={href(pathOf(it))}>Proposal {it.proposal_id}</a> },
  { title: 'Status', width: 130, cell: (it) => <Status of={it.status} /> },
  { title: 'Change', cell: (it) => it.what },
  { title: 'Who', width: 170, cell: (it) => <Who of={it.who} /> },
  { title: 'Time', width: 160, cell: (it) => <Time at={it.created_at} /> },
  { title: 'Decided by', width: 170, cell: (it) => <Who of={it.decided_by ?? ''} /> },
];

export function ProposalsPage() {
  const id = Number(route.value.path[1]);
  return Number.isInteger(id) ? <ProposalPage key={id} id={id} /> : <ProposalList />;
}

function ProposalList() {
  const list = useLoad(loadProposals, [], READ_MILLIS);
  return (
    <Page title="Proposals" description="Changes of the catalog that need the approval of a second person." fill>
      <Loaded from={list}>
        {({ proposals, approval_required }) => (
          <Table
            label="Proposals"
            columns={COLUMNS}
            rows={proposals.toSorted((a, b) => b.proposal_id - a.proposal_id)}
            rowKey={(it) => it.proposal_id}
            onRowClick={(it) => navigate(pathOf(it))}
            empty={
              <Empty title="No proposals">
                {!approval_required && (
                  <>
                    Changes take effect at once. After <code>distric approval on</code>, each one waits here.
                  </>
                )}
              </Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}

function decisionsOn(proposal: Proposal) {
  return DECISIONS.filter(({ verb }) => may(`${verb}Proposal`) && !(verb === 'approve' && isOwn(proposal)));
}

function ProposalPage({ id }: { id: number }) {
  const proposal = useLoad(() => api('get', '/api/v1/proposals/{id}', { path: { id } }), [], READ_MILLIS);
  const [decision, setDecision] = useState<(typeof DECISIONS)[number]>();
  const offered = proposal.data?.status === 'open' ? decisionsOn(proposal.data) : [];
  const actions = offered.map((it) => (
    <Button key={it.verb} kind={it.kind} onClick={() => setDecision(it)}>
      {it.title}
    </Button>
  ));
  const { status, after_source: text } = proposal.data ?? {};
  // A decision changes the badges of the menu.
  useLoad(loadProposals, [status]);
  const revise = status !== 'open' && text?.trim() && may('applyCatalog') && (
    <Button kind="primary" onClick={() => navigate(['rules', 'revise', String(id)])}>
      Revise
    </Button>
  );
  const parent = { title: 'Proposals', href: href(['proposals']) };
  return (
    <Page
      title={`Proposal ${id}`}
      parent={parent}
      badges={proposal.data && <Status of={proposal.data.status} />}
      actions={revise || actions}
    >
      <Loaded from={proposal}>{(it) => <ProposedChange proposal={it} />}</Loaded>
      {decision && (
        <FormDialog
          title={`${decision.title} proposal ${id}?`}
          action={decision.title}
          onClose={() => setDecision(undefined)}
          onSubmit={async (value) => {
            await withAcceptance((accept_effects) =>
              api('post', `/api/v1/proposals/{id}/${decision.verb}`, {
                path: { id },
                query: { comment: value('comment'), accept_effects },
              }),
            );
            notify(`Proposal ${id} is ${decision.done}.`);
            proposal.reload();
          }}
        >
          <Field label="Comment" hint="Optional. It is kept in the audit log.">
            <input name="comment" maxLength={REASON_LENGTH_MAX} />
          </Field>
        </FormDialog>
      )}
    </Page>
  );
}

function ProposedChange({ proposal }: { proposal: Proposal }) {
  const { before_source: before, after_source: after, outdated = [], descriptors = {} } = proposal;
  const isOpen = proposal.status === 'open';
  const replay: ReplayRequest = (since, options) =>
    api('post', '/api/v1/proposals/{id}/replay', {
      ...options,
      path: { id: proposal.proposal_id },
      query: { since, progress: true },
    });
  const facts = {
    Change: proposal.what,
    Who: <Who of={proposal.who} />,
    Time: <Time at={proposal.created_at} />,
    Expires: isOpen && <Time at={proposal.expires_at} />,
    'Decided by': proposal.decided_by && <Who of={proposal.decided_by} />,
    Comment: proposal.comment,
    'Protobuf types': Object.entries(descriptors)
      .map(([name, change]) => `${name} ${change}`)
      .join(', '),
  };
  return (
    <>
      <Facts across of={facts} />
      {isOpen && outdated.length > 0 && (
        <p class="callout warn">
          This proposal cannot be approved, because these items have changed since: {outdated.join(', ')}.
        </p>
      )}
      {proposal.after && proposal.kind !== 'end_of_approval' && (
        <Card title="Difference to the active catalog">
          {before === undefined || after === undefined ? (
            <p class="muted">
              The change has more than 1 MiB. Read it with distric proposal show {proposal.proposal_id}.
            </p>
          ) : (
            <Difference label="Difference" before={before} after={after} />
          )}
        </Card>
      )}
      {isOpen && proposal.kind !== 'end_of_approval' && may('replayProposal') && (
        <Card title="Effect on past messages">
          <Replay change={proposal.proposal_id} request={replay} />
        </Card>
      )}
    </>
  );
}
