// The approvals that the user may answer. A phone shows either their list or the form of one.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { stringify } from '../shell/json.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { href, mayDiscard, navigate, parameter, redirect, route, setParameters, setPath } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, formatTime } from '../ui/format.tsx';
import { Card, Page } from '../ui/page.tsx';
import { proposalsToReview } from '../versions/reviews.tsx';
import { loadApprovals, type Approval } from './approvals.ts';
import { AnswerForm } from './form.tsx';
import './inbox.css';
import { InputSummary } from './input.tsx';
import { resolveLink } from './links.ts';
import { WaitingProposals } from './proposals.tsx';

const SEARCHED_MAX = 5000;
const CARDS_AT_ONCE = 50;
const CARD_FIELDS_MAX = 4;

/** Returns the key of the approval that the URL names, or an empty text. */
const linkedKey = () => route.value.path.slice(1).join('/');

export function InboxPage() {
  return (
    <Page fill title="Inbox" description="The approvals that your roles may answer, the oldest first.">
      {may('approveProposal') && !linkedKey() && <WaitingProposals alone={!may('sendSignal')} />}
      {may('sendSignal') && <Inbox />}
      {!may('sendSignal') && (!may('approveProposal') || linkedKey()) && (
        <Card flush>
          <Empty title="You may not answer approvals">
            This needs the role client or operator, and the role that the wait names.
          </Empty>
        </Card>
      )}
    </Page>
  );
}

function Inbox() {
  const load = useLoad(() => loadApprovals(SEARCHED_MAX, route.peek().path[1]), [], POLL_MILLIS);
  const linked = linkedKey();
  // A link can be newer than the list.
  useEffect(() => void (linked && load.data?.approvals.every((it) => it.key !== linked) && load.reload()), [linked]);
  return (
    <Loaded from={load}>
      {({ approvals, complete }) => (
        <>
          {!complete && (
            <p class="callout warn">Only the newest {formatCount(SEARCHED_MAX)} waiting instances were searched.</p>
          )}
          <Approvals approvals={approvals} onAnswer={load.reload} />
        </>
      )}
    </Loaded>
  );
}

function matching(approvals: readonly Approval[], search: string): readonly Approval[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return approvals;
  return approvals.filter(({ instance, wait, input, state, element }) => {
    const { workflow_id, workflow_instance_id, business_key, labels } = instance;
    const parts = [workflow_id, workflow_instance_id, business_key, wait.task_definition_id, labels, input, state, element];
    const text = stringify([...parts, wait.show].filter((it) => it != null)).toLowerCase();
    return words.every((word) => text.includes(word));
  });
}

/** Returns the approval of the form. It stays while the list changes, so that an answer never goes to another one. */
function useShown(open: readonly Approval[], found: readonly Approval[], answered: readonly string[], typed: string) {
  const last = useRef<{ linked: string; shown?: Approval }>({ linked: '' });
  const linked = linkedKey();
  const stays = last.current.linked === linked && !answered.includes(last.current.shown?.key ?? '');
  const before = stays ? last.current.shown : undefined;
  const kept = open.find((it) => it.key === (linked || before?.key)) ?? before;
  // It does not stay if the search leaves it out.
  const leftOut = kept !== undefined && matching([kept], parameter('search')).length === 0;
  useLayoutEffect(() => void (linked && leftOut && setPath(['inbox'], 'same')), [linked, leftOut]);
  const chosen = linked || (kept && !leftOut) ? kept : found[0];
  // A search in a link opens no form, because the one for claim-17 also finds claim-170.
  const shown = linked || ['', typed].includes(parameter('search')) ? chosen : undefined;
  last.current = { linked, shown };
  return shown;
}

function Approvals({ approvals, onAnswer }: { approvals: readonly Approval[]; onAnswer: () => void }) {
  const [answered, setAnswered] = useState<readonly string[]>([]);
  const open = approvals.filter((it) => !answered.includes(it.key));
  const found = matching(open, parameter('search'));
  const [typed, setTyped] = useState('');
  const shown = useShown(open, found, answered, typed);
  const { fitting, exact } = resolveLink(open, route.value);
  useLayoutEffect(() => void (exact && redirect(['inbox', ...exact.key.split('/')])), [exact]);
  const opened = linkedKey() !== '';
  // Going back to the list empties the form.
  const [returns, setReturns] = useState(0);
  useLayoutEffect(() => {
    scrollTo(0, 0);
    if (!opened) setReturns(returns + 1);
  }, [opened]);
  if (!shown && !opened && open.length === 0) return <NothingWaits />;
  const finish = ({ key }: Approval) => {
    setAnswered([...answered.filter((other) => approvals.some((it) => it.key === other)), key]);
    if (linkedKey() === key) setPath(['inbox'], 'same');
  };
  async function search(input: HTMLInputElement): Promise<void> {
    const text = input.value;
    const closes = shown !== undefined && matching([shown], text).length === 0;
    if (closes && !(await mayDiscard('Close this approval?'))) {
      input.value = parameter('search');
      return;
    }
    setTyped(text);
    setParameters({ search: text });
  }
  async function select({ key }: Approval): Promise<void> {
    if (key === shown?.key || (await mayDiscard('Open another approval?'))) setPath(['inbox', ...key.split('/')], 'new');
  }
  return (
    <div class={opened ? 'split inbox opened' : 'split inbox'}>
      <Cards approvals={found} shown={shown} onSelect={(it) => void select(it)} onSearch={(it) => void search(it)} />
      <div class="inbox-back">
        <Button icon="undo" onClick={() => navigate(['inbox'], { search: parameter('search') })}>
          Back to the list
        </Button>
      </div>
      {opened && !shown && !exact && <NotOpen vague={fitting > 0 || route.value.path.length < 3} />}
      {shown && (
        <AnswerForm
          key={`${shown.key} ${returns}`}
          approval={shown}
          gone={!open.some((it) => it.key === shown.key)}
          onDone={() => finish(shown)}
          onSent={onAnswer}
        />
      )}
    </div>
  );
}

function NothingWaits() {
  if (proposalsToReview.value.length > 0) return null;
  return (
    <Card flush>
      <Empty title="Nothing waits for you">
        Approvals appear here when a workflow waits for a signal from one of your roles. A wait that needs a separate
        person is left out if you have started its instance, or have answered another such wait of it.
      </Empty>
    </Card>
  );
}

function NotOpen({ vague }: { vague: boolean }) {
  return (
    <aside class="card" aria-label="Answer">
      <Empty title={vague ? 'This link does not name one approval' : 'This approval does not wait for you'}>
        <p>
          {vague ? 'Choose the approval from the list.' : 'It has ended or not begun, or it needs another role or person.'}{' '}
          <a href={href(['instances', route.value.path[1] ?? ''])}>Open the instance</a>
        </p>
      </Empty>
    </aside>
  );
}

interface CardsProps {
  approvals: readonly Approval[];
  shown?: Approval;
  onSelect: (approval: Approval) => void;
  onSearch: (input: HTMLInputElement) => void;
}

function Cards({ approvals, shown, onSelect, onSearch }: CardsProps) {
  const [cardsMax, setCardsMax] = useState(CARDS_AT_ONCE);
  return (
    <div class="inbox-list stack">
      <input
        type="search"
        aria-label="Search the approvals"
        placeholder="Search keys, labels, inputs and states"
        value={parameter('search')}
        onInput={(event) => onSearch(event.currentTarget)}
      />
      <div class="inbox-cards" role="group" aria-label="Approvals">
        {approvals.slice(0, cardsMax).map((it) => (
          <ApprovalCard key={it.key} approval={it} current={it.key === shown?.key} onClick={() => onSelect(it)} />
        ))}
        {approvals.length === 0 && <Empty title="No approval matches" />}
        {approvals.length > cardsMax && (
          <Button onClick={() => setCardsMax(cardsMax + CARDS_AT_ONCE)}>
            Show more of {formatCount(approvals.length)}
          </Button>
        )}
      </div>
    </div>
  );
}

function ApprovalCard({ approval, current, onClick }: { approval: Approval; current: boolean; onClick: () => void }) {
  const { instance, wait } = approval;
  return (
    <button class="card inbox-card" aria-current={current} onClick={onClick}>
      <span class="strong">{[instance.workflow_id, instance.business_key].filter(Boolean).join(' · ')}</span>
      {!!instance.waiting_signals?.length && (
        <span class="toned warn strong">Has arrived: {[...new Set(instance.waiting_signals.map((it) => it.name))].join(', ')}</span>
      )}
      <InputSummary input={wait.show ?? approval.input} fieldsMax={CARD_FIELDS_MAX} />
      {!wait.show && approval.element != null && <InputSummary input={approval.element} fieldsMax={CARD_FIELDS_MAX} />}
      <span class="muted small">
        {wait.task_definition_id} · since {formatTime(wait.since)}
        {wait.until && ` · until ${formatTime(wait.until)}`}
      </span>
    </button>
  );
}
