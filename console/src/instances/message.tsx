// A stored message: which rules matched it, and why.
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { href, parameter, route } from '../shell/router.ts';
import { Loaded } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Json } from '../ui/json.tsx';
import { Card, Facts, Page } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';

export function MessagePage() {
  const id = route.value.path[1] ?? '';
  const client = parameter('client');
  const load = useLoad(
    () => api('get', '/api/v1/messages/{id}/explain', { path: { id }, query: { client }, verbatim: true }),
    [id, client],
  );
  return (
    <Page title={`Message ${id}`}>
      <Loaded from={load}>
        {(message) => (
          <>
            <Facts
              across
              of={{
                Client: message.client,
                Type: message.type,
                Received: <Time at={message.received_at} millis />,
                'Catalog version': message.catalog_version,
                Started: (
                  <a href={href(['instances'], { message: id })}>{formatCount(message.instances.length, 'instance')}</a>
                ),
              }}
            />
            {[...message.notes, message.explain.error].filter(Boolean).map((note) => (
              <p key={note} class="callout neutral">
                {note}
              </p>
            ))}
            {message.explain.rules
              ?.toSorted((a, b) => Number(b.matched) - Number(a.matched))
              .map((rule) => (
                <Rule key={rule.rule_id} rule={rule} />
              ))}
            {Object.entries({ Reply: message.reply, Windows: message.windows }).map(
              ([title, value]) =>
                value && (
                  <Card key={title} title={title}>
                    <Json label={title} value={value} />
                  </Card>
                ),
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Rule({ rule }: { rule: Schema<'RuleExplanation'> }) {
  return (
    <Card
      title={<a href={href(['rules', 'rule', rule.rule_id])}>{rule.rule_id}</a>}
      actions={<Badge tone={rule.matched ? 'good' : 'neutral'}>{rule.matched ? 'matched' : 'not matched'}</Badge>}
    >
      <p>{rule.reason}</p>
      <Json label={`Values for ${rule.rule_id}`} value={rule.values} />
    </Card>
  );
}
