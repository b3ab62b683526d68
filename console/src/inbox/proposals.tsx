import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { Card } from '../ui/page.tsx';
import { Who } from '../ui/who.tsx';
import { loadProposals, proposalsToReview } from '../versions/reviews.tsx';

/** The changes of the catalog that wait for the user. `alone` says that the inbox has nothing else. */
export function WaitingProposals({ alone }: { alone: boolean }) {
  const load = useLoad(loadProposals, [], POLL_MILLIS);
  const waiting = proposalsToReview.value.toReversed();
  if (waiting.length === 0) {
    const nothing = () => (
      <Card flush>
        <Empty title="No proposal waits for you">Changes of the catalog appear here when they need your approval.</Empty>
      </Card>
    );
    return alone ? <Loaded from={load}>{nothing}</Loaded> : null;
  }
  return (
    <div class="inbox-proposals">
      <Card title="Changes of the catalog">
        {waiting.map(({ proposal_id, who, what }) => (
          <p key={proposal_id}>
            <a href={href(['proposals', String(proposal_id)])}>Proposal {proposal_id}</a> by <Who of={who} />: {what}
          </p>
        ))}
      </Card>
    </div>
  );
}
