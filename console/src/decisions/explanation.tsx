import { itemLink } from '../rules/kinds.ts';
import type { Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { Badge } from '../ui/status.tsx';

/** Why a rule matches a message or not, with the values that it has read. */
export function Explanation({ of }: { of: Schema<'RuleExplanation'> }) {
  return (
    <div class="explanation">
      <div class="row">
        <Badge tone={of.matched ? 'good' : 'neutral'}>{of.matched ? 'matches' : 'no match'}</Badge>
        <a class="underlined" href={itemLink('rule', of.rule_id)}>
          {of.rule_id}
        </a>
        {of.shares?.map((share, index) => (
          <Badge key={index} tone="info">
            {share.score} {stringify(share.points).replace(/^(?!-)/, '+')} = {stringify(share.total)}
          </Badge>
        ))}
      </div>
      <p>{of.reason}</p>
      <div class="row">
        {Object.entries(of.values).map(([name, value]) => (
          <code key={name} class="clip">{`${name} = ${stringify(value)}`}</code>
        ))}
        {of.missing?.map((name) => (
          <code key={name}>{name} is missing</code>
        ))}
      </div>
    </div>
  );
}
