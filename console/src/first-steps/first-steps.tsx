// What a newcomer can do with a node that has neither rules nor workflows.
import { FIRST_RULE } from '../rules/kinds.ts';
import { api, url } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { useLoad } from '../shell/load.ts';
import { DEFAULT_NAMESPACE, namespace } from '../shell/namespace.ts';
import { href } from '../shell/router.ts';
import { login, may, showsNamespaces } from '../shell/session.ts';
import { Code } from '../ui/json.tsx';
import { Card } from '../ui/page.tsx';

async function isEmpty(): Promise<boolean> {
  const query = { limit: 1 };
  const [{ rules }, { workflows }] = await Promise.all([
    api('get', '/api/v1/rules', { query }),
    api('get', '/api/v1/workflows', { query }),
  ]);
  return rules.length + workflows.length === 0;
}

export function FirstSteps() {
  const empty = useLoad(isEmpty, []);
  useReloadOnEvents(empty.data ? { type: 'catalog.changed' } : null, empty.reload);
  if (!empty.data) return null;
  const key = login.value?.method === 'none' ? '' : "  -H 'X-API-Key: dk_…' \\\n";
  const headers = key + (namespace === DEFAULT_NAMESPACE ? '' : `  -H 'Namespace: ${namespace}' \\\n`);
  return (
    <Card title="First steps">
      <p>
        This {showsNamespaces.value ? 'namespace' : 'node'} has no rules yet. To see a living system instead, run{' '}
        <code>distric demo --stay</code>.
      </p>
      <div class="columns">
        <div class="stack">
          <h3>1. Write a rule and a workflow</h3>
          <Code label="Rule" text={FIRST_RULE} />
          {may('createRule') ? (
            <a href={href(['rules', 'new', 'rule'], { from: 'first-steps' })}>Open the editor</a>
          ) : (
            <p class="muted">This needs the role author.</p>
          )}
        </div>
        <div class="stack">
          <h3>2. Send a message</h3>
          <Code label="Command" text={`curl -d '{"amount": 1500}' \\\n${headers}  ${url('/api/v1/messages')}`} />
          <p class="muted">The answer names the rules that matched.</p>
        </div>
        <div class="stack">
          <h3>3. Watch the workflow run</h3>
          <p>
            Each run of a workflow is an instance. Its page shows every step, with its result or the reason why it
            waits.
          </p>
          <a href={href(['instances'])}>Open the instances</a>
        </div>
      </div>
    </Card>
  );
}
