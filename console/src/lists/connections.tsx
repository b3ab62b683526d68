// Where messages come from, and where events go.
import { api, type Schema } from '../shell/api.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { may } from '../shell/session.ts';
import { Field } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Card, Page } from '../ui/page.tsx';
import { Badge, Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { FormButton, removal, words } from './parts.tsx';

type Webhook = Schema<'Webhook'>;

const SOURCE_COLUMNS: Column<Schema<'Source'>>[] = [
  { title: 'Source', width: 200, cell: (it) => it.name },
  { title: 'State', cell: (it) => it.state },
  { title: 'Unread records', width: 140, right: true, cell: (it) => formatCount(it.lag) },
];

const REFUSED_COLUMNS: Column<Schema<'RefusedRecord'>>[] = [
  { title: 'Partition', width: 200, cell: (it) => it.partition },
  { title: 'Offset', width: 120, right: true, cell: (it) => String(it.offset) },
  { title: 'Reason', cell: (it) => `${it.error.code}: ${it.error.message}` },
  { title: 'Refused', width: 156, cell: (it) => <Time at={it.refused_at} /> },
];

const ENDPOINT_COLUMNS: Column<Schema<'Endpoint'>>[] = [
  { title: 'Endpoint', width: 200, cell: (it) => it.name },
  { title: 'Path', width: 240, cell: (it) => <code>{it.path}</code> },
  { title: 'Scheme', width: 160, cell: (it) => it.scheme },
  { title: 'Roles', width: 160, cell: (it) => it.roles?.join(', ') ?? '' },
  {
    title: 'State',
    width: 110,
    cell: (it) => <Badge tone={it.ready ? 'good' : 'bad'}>{it.ready ? 'ready' : 'not ready'}</Badge>,
  },
  { title: 'Faults', cell: (it) => it.faults.join('; ') },
];

export function SourcesPage() {
  const load = useLoad(
    () => Promise.all([api('get', '/api/v1/sources'), api('get', '/api/v1/endpoints')]),
    [],
    POLL_MILLIS,
  );
  const noSources = (
    <Empty title="No brokers">The configuration of a node names the brokers from which it reads.</Empty>
  );
  const noEndpoints = (
    <Empty title="No endpoints">Declare an endpoint in a rule file to receive webhooks.</Empty>
  );
  return (
    <Page title="Sources" description="Brokers and endpoints from which this coordinator gets messages.">
      <Loaded from={load}>
        {([{ sources, refused }, { endpoints }]) => (
          <>
            <Card flush title="Brokers">
              <Table
                label="Brokers"
                columns={SOURCE_COLUMNS}
                rows={sources}
                rowKey={(it) => it.name}
                empty={noSources}
              />
            </Card>
            {refused.length > 0 && (
              <Card flush title="Refused records">
                <Table
                  label="Refused records"
                  columns={REFUSED_COLUMNS}
                  rows={refused}
                  rowKey={(it) => refused.indexOf(it)}
                />
              </Card>
            )}
            <Card flush title="Endpoints">
              <Table
                label="Endpoints"
                columns={ENDPOINT_COLUMNS}
                rows={endpoints}
                rowKey={(it) => it.name}
                empty={noEndpoints}
              />
            </Card>
          </>
        )}
      </Loaded>
    </Page>
  );
}

const WEBHOOK_COLUMNS: Column<Webhook>[] = [
  { title: 'Id', width: 100, cell: (it) => <code>{it.webhook_id}</code> },
  { title: 'URL', cell: (it) => it.url },
  { title: 'Events', cell: (it) => it.types.join(', ') },
  { title: 'Status', width: 126, cell: (it) => <Status of={it.status} /> },
  { title: 'Last error', cell: (it) => it.error },
  { title: 'Last delivery', width: 156, cell: (it) => <Time at={it.delivered_at} /> },
];

function SkipButton({ webhook, onSkip }: { webhook: Webhook; onSkip: () => void }) {
  const { webhook_id: id, status, gap, error } = webhook;
  if (status !== 'failing' && status !== 'suspended') return null;
  const skip = () => api('post', '/api/v1/webhooks/{id}/skip', { path: { id } }).then(onSkip);
  return (
    <FormButton removes text="Skip" title={`Skip ${gap ? 'the missing events' : 'the next event'} of the webhook ${id}`} action="Skip" onSubmit={skip}>
      <p class="callout warn">{error}</p>
      <p>The receiver never gets what is skipped. It gets the event stream.gap instead, and then the later events.</p>
    </FormButton>
  );
}

export function WebhooksPage() {
  const load = useLoad(() => api('get', '/api/v1/webhooks'), [], POLL_MILLIS);
  async function create(value: (name: string) => string): Promise<string | undefined> {
    const { secret } = await api('post', '/api/v1/webhooks', {
      body: { url: value('url'), types: words(value('types')) },
    });
    load.reload();
    return secret;
  }
  const remove = removal<Webhook>(
    'Delete',
    (it) => `the webhook ${it.webhook_id}`,
    'Its URL gets no further events.',
    (it) => api('delete', '/api/v1/webhooks/{id}', { path: { id: it.webhook_id } }).then(load.reload),
  );
  const form = may('createWebhook') && (
    <FormButton text="New webhook" title="New webhook" action="Create" onSubmit={create}>
      <Field label="URL">
        <input name="url" type="url" required placeholder="https://example.com/hook" />
      </Field>
      <Field label="Events" hint="Types of events, separated by commas.">
        <input name="types" required placeholder="instance.failed, node.*" />
      </Field>
    </FormButton>
  );
  const skip = { title: 'Skip', head: null, width: 80, cell: (it: Webhook) => <SkipButton webhook={it} onSkip={load.reload} /> };
  const columns = [...WEBHOOK_COLUMNS, ...(may('skipWebhookEvents') ? [skip] : []), ...(may('deleteWebhook') ? [remove] : [])];
  const empty = (
    <Empty title="No webhooks">A webhook can tell another system about failed instances, for example.</Empty>
  );
  return (
    <Page fill title="Webhooks" description="URLs to which the cluster sends events." actions={form}>
      <Loaded from={load}>
        {({ webhooks }) => (
          <Table wrap label="Webhooks" columns={columns} rows={webhooks} rowKey={(it) => it.webhook_id} empty={empty} />
        )}
      </Loaded>
    </Page>
  );
}
