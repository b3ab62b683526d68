// What other pages know about the approval of catalog changes.
import { computed } from '@preact/signals';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { identity, may, signalOfUser } from '../shell/session.ts';
import { Field } from '../ui/controls.tsx';

export const REASON_LENGTH_MAX = 500;

const proposals = signalOfUser<readonly Schema<'Proposal'>[]>([]);

export function isOwn({ who }: Schema<'Proposal'>): boolean {
  const client = identity.value?.client ?? '';
  return who.toLowerCase() === client.toLowerCase() || who.endsWith(` (${client})`);
}

/** The open proposals that the user may approve, as of the last `loadProposals`. */
export const proposalsToReview = computed(() =>
  may('approveProposal') ? proposals.value.filter((it) => it.status === 'open' && !isOwn(it)) : [],
);

export async function loadProposals() {
  const answer = await api('get', '/api/v1/proposals');
  proposals.value = answer.proposals;
  return answer;
}

/** Returns whether a change would only be proposed. Asks the node only for a user who is `changing` something. */
export function useApprovalRequired(changing = true): boolean {
  const { data } = useLoad(async () => (changing && may('listProposals') ? loadProposals() : undefined), [changing]);
  return data?.approval_required ?? false;
}

/** The field `comment` of a dialog that changes the catalog. */
export function ReasonField() {
  return (
    <>
      {useApprovalRequired() && <p class="callout info">This only proposes the change. A second person must approve it.</p>}
      <Field label="Reason (optional)">
        <input name="comment" maxLength={REASON_LENGTH_MAX} autocomplete="off" />
      </Field>
    </>
  );
}
