import { api, type Schema } from '../shell/api.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { formatCount } from '../ui/format.tsx';
import { nameOf } from './kinds.ts';

const NAMED_MAX = 5;
const SEARCHED_MAX = 1000;

/** Returns why the work that holds an instance was paused. The instance has this only for its own pause. */
export function useReasonOfPause(mark: Schema<'InstancePause'> | undefined): string | undefined {
  const kind = mark?.who === undefined && may('listPauses') ? mark?.kind : undefined;
  const request = async () => kind && api('get', '/api/v1/pauses', { query: { kind, limit: SEARCHED_MAX } });
  const { data } = useLoad(request, [kind], kind && POLL_MILLIS);
  return data?.pauses.find((it) => it.name === mark?.name)?.reason ?? mark?.reason;
}

/** Names the paused work, so that nobody forgets to resume it. Shows nothing without a pause. */
export function PausesNotice() {
  const request = async () =>
    may('listPauses') ? api('get', '/api/v1/pauses', { query: { limit: NAMED_MAX } }) : undefined;
  const { data } = useLoad(request, [], POLL_MILLIS);
  if (!data?.pauses.length) return null;
  const names = data.pauses.map(({ kind, name }) => nameOf(kind, name)).join(', ');
  return (
    <p class="callout warn">
      <strong>Paused:</strong> {data.next ? `${names} and more` : names}. Waiting for a resume:{' '}
      {formatCount(data.waiting_instances, 'instance')}. <a href={href(['pauses'])}>Show the pauses</a>
    </p>
  );
}
