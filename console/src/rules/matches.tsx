import { MatchChart } from '../counts/charts.tsx';
import { PeriodChoice } from '../counts/period.tsx';
import { MessageLink } from '../decisions/link.tsx';
import { api } from '../shell/api.ts';
import { formatJson, stringify } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { href, setParameters } from '../shell/router.ts';
import { dataHidden } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Hidden, Loaded } from '../ui/feedback.tsx';
import { Time } from '../ui/format.tsx';
import { sample } from './playground.tsx';

const READ_MILLIS = 5000;

function tryMessage(message: unknown): void {
  sample.value = { text: formatJson(message) };
  setParameters({ tab: 'try' });
}

/** How often a rule has matched, and the latest messages of a shadow rule. */
export function Matches({ rule }: { rule: string }) {
  const statistics = useLoad(() => api('get', '/api/v1/rule-statistics', { query: { rule } }), [rule], READ_MILLIS);
  return (
    <Loaded from={statistics}>
      {({ rules: [found] }) =>
        found && (
          <>
            <div class="row">
              <PeriodChoice rule={rule} />
            </div>
            <MatchChart rule={rule} shadow={found.shadow} />
            {found.shadow ? (
              <p class="callout violet">This is a shadow rule: it is evaluated, but its actions do not run.</p>
            ) : (
              <>
                <a href={href(['decisions'], { rule })}>Messages that this rule has matched</a>
                <a href={href(['instances'], { rule })}>Instances that this rule has started</a>
              </>
            )}
            {found.examples?.map(({ message_id, at, message }, index) => (
              <div key={index} class="explanation">
                <div class="row">
                  <span class="clip grow">
                    <MessageLink id={message_id} at={at} />
                  </span>
                  <Time at={at} />
                  {message && !dataHidden.value && <Button onClick={() => tryMessage(message)}>Try</Button>}
                </div>
                {message && (dataHidden.value ? <Hidden /> : <code class="clip">{stringify(message)}</code>)}
              </div>
            ))}
          </>
        )
      }
    </Loaded>
  );
}
