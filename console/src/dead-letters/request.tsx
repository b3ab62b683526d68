// The page of one unused request, with its content and the instances to which it belongs.
import { useState } from 'preact/hooks';
import { MessageLink } from '../decisions/link.tsx';
import { Labels } from '../instances/labels.tsx';
import { api, ApiError, type Schema } from '../shell/api.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { dataHidden, may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { describeEndReason } from '../ui/end-reason.tsx';
import { Empty, Hidden, Loaded } from '../ui/feedback.tsx';
import { formatCount, formatTimesIn, Time } from '../ui/format.tsx';
import { Code, Json } from '../ui/json.tsx';
import { Card, Facts, Page } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { Who } from '../ui/who.tsx';
import { ChangeDialog, type Change } from './request-change.tsx';
import { requestsLink, titleOf, type DeadRequest } from './requests.ts';

const INSTANCES_MAX = 10;

const INSTANCE_COLUMNS: Column<Schema<'Instance'>>[] = [
  {
    title: 'Instance',
    phone: 0,
    cell: (it) => <a href={href(['instances', it.workflow_instance_id])}>{[it.workflow_id, it.business_key].filter(Boolean).join(' · ')}</a>,
  },
  { title: 'Status', width: 136, phone: 124, cell: (it) => <Status of={it.status} /> },
  { title: 'Reason', cell: (it) => (it.end_reason ? describeEndReason(it.end_reason) : formatTimesIn(it.reason?.message ?? '')) },
  { title: 'Created', width: 156, cell: (it) => <Time at={it.created_at} /> },
  { title: 'Ended', width: 156, cell: (it) => <Time at={it.completed_at} /> },
];

/** Returns null if the request has left the list. */
async function load(id: string): Promise<DeadRequest | null> {
  try {
    return await api('get', '/api/v1/dead-letters/requests/{id}', { path: { id }, verbatim: true });
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return null;
    throw error;
  }
}

export function RequestPage({ id }: { id: string }) {
  const loaded = useLoad(() => load(id), [id], POLL_MILLIS);
  const request = loaded.data;
  const [change, setChange] = useState<Change>();
  function close(): void {
    setChange(undefined);
    loaded.reload();
  }
  const actions = request && may('discardDeadRequests') && (
    <>
      <Button kind="danger" onClick={() => setChange({ verb: 'discard', of: [request] })}>
        Discard
      </Button>
      {request.deliverable && (
        <Button kind="primary" icon="send" onClick={() => setChange({ verb: 'deliver', of: [request] })}>
          Deliver again
        </Button>
      )}
    </>
  );
  const title = request ? [titleOf(request), request.business_key].filter(Boolean).join(' · ') : 'Unused request';
  const gone = <Empty title="This request has left the list">It was delivered, discarded or erased, or it has expired.</Empty>;
  return (
    <Page title={title} parent={{ title: 'Unused requests', href: requestsLink() }} actions={actions}>
      <Loaded from={loaded}>{(it) => (it ? <Details request={it} /> : gone)}</Loaded>
      {change && <ChangeDialog {...change} onClose={close} />}
    </Page>
  );
}

function Details({ request }: { request: DeadRequest }) {
  const { workflow_id: workflow, rule_id: rule, message_id: message, client, failed_at, error } = request;
  const facts = {
    Time: <Time at={failed_at} />,
    Sender: client && <Who of={client} />,
    Origin: request.origin,
    'Only counted': request.unlisted !== undefined && formatCount(request.unlisted, 'request'),
    Workflow: workflow && <a href={href(['workflows', workflow])}>{workflow}</a>,
    'Business key': request.business_key,
    Labels: request.labels && <Labels of={request.labels} />,
    Rule: rule && <a href={href(['rules', rule])}>{rule}</a>,
    Message: message && (rule ? <MessageLink id={message} at={failed_at} client={client} /> : message),
    'Content type': request.content_type,
  };
  return (
    <>
      <Facts across of={facts} />
      <p class="callout bad">
        <strong>{error.code}:</strong> {error.message}
      </p>
      {!request.deliverable && (
        <p class="callout neutral">
          This request can only be discarded. It answers an approval or names no receiver, or the node does not have its content.
        </p>
      )}
      {(request.business_key ?? request.workflow_instance_id) && may('listInstances') && <Instances request={request} />}
      {!request.unlisted && <Card title="Content">{dataHidden.value ? <Hidden /> : <Content request={request} />}</Card>}
    </>
  );
}

async function instancesOf({ workflow_id: workflow, business_key, workflow_instance_id: search }: DeadRequest) {
  const query = business_key ? { workflow, business_key } : { search };
  return (await api('get', '/api/v1/instances', { query: { ...query, limit: INSTANCES_MAX } })).instances;
}

function Instances({ request }: { request: DeadRequest }) {
  const found = useLoad(() => instancesOf(request), [request.id], POLL_MILLIS);
  const title = request.business_key ? 'Instances with this key' : 'Instance';
  return (
    <Card flush title={title}>
      <Loaded from={found}>
        {(rows) => (
          <Table
            fit
            label={title}
            columns={INSTANCE_COLUMNS}
            rows={rows}
            rowKey={(it) => it.workflow_instance_id}
            selected={(it) => it.workflow_instance_id === request.workflow_instance_id}
            empty={<Empty title="No instance is stored">None has started, or it was deleted for its age.</Empty>}
          />
        )}
      </Loaded>
    </Card>
  );
}

function Content({ request: { payload, text, base64, headers, message } }: { request: DeadRequest }) {
  const parts = Object.entries({
    Payload: payload !== undefined && <Json label="Payload" value={payload} />,
    Text: text !== undefined && <Code label="Text" text={text} />,
    Base64: base64 !== undefined && <Code label="Base64" text={base64} />,
    Headers: headers && <Json label="Headers" value={headers} />,
    Message: message !== undefined && <Json label="Message" value={message} />,
  }).filter(([, part]) => part);
  return parts.length > 0 ? <Facts of={Object.fromEntries(parts)} /> : <p class="muted">There is no content.</p>;
}
