import { api } from '../shell/api.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { Who } from '../ui/who.tsx';

/** Names the open proposals that change or delete an item. */
export function OpenProposals({ kind, id }: { kind: string; id: string }) {
  const item = `${kind}/${id}`;
  const open = useLoad(() => api('get', '/api/v1/proposals', { query: { item } }), [item], POLL_MILLIS);
  return (
    <>
      {open.data?.proposals.map(({ proposal_id, who, what }) => (
        <p key={proposal_id} class="callout neutral">
          <a class="underlined" href={href(['proposals', String(proposal_id)])}>
            Proposal {proposal_id}
          </a>{' '}
          by <Who of={who} /> waits for approval: {what}
        </p>
      ))}
    </>
  );
}
