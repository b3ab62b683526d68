// The stored messages with their matches and replies, the newest first.
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { useLoad, usePages } from '../shell/load.ts';
import { href, navigate } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { ClearFilters, FilterFields, parametersOf } from '../ui/filters.tsx';
import { formatTimesIn, Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { MessageCell, ReplyCell } from './cells.tsx';
import './decisions.css';
import { useKeyFilter } from './key-filter.tsx';
import { MessageLink } from './link.tsx';

type Decision = Schema<'PastDecision'>;

const TEXTS = { id: 'Id begins with', rule: 'Matched rule', reply: 'Reply contains', text: 'Message contains' };
const TIMES = { since: 'From', before: 'Before' };
const FILTERS = Object.keys({ ...TEXTS, ...TIMES });

const COLUMNS: Column<Decision>[] = [
  { title: 'Time', width: 186, cell: (it) => <Time at={it.time} millis /> },
  { title: 'Id', width: 130, cell: (it) => <MessageLink id={it.message_id} at={it.time} client={it.client} /> },
  { title: 'Reply', width: 170, cell: (it) => it.reply && <ReplyCell reply={it.reply} /> },
  { title: 'Matched', width: 160, cell: (it) => it.matched.join(', ') },
  { title: 'Message', cell: (it) => <MessageCell preview={it.preview} /> },
];

function RuleHint({ rule }: { rule: string }) {
  const request = async () => (may('listRuleStatistics') ? api('get', '/api/v1/rule-statistics', { query: { rule } }) : undefined);
  const found = useLoad(request, [rule]).data?.rules[0];
  if (!found) return <p>Matched rule needs the whole name of a rule.</p>;
  if (!found.shadow) return null;
  return (
    <p>
      This is a shadow rule, which stored messages do not name.{' '}
      <a class="underlined" href={href(['rules', rule], { tab: 'matches' })}>
        Show its latest matches
      </a>
    </p>
  );
}

function NoDecisions({ hint }: { hint: ComponentChildren }) {
  const filter = parametersOf([...FILTERS, 'window']);
  return (
    <Empty title={Object.keys(filter).length > 0 ? 'No message matches' : 'No messages are stored'}>
      {hint}
      {filter.rule && <RuleHint rule={filter.rule} />}
    </Empty>
  );
}

export function DecisionsPage() {
  const filter = parametersOf(FILTERS);
  const key = useKeyFilter();
  const inputs = [JSON.stringify([filter, key.query])];
  const reach = useMemo<{ since?: string | null }>(() => ({}), inputs);
  const notes = useMemo(() => new Set<string>(), inputs);
  const list = usePages<Decision>(async (cursor) => {
    if (!key.query) return { items: [], next: null };
    const page = await api('get', '/api/v1/decisions', { query: { ...filter, ...key.query, cursor }, verbatim: true });
    reach.since = page.complete_since;
    if (!cursor) notes.clear();
    page.notes.forEach((note) => notes.add(note));
    return page;
  }, inputs);
  const refresh = (
    <Button icon="retry" onClick={list.reload}>
      Refresh
    </Button>
  );
  return (
    <Page title="Messages" description="Stored messages and their replies, the newest first." actions={refresh} fill>
      <div class="row letter-filters decision-filters">
        <FilterFields texts={TEXTS} times={TIMES} />
        {key.inputs}
        <ClearFilters names={[...FILTERS, 'window']} />
      </div>
      <Loaded from={list}>
        {(rows) => (
          <Table
            label="Messages"
            columns={COLUMNS}
            rows={rows}
            rowKey={(it) => `${it.time} ${it.client} ${it.message_id}`}
            onRowClick={(it) => navigate(['messages', it.message_id], { client: it.client, at: it.time })}
            onEnd={list.more}
            empty={key.query ? <NoDecisions hint={key.hint} /> : <Empty title="Enter the key" />}
          />
        )}
      </Loaded>
      {reach.since === null && <p class="muted small">No message has been deleted for its age or for space.</p>}
      {reach.since && (
        <p class="muted small">
          This search sees all messages since <Time at={reach.since} />.
        </p>
      )}
      {[...notes].map((note) => (
        <p key={note} class="muted small">
          Note: {formatTimesIn(note)}.
        </p>
      ))}
    </Page>
  );
}
