// The approvals that the user may answer. A phone shows either their list or the form of one.
import { useLayoutEffect, useState } from 'preact/hooks';
import { stringify } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { mayDiscard, parameter, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, formatTime } from '../ui/format.tsx';
import { Card, Page } from '../ui/page.tsx';
import { loadApprovals, type Approval } from './approvals.ts';
import { AnswerForm } from './form.tsx';
import './inbox.css';
import { InputSummary } from './input.tsx';

const SEARCHED_MAX = 5000;
const POLL_MILLIS = 5000;
const CARDS_AT_ONCE = 50;
const CARD_FIELDS_MAX = 4;

export function InboxPage() {
  return (
    <Page fill title="Inbox" description="The approvals that your roles may answer, the oldest first.">
      {may('sendSignal') ? (
        <Inbox />
      ) : (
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
  const load = useLoad(() => loadApprovals(SEARCHED_MAX), [], POLL_MILLIS);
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

function Approvals({ approvals, onAnswer }: { approvals: readonly Approval[]; onAnswer: () => void }) {
  const [answered, setAnswered] = useState<readonly string[]>([]);
  const open = approvals.filter((it) => !answered.includes(it.key));
  const found = matching(open, parameter('search'));
  // The form stays with its approval while the list changes, so that an answer never goes to another one.
  const [chosen, choose] = useState<Approval>();
  const [opened, setOpened] = useState(false);
  useLayoutEffect(() => scrollTo(0, 0), [opened]);
  // It does not stay if the search leaves its approval out.
  const kept = chosen && matching([chosen], parameter('search'))[0];
  const shown = kept ? (open.find((it) => it.key === kept.key) ?? kept) : found[0];
  if (shown?.key !== chosen?.key) choose(shown);
  if (!shown && open.length === 0) {
    return (
      <Card flush>
        <Empty title="Nothing waits for you">
          Approvals appear here when a workflow waits for a signal from one of your roles. A wait that needs a
          separate person is left out if you have started its instance, or have answered another such wait of it.
        </Empty>
      </Card>
    );
  }
  const finish = ({ key }: Approval) => {
    setAnswered([...answered.filter((other) => approvals.some((it) => it.key === other)), key]);
    choose(undefined);
    setOpened(false);
  };
  async function select(other: Approval): Promise<void> {
    if (other.key !== shown?.key && !(await mayDiscard('Open another approval?'))) return;
    choose(other);
    setOpened(true);
  }
  return (
    <div class={opened ? 'split inbox opened' : 'split inbox'}>
      <Cards approvals={found} shown={shown} onSelect={(it) => void select(it)} />
      <div class="inbox-back">
        <Button icon="undo" onClick={() => setOpened(false)}>
          Back to the list
        </Button>
      </div>
      {shown && (
        <AnswerForm
          key={shown.key}
          approval={shown}
          gone={!open.some((it) => it.key === shown.key)}
          onDone={() => finish(shown)}
          onSent={onAnswer}
        />
      )}
    </div>
  );
}

function Cards(props: { approvals: readonly Approval[]; shown?: Approval; onSelect: (approval: Approval) => void }) {
  const { approvals, shown, onSelect } = props;
  const [cardsMax, setCardsMax] = useState(CARDS_AT_ONCE);
  return (
    <div class="inbox-list stack">
      <input
        type="search"
        aria-label="Search the approvals"
        placeholder="Search keys, labels, inputs and states"
        value={parameter('search')}
        onInput={(event) => setParameters({ search: event.currentTarget.value })}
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
      <InputSummary input={wait.show ?? approval.input} fieldsMax={CARD_FIELDS_MAX} />
      {!wait.show && approval.element != null && <InputSummary input={approval.element} fieldsMax={CARD_FIELDS_MAX} />}
      <span class="muted small">
        {wait.task_definition_id} · since {formatTime(wait.since)}
        {wait.until && ` · until ${formatTime(wait.until)}`}
      </span>
    </button>
  );
}
