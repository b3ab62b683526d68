// The signals that an instance has received, but that no step has taken yet.
import { stringify } from '../shell/json.ts';
import { dataHidden } from '../shell/session.ts';
import { formatCount, Time } from '../ui/format.tsx';
import { Who } from '../ui/who.tsx';
import type { Instance } from './model.ts';

export function WaitingSignals({ of: { waiting_signals: signals = [], waiting_signal_count: count = 0 } }: { of: Instance }) {
  if (count === 0) return null;
  return (
    <div class="callout warn troubles" role="note" aria-label="Waiting signals" tabIndex={0}>
      <strong>{count === 1 ? 'A signal has arrived that no step has taken' : `${formatCount(count)} signals have arrived that no step has taken`}:</strong>
      <ul>
        {signals.map(({ name, sender, received_at, payload }, index) => (
          <li key={index}>
            <b>{name}</b>
            {sender && [' from ', <Who of={sender} />]}
            {received_at && [', ', <Time at={received_at} />]}
            {payload !== undefined && !dataHidden.value && stringify(payload) !== '{}' && [': ', <code>{stringify(payload)}</code>]}
          </li>
        ))}
        {count > signals.length && <li>and {formatCount(count - signals.length)} more</li>}
      </ul>
    </div>
  );
}
