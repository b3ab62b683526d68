// One decision: the reply and the message, and then why the rules matched.
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { href, parameter, route, setParameters } from '../shell/router.ts';
import { Choice } from '../ui/controls.tsx';
import { Loaded } from '../ui/feedback.tsx';
import { formatCount, formatTimesIn, Time } from '../ui/format.tsx';
import { Json } from '../ui/json.tsx';
import { Card, Facts, Page } from '../ui/page.tsx';
import { Who } from '../ui/who.tsx';
import './decisions.css';
import { Explanation } from './explanation.tsx';

type Explained = Schema<'ExplainedMessage'>;
type Rule = Schema<'RuleExplanation'>;

const RULES_SHOWN_MAX = 500;

export function MessagePage() {
  const id = route.value.path[1] ?? '';
  const client = parameter('client');
  const at = parameter('at');
  const all = parameter('rules') === 'all';
  const load = useLoad(
    () => api('get', '/api/v1/messages/{id}/explain', { path: { id }, query: { client, at, all }, verbatim: true }),
    [id, client, at, all],
  );
  return (
    <Page title={`Message ${id}`} parent={{ title: 'Messages', href: href(['decisions']) }}>
      <Loaded from={load}>
        {(message) => (
          <>
            {at && ![message.received_at, message.accepted_at].map(Date.parse).includes(Date.parse(at)) && (
              <p class="callout warn">
                This is the last stored message with this id before <Time at={at} millis />. If the id was used more
                than once, it can be another message than the link meant.
              </p>
            )}
            <Summary of={message} />
            <Outcome of={message} />
            <Why of={message} all={all} />
            {Object.keys(message.windows ?? {}).length > 0 && (
              <Card title="Windows, as the rules saw them">
                <Json label="Windows" value={message.windows} />
              </Card>
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Summary({ of }: { of: Explained }) {
  // The list also has the instances of other messages with this id.
  const started =
    of.instances.length === 1 ? href(['instances', ...of.instances]) : href(['instances'], { message: of.message_id });
  return (
    <Facts
      across
      of={{
        Received: <Time at={of.received_at} millis />,
        Client: <Who of={of.client} />,
        Type: of.type,
        Matched: of.matched.join(', ') || 'no rule',
        'Catalog version': of.catalog_version,
        Started: of.instances.length > 0 && <a href={started}>{formatCount(of.instances.length, 'instance')}</a>,
      }}
    />
  );
}

function Outcome({ of: { reply, message, lost = [] } }: { of: Explained }) {
  return (
    <div class="outcome">
      <Card title="Reply">
        {reply ? <Json label="Reply" value={reply} /> : <p class="muted">No reply is stored for this message.</p>}
      </Card>
      <Card title="Payload">
        <Json label="Payload" value={message} />
        {lost.length > 0 && (
          <p class="muted">Rules removed or overwrote these fields, so what was sent is not stored: {lost.join(', ')}</p>
        )}
      </Card>
    </div>
  );
}

function Why({ of, all }: { of: Explained; all: boolean }) {
  // Another catalog version can come to another result, which must not pass for the original one.
  const rules = (of.explain.rules ?? [])
    .filter((it) => of.explained_by.as_then || it.matched === of.matched.includes(it.rule_id))
    .toSorted((a, b) => Number(b.matched) - Number(a.matched));
  const shown = rules.slice(0, RULES_SHOWN_MAX);
  const isShadow = (it: Rule) => it.shadow ?? (it.matched && !of.matched.includes(it.rule_id));
  const explain = (it: Rule) => <Explanation key={it.rule_id} of={it} shadow={isShadow(it)} />;
  const isExact = of.agrees && of.explained_by.as_then && !of.values_missing;
  const choice = (
    <Choice
      label="Rules"
      options={{ near: 'Matches and near misses', all: 'All rules' }}
      value={all ? 'all' : 'near'}
      onChange={(chosen) => setParameters({ rules: chosen === 'all' ? chosen : '' })}
    />
  );
  return (
    <>
      <Card title="Why" actions={choice}>
        {[...of.notes, of.explain.error].filter(Boolean).map((note) => (
          <p key={note} class={isExact ? 'muted small' : 'callout warn'}>
            Note: {formatTimesIn(note ?? '')}.
          </p>
        ))}
        {of.matched.length === 0 && rules.every(isShadow) && <p class="muted">No rule matched, or nearly matched.</p>}
        {shown.filter((it) => !isShadow(it)).map(explain)}
        {rules.some((it) => it.clauses) && (
          <p class="muted small">The conditions are those of catalog version {of.catalog_version}. The links open today’s rules.</p>
        )}
        {rules.length > RULES_SHOWN_MAX && (
          <p class="muted">
            These are the first {RULES_SHOWN_MAX} of {formatCount(rules.length, 'rule')}.
          </p>
        )}
      </Card>
      {shown.some(isShadow) && <Card title="Shadow rules, without effect">{shown.filter(isShadow).map(explain)}</Card>}
    </>
  );
}
