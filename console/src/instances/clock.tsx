import { api } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { may } from '../shell/session.ts';

const POLL_MILLIS = 10_000;

/** Says that timers wait for the clock, as they do after a long stop. Shows nothing otherwise. */
export function ClockNotice() {
  const { data } = useLoad(async () => (may('getClock') ? api('get', '/api/v1/clock') : undefined), [], POLL_MILLIS);
  if (!data?.notice) return null;
  return (
    <p class="callout warn">
      <strong>Clock:</strong> {data.notice}; {data.advice}.
    </p>
  );
}
