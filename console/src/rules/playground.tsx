import { useState } from 'preact/hooks';
import { Explanation } from '../decisions/explanation.tsx';
import { api, type Schema } from '../shell/api.ts';
import { formatJson, readJson, stringify } from '../shell/json.ts';
import { useAction } from '../shell/load.ts';
import { DEFAULT_NAMESPACE, namespace } from '../shell/namespace.ts';
import { href, route } from '../shell/router.ts';
import { signalOfUser } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { Problem } from '../ui/feedback.tsx';
import { Json } from '../ui/json.tsx';
import { Facts } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import type { Draft } from './draft.ts';

interface Sample {
  readonly text: string;
  readonly type?: string;
  readonly sender?: string;
  /** The page on which the type and the sender were copied from a stored message. */
  readonly copiedAt?: string;
}

/** The message to try. It stays while the user opens other rules. */
export const sample = signalOfUser<Sample>({ text: '{\n  "amount": 1500\n}' });

const SEARCHED_MILLIS = [10_000, 10 * 60_000, 24 * 3600_000];
const SEARCHED_PAGES_MAX = 10;
const OTHER_RULES_MAX = 30;
const ENDPOINT_PREFIX = '/hooks/';
const ENDPOINT_PATH = `${ENDPOINT_PREFIX}${namespace === DEFAULT_NAMESPACE ? '' : `${namespace}/`}NAME`;
const WORKFLOWS = '/workflows';

/** Converts the text of the field "Sender" to the fields of a trial. */
function senderFields(sender: string): Pick<Schema<'TrialRequest'>, 'endpoint' | 'roles' | 'from_workflow'> {
  if (sender.startsWith(ENDPOINT_PREFIX)) return { endpoint: sender.slice(sender.lastIndexOf('/') + 1) };
  return sender === WORKFLOWS ? { from_workflow: true } : { roles: sender.split(/[\s,]+/).filter(Boolean) };
}

function senderOf({ client, roles = [] }: Schema<'StoredMessage'>): string {
  return client.startsWith(ENDPOINT_PREFIX) || client === WORKFLOWS ? client : roles.join(', ');
}

/** Finds a recent stored message, and prefers one that has matched one of some rules. */
async function recentMessage(rules: readonly string[]): Promise<Schema<'StoredMessage'>> {
  for (const millis of SEARCHED_MILLIS) {
    const since = new Date(Date.now() - millis).toISOString();
    let any: Schema<'StoredMessage'> | undefined;
    let cursor: string | null | undefined;
    for (let pages = 0; pages < SEARCHED_PAGES_MAX && cursor !== null; pages++) {
      const page: Schema<'StoredPage'> = await api('get', '/api/v1/stored-messages', {
        query: { since, cursor },
        verbatim: true,
      });
      const matching = page.items.findLast((it) => it.matched.some((rule) => rules.includes(rule)));
      if (matching) return matching;
      any = page.items.at(-1) ?? any;
      cursor = page.next;
    }
    if (any) return any;
  }
  throw new Error('The node has stored no message in the last 24 hours. Type one instead.');
}

const thisPage = () => href(route.peek().path);

function SampleFields() {
  const { text, type = '', sender = '', copiedAt } = sample.value;
  // A message that is typed for another item does not inherit the type and the sender of the copied one.
  const write = (typed: string) => (sample.value = { ...((copiedAt ?? thisPage()) === thisPage() && sample.value), text: typed });
  const set = (name: 'type' | 'sender', value: string) => (sample.value = { text, type, sender, [name]: value });
  return (
    <>
      <Field label="Message" hint="Nothing is stored, started or counted.">
        <textarea rows={7} spellcheck={false} value={text} onInput={(event) => write(event.currentTarget.value)} />
      </Field>
      <Field label="Type (optional)" hint="As in the header Message-Type.">
        <input spellcheck={false} value={type} onInput={(event) => set('type', event.currentTarget.value)} />
      </Field>
      <Field label="Sender" hint={`Roles such as billing, sales; an endpoint as ${ENDPOINT_PATH}; or /workflows.`}>
        <input spellcheck={false} value={sender} onInput={(event) => set('sender', event.currentTarget.value)} />
      </Field>
    </>
  );
}

/** Evaluates a message without any effect. `rules` are explained first, also if they do not match. */
export function Playground({ draft, rules }: { draft: Draft | undefined; rules: readonly string[] }) {
  const [last, setLast] = useState<{ trial: Schema<'Trial'>; draft: Draft | undefined; tried: Sample }>();
  const attempt = useAction(async (recent: boolean) => {
    if (recent) {
      const stored = await recentMessage(rules);
      const text = formatJson(stored.message);
      sample.value = { text, type: stored.type ?? undefined, sender: senderOf(stored), copiedAt: thisPage() };
    }
    const tried = sample.value;
    const message = readJson(tried.text, 'The message');
    const type = tried.type?.trim() || undefined;
    const body = { message, type, explain: 'all', ...senderFields(tried.sender?.trim() ?? ''), ...draft };
    setLast({ trial: await api('post', '/api/v1/catalog/trial', { body }), draft, tried });
  });
  return (
    <>
      <SampleFields />
      <div class="row">
        <Button kind="primary" icon="play" disabled={attempt.busy} onClick={() => attempt.run(false)}>
          Try
        </Button>
        <Button disabled={attempt.busy} onClick={() => attempt.run(true)}>
          Try a recent message
        </Button>
        {last && (last.draft !== draft || last.tried !== sample.value) && (
          <Badge tone="warn">The result is of an earlier text</Badge>
        )}
      </div>
      <Problem error={attempt.error} />
      {last && !attempt.error && <Outcome trial={last.trial} rules={rules} />}
    </>
  );
}

function Outcome({ trial, rules }: { trial: Schema<'Trial'>; rules: readonly string[] }) {
  const { refusal, violations, reply, workflows, events, signals = [], changes, scores = {} } = trial;
  const all = trial.explain.rules ?? [];
  const near = new Set(trial.explain.near_misses);
  const others = [...all.filter((it) => it.matched), ...all.filter((it) => !it.matched && near.has(it.rule_id))];
  const explained = new Set([...all.filter((it) => rules.includes(it.rule_id)), ...others.slice(0, OTHER_RULES_MAX)]);
  const effects = Object.entries({ workflows, events, signals, changes }).filter(([, list]) => list.length > 0);
  const summary = {
    Matched: trial.matched.join(', ') || 'no rule',
    Shadow: trial.shadows.join(', '),
    Scores: Object.entries(scores)
      .map(([name, total]) => `${name} ${stringify(total)}`)
      .join(', '),
    Reply: reply && <code>{stringify(reply)}</code>,
    Starts: workflows.map((it) => it.workflow_id + (it.exists ? '' : ' (no such workflow)')).join(', '),
    Violations: violations.map((it) => `${it.pointer} ${it.reason}`).join('; '),
  };
  return (
    <>
      {refusal && <p class="callout bad">The node would refuse this message: {refusal.detail}</p>}
      <Facts of={summary} />
      {[...explained].map((it) => (
        <Explanation key={it.rule_id} of={it} shadow={trial.shadows.includes(it.rule_id)} />
      ))}
      {trial.truncated && <p class="callout warn">The answer was too long, so some rules are not explained.</p>}
      {effects.length > 0 && (
        <details>
          <summary>Effects in full</summary>
          <Json label="Effects" value={Object.fromEntries(effects)} />
        </details>
      )}
    </>
  );
}
