import { api, type Schema } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { useLoad, usePages } from '../shell/load.ts';
import { href, navigate, parameter, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Icon } from '../ui/icon.tsx';
import { Page } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { folderOf, isKind, itemLink, itemPath, KINDS, type Kind } from './kinds.ts';

interface Listed extends Pick<Schema<'Item'>, 'id' | 'version' | 'origin' | 'updated_at'> {
  title?: string;
  priority?: number;
  enabled?: boolean;
  shadow?: boolean;
}

const PAGE_ROWS = 200;
const COUNT_MILLIS = 5000;

async function page(kind: Kind, text: string, cursor?: string) {
  if (kind !== 'rule')
    return api('get', '/api/v1/catalog/items/{kind}', { path: { kind }, query: { cursor, limit: PAGE_ROWS } });
  const { rules, next } = await api('get', '/api/v1/rules', { query: { text, cursor, limit: PAGE_ROWS } });
  return { items: rules.map((rule) => ({ ...rule, id: rule.rule_id })), next };
}

/** Reads the statistics up to the last of some rules. Both lists are in the order of the ids. */
async function readStatistics(rules: readonly Listed[]): Promise<Map<string, Schema<'RuleStatistics'>>> {
  const found = new Map<string, Schema<'RuleStatistics'>>();
  const last = rules.at(-1)?.id;
  let cursor: string | null | undefined;
  while (last !== undefined && cursor !== null && !found.has(last)) {
    const answer: Schema<'RuleStatisticsPage'> = await api('get', '/api/v1/rule-statistics', {
      query: { cursor, limit: 1000 },
    });
    for (const rule of answer.rules) found.set(rule.id, rule);
    cursor = answer.next;
  }
  return found;
}

function columnsOf(kind: Kind, statistics: Map<string, Schema<'RuleStatistics'>> | undefined): Column<Listed>[] {
  const matches = (rule: Listed) => statistics?.get(rule.id)?.matches;
  const mode = (rule: Listed) =>
    rule.enabled === false ? <Badge>disabled</Badge> : rule.shadow && <Badge tone="violet">shadow</Badge>;
  const ofRules: Column<Listed>[] = [
    { title: 'Mode', head: '', width: 90, cell: mode },
    { title: 'Title', cell: (rule) => rule.title ?? '' },
    { title: 'Priority', width: 80, right: true, cell: (rule) => rule.priority },
    {
      title: 'Matches',
      width: 96,
      right: true,
      cell: (rule) => matches(rule) !== undefined && formatCount(matches(rule) ?? 0),
    },
    { title: 'Last match', width: 160, cell: (rule) => <Time at={statistics?.get(rule.id)?.last_match} /> },
  ];
  const changed: Column<Listed> = { title: 'Changed', width: 160, cell: (item) => <Time at={item.updated_at} /> };
  return [
    {
      title: 'Name',
      width: kind === 'rule' ? 240 : undefined,
      cell: (item) => <a href={itemLink(kind, item.id)}>{item.id}</a>,
    },
    ...(kind === 'rule' ? ofRules : [changed]),
    { title: 'Version', width: 72, right: true, cell: (item) => item.version },
    {
      title: 'Comes from',
      width: 140,
      cell: (item) => (folderOf(item.origin) === undefined ? 'API' : `folder ${folderOf(item.origin)}`),
    },
  ];
}

export function ItemList() {
  const given = parameter('kind');
  const kind = isKind(given) ? given : 'rule';
  const text = parameter('text');
  const items = usePages<Listed>((cursor) => page(kind, text, cursor), [kind, text]);
  useReloadOnEvents({ type: 'catalog.changed' }, items.reload);
  const rules = kind === 'rule' ? (items.data ?? []) : [];
  const statistics = useLoad(() => readStatistics(rules), [rules.at(-1)?.id], COUNT_MILLIS);
  const create = may('applyCatalog') && (
    <>
      {kind === 'decision' && (
        <a class="button" href={href(['rules', 'new', kind], { from: 'dmn' })}>
          New from a DMN file
        </a>
      )}
      <a class="button primary" href={href(['rules', 'new', kind])}>
        <Icon name="plus" />
        New {kind}
      </a>
    </>
  );
  return (
    <Page title={KINDS[kind].title} fill actions={create}>
      <Filters kind={kind} text={text} />
      <Loaded from={items}>
        {(rows) => (
          <Table
            label={KINDS[kind].title}
            columns={columnsOf(kind, statistics.data)}
            rows={rows}
            rowKey={(item) => item.id}
            onRowClick={(item) => navigate(itemPath(kind, item.id))}
            onEnd={items.more}
            empty={
              <Empty
                title={text ? 'No rule contains this text' : `The catalog has no ${KINDS[kind].title.toLowerCase()}`}
              />
            }
          />
        )}
      </Loaded>
    </Page>
  );
}

function Filters({ kind, text }: { kind: Kind; text: string }) {
  return (
    <div class="row">
      <select
        aria-label="Kind"
        value={kind}
        onChange={(event) => setParameters({ kind: event.currentTarget.value, text: '' })}
      >
        {Object.entries(KINDS).map(([word, { title }]) => (
          <option key={word} value={word}>
            {title}
          </option>
        ))}
      </select>
      {kind === 'rule' && (
        <input
          type="search"
          class="search"
          aria-label="Search rules"
          placeholder="Search names, fields, tags and values"
          value={text}
          onInput={(event) => setParameters({ text: event.currentTarget.value })}
        />
      )}
    </div>
  );
}
