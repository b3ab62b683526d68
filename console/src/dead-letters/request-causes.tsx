// Leads from the dead letters, and from an instance, to the requests that nothing has used.
import { api, type Schema } from '../shell/api.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { href, navigate } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { formatCount, Time } from '../ui/format.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { pageOf, requestPath, requestsLink, titleOf } from './requests.ts';

type Cause = Schema<'DeadRequestCause'>;

const NAMED_MAX = 3;

/** Returns the causes for the filters of the instances, as far as they apply to requests. */
export async function loadRequestCauses({ workflow, search }: Record<string, string>): Promise<readonly Cause[]> {
  return (await api('get', '/api/v1/dead-letters', { query: { workflow, business_key: search } })).request_causes ?? [];
}

export function RequestCauses({ causes, filter }: { causes: readonly Cause[]; filter: Record<string, string> }) {
  const ignored = Object.keys(filter).some((it) => it !== 'workflow' && it !== 'search');
  const filterOf = ({ kind, error_code, workflow_id: workflow, rule_id: rule, signal, client }: Cause) =>
    ({ kind, error_code, workflow, rule, signal, client, business_key: filter.search });
  const name = (it: Cause) => (
    <>
      <a href={requestsLink(filterOf(it))}>
        {titleOf(it)}: {it.error_code}
      </a>
      <p class="muted small">{[it.workflow_id, it.rule_id && `rule ${it.rule_id}`, it.client].filter(Boolean).join(' · ')}</p>
    </>
  );
  const columns: Column<Cause>[] = [
    { title: 'Cause', width: 240, phone: 0, cell: name },
    { title: 'One of the reasons', cell: (it) => it.message },
    { title: 'Requests', width: 90, phone: 80, right: true, cell: (it) => formatCount(it.count) },
    { title: 'First', width: 166, phone: 96, cell: (it) => <Time at={it.first_failed_at} /> },
    { title: 'Last', width: 166, cell: (it) => <Time at={it.last_failed_at} /> },
  ];
  return (
    <>
      {ignored && <p class="muted small">Only the workflow and the key filter these requests.</p>}
      <Table
        fit
        wrap
        label="Causes of unused requests"
        columns={columns}
        rows={causes}
        rowKey={(it) => requestsLink(filterOf(it))}
        onRowClick={(it) => navigate(['dead-letters', 'requests'], filterOf(it))}
      />
    </>
  );
}

/** Names the unused requests for the business key of an instance, or for the instance itself if it has no key. */
export function UnusedRequests({ instance }: { instance: Schema<'Instance'> }) {
  const { workflow_id: workflow, business_key, workflow_instance_id } = instance;
  const filter: Record<string, string> = business_key ? { workflow, business_key } : { workflow_instance_id };
  const request = async () => (may('listDeadRequests') ? pageOf(filter, undefined, NAMED_MAX) : undefined);
  const { data } = useLoad(request, [workflow_instance_id], POLL_MILLIS);
  if (!data?.items.length) return null;
  return (
    <div class="callout warn" role="note" aria-label="Unused requests">
      <strong>Not used:</strong>
      <ul>
        {data.items.map((it) => (
          <li key={it.id}>
            <a class="underlined" href={href(requestPath(it))}>
              {titleOf(it)}
            </a>
            , <Time at={it.failed_at} />: {it.error.message}
          </li>
        ))}
      </ul>
      {data.next && (
        <a class="underlined" href={requestsLink(filter)}>
          Show all
        </a>
      )}
    </div>
  );
}
