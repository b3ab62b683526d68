import { useEffect } from 'preact/hooks';
import { Bars, Gaps } from '../counts/bars.tsx';
import { matchLayers, messagesOf } from '../counts/charts.tsx';
import { PeriodChoice, SERIES_MAX, useCounts, type Counts, type Series } from '../counts/period.tsx';
import { api, type Schema } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { usePages } from '../shell/load.ts';
import { href, navigate, parameter, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Choice } from '../ui/controls.tsx';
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

async function page(kind: Kind, text: string, cursor?: string) {
  if (kind !== 'rule')
    return api('get', '/api/v1/catalog/items/{kind}', { path: { kind }, query: { cursor, limit: PAGE_ROWS } });
  const { rules, next } = await api('get', '/api/v1/rules', { query: { text, cursor, limit: PAGE_ROWS } });
  return { items: rules.map((rule) => ({ ...rule, id: rule.rule_id })), next };
}

type Matched = ReadonlyMap<string | undefined, Series>;

const ORDERS = { '': 'By name', most: 'Most matches', fewest: 'Fewest matches' };

function sorted(rules: readonly Listed[], matched: Matched, order: string): readonly Listed[] {
  const count = (rule: Listed) => (matched.get(rule.id)?.count ?? 0) * (order === 'most' ? -1 : 1);
  return order ? rules.toSorted((a, b) => count(a) - count(b)) : rules;
}

function matchColumns(counts: Counts | undefined, matched: Matched): Column<Listed>[] {
  // A series without a name has the matches of the rules beyond the limit.
  const text = (count = 0) => `${matched.has(undefined) ? '≥ ' : ''}${formatCount(count)}`;
  const bars = ({ id, shadow }: Listed) =>
    counts && (
      <Bars label={`Matches of ${id}`} of={counts} layers={matchLayers(matched.get(id)?.counts)} link={messagesOf(id, shadow)} />
    );
  return [
    { title: 'Matches', width: 96, phone: 96, right: true, cell: (it) => counts && text(matched.get(it.id)?.count) },
    { title: 'Over time', width: 190, cell: (it) => matched.has(it.id) && bars(it) },
    { title: 'Last match', width: 160, cell: (it) => <Time at={matched.get(it.id)?.last_at} /> },
  ];
}

function columnsOf(kind: Kind, matches: readonly Column<Listed>[]): Column<Listed>[] {
  const mode = (rule: Listed) =>
    rule.enabled === false ? <Badge>disabled</Badge> : rule.shadow && <Badge tone="violet">shadow</Badge>;
  const ofRules: Column<Listed>[] = [
    { title: 'Mode', head: '', width: 90, cell: mode },
    { title: 'Title', cell: (rule) => rule.title ?? '' },
    { title: 'Priority', width: 80, right: true, cell: (rule) => rule.priority },
    ...matches,
  ];
  const changed: Column<Listed> = { title: 'Changed', width: 160, cell: (item) => <Time at={item.updated_at} /> };
  return [
    {
      title: 'Name',
      width: kind === 'rule' ? 190 : undefined,
      phone: 0,
      cell: (item) => <a href={itemLink(kind, item.id)}>{item.id}</a>,
    },
    ...(kind === 'rule' ? ofRules : [changed]),
    { title: 'Version', width: 72, right: true, cell: (item) => item.version },
    {
      title: 'Comes from',
      width: 110,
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
  const counts = useCounts('matches', { limit: SERIES_MAX }).data;
  const matched = new Map(counts?.series.map((it) => [it.rule_id, it]));
  const order = kind === 'rule' ? parameter('order') : '';
  // An order by matches needs all rules.
  useEffect(() => {
    if (order) items.more?.();
  }, [order, items.more]);
  const create = may('applyCatalog') && (
    <>
      {kind === 'decision' && (
        <a class="button" href={href(['rules', 'new', kind], { from: 'dmn' })}>
          New from a DMN file
        </a>
      )}
      {kind === 'schema' && (
        <a class="button" href={href(['rules', 'new', kind], { from: 'message' })}>
          New message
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
            fit={kind === 'rule'}
            columns={columnsOf(kind, matchColumns(counts, matched))}
            rows={sorted(rows, matched, order)}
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
      {kind === 'rule' && counts && <Gaps of={counts} />}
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
      {kind === 'rule' && (
        <>
          <PeriodChoice />
          <Choice<string> label="Order" options={ORDERS} value={parameter('order')} onChange={(order) => setParameters({ order })} />
        </>
      )}
    </div>
  );
}
