import { useState } from 'preact/hooks';
import { isKind, itemLink } from '../rules/kinds.ts';
import { api, type Schema } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { useLoad, usePages } from '../shell/load.ts';
import { href, navigate, parameter, route, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Card, Facts, Page } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { Who } from '../ui/who.tsx';
import { Difference } from './difference.tsx';
import { RollbackDialog, type Rollback } from './rollback.tsx';

type Version = Schema<'CatalogVersion'>;
type Change = Schema<'CatalogDifference'>['changes'][number];

const CHANGES_AT_ONCE = 10;

export function VersionsPage() {
  const number = Number(route.value.path[1]);
  return Number.isInteger(number) ? <VersionPage key={number} number={number} /> : <VersionList />;
}

function VersionList() {
  const versions = usePages(async (cursor) => {
    const { versions, next } = await api('get', '/api/v1/catalog/versions', { query: { cursor } });
    return { items: versions, next };
  }, []);
  useReloadOnEvents({ type: 'catalog.changed' }, versions.reload);
  const path = (version: Version) => ['versions', String(version.catalog_version)];
  const columns: Column<Version>[] = [
    { title: 'Version', width: 120, cell: (it) => <a href={href(path(it))}>Version {it.catalog_version}</a> },
    {
      title: 'State',
      head: '',
      width: 80,
      cell: (it) => it === versions.data?.[0] && <Badge tone="good">active</Badge>,
    },
    { title: 'Time', width: 160, cell: (it) => <Time at={it.created_at} /> },
    { title: 'Who', width: 200, cell: (it) => <Who of={it.who} /> },
    { title: 'Change', cell: (it) => it.what },
    { title: 'Rules', width: 90, right: true, cell: (it) => formatCount(it.rule_count) },
    { title: 'Workflows', width: 100, right: true, cell: (it) => formatCount(it.workflow_count) },
  ];
  return (
    <Page title="Versions" description="Each change of the catalog creates a version." fill>
      <Loaded from={versions}>
        {(rows) => (
          <Table
            label="Versions"
            columns={columns}
            rows={rows}
            rowKey={(it) => it.catalog_version}
            onRowClick={(it) => navigate(path(it))}
            onEnd={versions.more}
            empty={<Empty title="The catalog is empty" />}
          />
        )}
      </Loaded>
    </Page>
  );
}

function VersionPage({ number }: { number: number }) {
  const from = Number(parameter('from') || number - 1);
  const [rollback, setRollback] = useState<Rollback>();
  const version = useLoad(
    () => api('get', '/api/v1/catalog/versions/{version}', { path: { version: number }, query: { content: false } }),
    [],
  );
  const changes = usePages(
    async (cursor) => {
      const query = { from, to: number, content: false, limit: CHANGES_AT_ONCE, cursor };
      const { changes, next } = await api('get', '/api/v1/catalog/diff', { query });
      return { items: changes, next };
    },
    [from],
  );
  const newest = useLoad(() => api('get', '/api/v1/catalog/versions', { query: { limit: 1 } }), []);
  useReloadOnEvents({ type: 'catalog.changed' }, newest.reload);
  const isActive = newest.data?.catalog_version === number;
  const actions = version.data && !isActive && may('rollbackCatalog') && (
    <Button icon="undo" onClick={() => setRollback({ to: number })}>
      Roll back to this version
    </Button>
  );
  return (
    <Page title={`Version ${number}`} parent={{ title: 'Versions', href: href(['versions']) }} actions={actions}>
      <Loaded from={version}>
        {(it) => <Facts across of={{ Time: <Time at={it.created_at} />, Who: <Who of={it.who} />, Change: it.what }} />}
      </Loaded>
      <label class="row">
        Compared with version
        <input
          type="number"
          min={0}
          max={999_999}
          value={from}
          onChange={(event) => setParameters({ from: event.currentTarget.value })}
        />
      </label>
      <Loaded from={changes}>
        {(all) =>
          all.length === 0 ? (
            <Empty title="The two versions are equal" />
          ) : (
            all.map((it) => (
              <ItemChange key={`${it.kind} ${it.id}`} change={it} from={from} to={number} onRestore={setRollback} />
            ))
          )
        }
      </Loaded>
      {changes.more && (
        <div>
          <Button onClick={changes.more}>Show more changes</Button>
        </div>
      )}
      {rollback && <RollbackDialog rollback={rollback} onClose={() => setRollback(undefined)} />}
    </Page>
  );
}

function ItemChange(props: { change: Change; from: number; to: number; onRestore: (rollback: Rollback) => void }) {
  const { change, from, to, onRestore } = props;
  const { kind, id } = change;
  const source = async (exists: unknown, catalog_version: number) => {
    if (!isKind(kind)) return undefined;
    if (!exists) return '';
    return (await api('get', '/api/v1/catalog/items/{kind}/{id}', { path: { kind, id }, query: { catalog_version } }))
      .source;
  };
  const texts = useLoad(() => Promise.all([source(change.before, from), source(change.after, to)]), [from]);
  const title = (
    <>
      {kind}{' '}
      {change.after && isKind(kind) ? (
        <a class="underlined" href={itemLink(kind, id)}>
          {id}
        </a>
      ) : (
        id
      )}{' '}
      <Badge>{change.change}</Badge>
    </>
  );
  const restore = may('rollbackItems') && from > 0 && (
    <Button kind="quiet" icon="undo" onClick={() => onRestore({ to: from, items: [{ kind, id }] })}>
      Restore as in version {from}
    </Button>
  );
  return (
    <Card title={title} actions={restore}>
      <Loaded from={texts}>
        {([before, after]) =>
          before === undefined || after === undefined ? (
            <p class="muted">This item is too large to be shown, or is no text.</p>
          ) : (
            <Difference label={`Changes of ${kind} ${id}`} before={before} after={after} />
          )
        }
      </Loaded>
    </Card>
  );
}
