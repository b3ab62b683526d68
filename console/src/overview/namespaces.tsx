import type { Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { addressIn, namespace } from '../shell/namespace.ts';
import { loadNamespaces, namespaces, showsNamespaces } from '../shell/session.ts';
import { formatCount } from '../ui/format.tsx';
import { Card } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';

type Namespace = Schema<'Namespace'>;

const READ_MILLIS = 2000;

function placement({ coordinators, leaving }: Namespace): string {
  return coordinators.join(', ') + (leaving.length > 0 ? ` (leaving ${leaving.join(', ')})` : '');
}

function rate({ rate_per_second: limit }: Namespace): string {
  return limit ? `${formatCount(limit)}/s` : 'no limit';
}

const COLUMNS: Column<Namespace>[] = [
  { title: 'Namespace', cell: ({ name }) => <a href={addressIn(name, '/overview')}>{name}</a> },
  { title: 'State', width: 130, cell: (it) => <Status of={it.state} /> },
  { title: 'Coordinators', cell: placement },
  { title: 'Memory', width: 120, right: true, cell: (it) => `${it.memory_percent} %` },
  { title: 'Rate', width: 170, right: true, cell: rate },
];

/** The namespaces that the user may use, with their placement and their limits. */
export function Namespaces() {
  useLoad(loadNamespaces, [], READ_MILLIS);
  if (!showsNamespaces.value) return null;
  return (
    <Card title="Namespaces" flush>
      <Table
        label="Namespaces"
        columns={COLUMNS}
        rows={namespaces.value}
        rowKey={(it) => it.name}
        selected={(it) => it.name === namespace}
      />
    </Card>
  );
}
