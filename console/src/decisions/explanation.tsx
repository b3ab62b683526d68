import { itemLink } from '../rules/kinds.ts';
import type { Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { Icon } from '../ui/icon.tsx';
import { Badge } from '../ui/status.tsx';
import './decisions.css';

type Explained = Schema<'RuleExplanation'>;

/** Why a rule matches a message or not, with the values that it has read. */
export function Explanation({ of, shadow }: { of: Explained; shadow: boolean }) {
  const clauses = of.clauses ?? [];
  const shown = new Set(clauses.flatMap((it) => it.parts).map((it) => it.text));
  const values = [
    ...Object.entries(of.values).flatMap(([name, value]) => (shown.has(name) ? [] : `${name} = ${stringify(value)}`)),
    ...(of.missing ?? []).flatMap((name) => (shown.has(name) ? [] : `${name} is missing`)),
  ];
  const match = shadow ? <Badge tone="violet">would match</Badge> : <Badge tone="good">matches</Badge>;
  return (
    <div class="explanation">
      <div class="row">
        {of.matched ? match : <Badge>no match</Badge>}
        {of.title && <span class={of.matched ? 'strong' : 'muted'}>{of.title}</span>}
        <a class="underlined" href={itemLink('rule', of.rule_id)} title="Open the rule as it is today">
          {of.rule_id}
        </a>
        {of.shares?.map((share, index) => (
          <Badge key={index} tone="info">
            {share.score} {stringify(share.points).replace(/^(?!-)/, '+')} = {stringify(share.total)}
          </Badge>
        ))}
      </div>
      {clauses.length > 0 && <Clauses of={clauses} />}
      <p class={of.clauses && 'muted small'}>{of.reason}</p>
      {values.length > 0 && (
        <div class="row">
          {values.map((text) => (
            <code key={text} class="clip">
              {text}
            </code>
          ))}
        </div>
      )}
    </div>
  );
}

function Clauses({ of }: { of: NonNullable<Explained['clauses']> }) {
  return (
    <ul class="clauses mono">
      {of.map(({ parts, prevents }, line) => (
        <li key={line} class={prevents ? 'bad' : 'info'}>
          {parts.map(({ text, value }, index) =>
            value === undefined ? (
              text
            ) : (
              <span key={index} class="operand">
                {text} <b class="toned">= {value}</b>
              </span>
            ),
          )}
          {prevents && (
            <span class="toned" role="img" aria-label="prevents the match">
              <Icon name="cross" />
            </span>
          )}
        </li>
      ))}
    </ul>
  );
}
