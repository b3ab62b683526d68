// Follows an action on a filter while the cluster runs it.
import { Effects, Examples } from '../repairs/effects.tsx';
import { api, type Schema } from '../shell/api.ts';
import { useAction, useLoad, usePolling, type Load } from '../shell/load.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Problem } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Facts } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Who } from '../ui/who.tsx';
import { ACTIONS, describeTarget } from './words.ts';

export type BulkAction = Schema<'BulkAction'>;

export type Tally = Pick<BulkAction, 'action' | 'dry_run' | 'done' | 'dead_letters' | 'unchanged' | 'refused' | 'refusals'>;

export const POLL_MILLIS = 400;

export const readAgain = ({ bulk_action_id: id, position }: BulkAction) =>
  api('get', '/api/v1/bulk-actions/{id}', { path: { id }, query: { position } });

/** Loads an action until it has ended. */
function useProgress(first: BulkAction): Load<BulkAction> {
  const load = useLoad(() => readAgain(first), [first.bulk_action_id]);
  usePolling(load.reload, (load.data ?? first).status === 'running' ? POLL_MILLIS : undefined);
  return load;
}

export const stop = ({ bulk_action_id: id }: BulkAction) =>
  api('post', '/api/v1/bulk-actions/{id}/stop', { path: { id } });

/** The dry runs of these actions only count the instances. */
const UNPREDICTED = ['signal', 'pause', 'resume'];

export function countsOf({ action, dry_run, done, dead_letters: letters = 0, unchanged, refused }: Tally): string {
  if (dry_run && UNPREDICTED.includes(action)) return `The action applies to ${formatCount(done, 'instance')}.`;
  return [
    `${formatCount(done)} ${dry_run ? 'would be ' : ''}${ACTIONS[action].done}`,
    ...(letters > 0 ? [`${formatCount(letters)} ${dry_run ? 'would end' : 'ended'} as failed`] : []),
    ...(unchanged > 0 ? [`${formatCount(unchanged)} unchanged`] : []),
    `${formatCount(refused)} refused`,
  ].join(', ');
}

/** The counts of an action or a dry run, and the causes of its refusals. */
export function Counts({ of }: { of: Tally }) {
  return (
    <>
      <p role="status" class="strong">
        {countsOf(of)}
      </p>
      {of.refusals.map(({ code, message, count, examples }) => (
        <p key={code + message} class="callout bad">
          <strong>{formatCount(count)} refused:</strong> {message} ({code}) <Examples ids={examples} />
        </p>
      ))}
    </>
  );
}

/** Shows how far an action or a dry run is. Only the answer to its start has `warnings`. */
export function Outcome({ of, warnings }: { of: BulkAction; warnings: BulkAction['warnings'] }) {
  const { total, done, dead_letters: letters = 0, unchanged, refused, unknown } = of;
  // Without a value, the bar shows that the instances are not counted yet.
  const share = total === undefined ? {} : { value: done + letters + unchanged + refused, max: Math.max(total, 1) };
  return (
    <>
      {warnings?.map((warning) => (
        <p key={warning} class="callout warn">
          {warning}
        </p>
      ))}
      {of.status === 'running' && <progress aria-label="Progress" {...share} />}
      <Counts of={of} />
      {of.message && <p class={`callout ${of.status === 'failed' ? 'bad' : 'warn'}`}>{of.message}</p>}
      {of.erasure?.not_erased.map(({ message, examples }) => (
        <p key={message} class="callout warn">
          <strong>Not erased:</strong> {message} <Examples ids={examples} />
        </p>
      ))}
      {unknown.length > 0 && (
        <p class="callout warn">
          The outcome for these instances is not known: <Examples ids={unknown} />
        </p>
      )}
    </>
  );
}

export function ProgressDialog({ of, onClose }: { of: BulkAction; onClose: () => void }) {
  const { data: action = of, error, reload } = useProgress(of);
  const stopping = useAction(() => stop(action).then(reload));
  const running = action.status === 'running';
  const { erasure } = action;
  const stoppable = !erasure || (may('startErasure') && ['searching', 'cancelling'].includes(erasure.stage));
  return (
    <Dialog wide title={`${ACTIONS[action.action].verb} all that match`} onClose={onClose}>
      <div class="stack bulk">
        <Facts
          of={{
            Filter: describeTarget(action),
            Status: <Status of={action.status} />,
            Stage: running && erasure?.stage,
            'Still on the disks of': erasure?.waiting_for.join(', '),
            Matched: action.total !== undefined && formatCount(action.total, 'instance'),
            Rate: !erasure && `${formatCount(action.rate)} per second`,
            Started: <Time at={action.created_at} />,
            'Started by': <Who of={action.created_by} />,
            'Stopped by': action.stopped_by && <Who of={action.stopped_by} />,
          }}
        />
        <Outcome of={action} warnings={of.warnings} />
        <Effects of={action.effects} />
        {running && <p class="muted">The cluster runs the action. It goes on if you close this dialog or the tab.</p>}
        <Problem error={stopping.error ?? error} />
        <div class="row dialog-buttons">
          <Button onClick={onClose}>Close</Button>
          {running && stoppable && may('stopBulkAction') && (
            <Button kind="danger" icon="stop" disabled={stopping.busy || !!action.stopped_by} onClick={stopping.run}>
              Stop
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}
