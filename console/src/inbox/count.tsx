import { useEffect } from 'preact/hooks';
import { useLoad } from '../shell/load.ts';
import { route } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { loadProposals, proposalsToReview } from '../versions/reviews.tsx';
import { approvalCount, loadApprovals } from './approvals.ts';

/** The menu counts on every page, so it searches fewer instances than the inbox, and less often. */
const SEARCHED_MAX = 200;
const POLL_MILLIS = 30_000;

/** Returns the badges of the menu by page. While the inbox is open, its own search counts the approvals. */
export function useWaitingCounts(): Record<string, string> {
  const wanted = may('listInstances') && may('sendSignal');
  useLoad(async () => wanted && route.peek().path[0] !== 'inbox' && loadApprovals(SEARCHED_MAX), [], POLL_MILLIS);
  useEffect(() => () => void (approvalCount.value = undefined), []);
  useLoad(async () => may('approveProposal') && loadProposals(), [], POLL_MILLIS);
  const approvals = wanted ? approvalCount.value : undefined;
  const proposals = proposalsToReview.value.length;
  const badge = (count: number, more?: boolean) => (count === 0 ? '' : `${count}${more ? '+' : ''}`);
  return { inbox: badge((approvals?.found ?? 0) + proposals, approvals?.more), proposals: badge(proposals) };
}
