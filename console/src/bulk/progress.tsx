// Follows an action on a filter while the cluster runs it.
import { useEffect } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { useAction, useLoad, type Load } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Problem } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Facts } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { Who } from '../ui/who.tsx';
import { ACTIONS, describeTarget, EFFECTS, isMove } from './words.ts';

export type BulkAction = Schema<'BulkAction'>;

const POLL_MILLIS = 400;

/** Loads an action until it has ended. */
export function useProgress(first: BulkAction | undefined): Load<BulkAction> {
  const id = first?.bulk_action_id;
  const query = { position: first?.position };
  const load = useLoad(async () => id && api('get', '/api/v1/bulk-actions/{id}', { path: { id }, query }), [id]);
  const data = load.data || first;
  const running = data?.status === 'running';
  useEffect(() => {
    if (!running) return;
    const timer = setInterval(() => document.hidden || load.reload(), POLL_MILLIS);
    return () => clearInterval(timer);
  }, [running, load.reload]);
  return { ...load, data };
}

export const stop = ({ bulk_action_id: id }: BulkAction) =>
  api('post', '/api/v1/bulk-actions/{id}/stop', { path: { id } });

export function countsOf({ action, dry_run, done, unchanged, refused }: BulkAction): string {
  if (dry_run && !isMove(action)) return `The action applies to ${formatCount(done, 'instance')}.`;
  return [
    `${formatCount(done)} ${dry_run ? 'would be ' : ''}${ACTIONS[action].done}`,
    ...(unchanged > 0 ? [`${formatCount(unchanged)} unchanged`] : []),
    `${formatCount(refused)} refused`,
  ].join(', ');
}

function Examples({ ids }: { ids: readonly string[] }) {
  return (
    <span class="labels">
      {ids.map((id, index) => (
        <a key={id} href={href(['instances', id])} target="_blank" aria-label={`Instance ${id}`}>
          #{index + 1}
        </a>
      ))}
    </span>
  );
}

const EFFECT_COLUMNS: Column<Schema<'BulkEffect'>>[] = [
  { title: 'Step', width: 170, cell: (it) => it.step },
  { title: 'Effect', width: 190, cell: (it) => EFFECTS[it.kind] ?? it.kind },
  { title: 'Details', cell: (it) => it.detail },
  { title: 'Instances', width: 90, right: true, cell: (it) => formatCount(it.count) },
  { title: 'Examples', width: 130, cell: (it) => <Examples ids={it.examples} /> },
];

/** Shows how far an action or a dry run is, and what it has found. */
export function Outcome({ of }: { of: BulkAction }) {
  const { total, done, unchanged, refused, refusals, effects, unknown } = of;
  // Without a value, the bar shows that the instances are not counted yet.
  const share = total === undefined ? {} : { value: done + unchanged + refused, max: Math.max(total, 1) };
  return (
    <>
      {of.status === 'running' && <progress aria-label="Progress" {...share} />}
      <p role="status" class="strong">
        {of.dry_run && of.status === 'running' ? 'The dry run is in progress…' : countsOf(of)}
      </p>
      {of.message && <p class={`callout ${of.status === 'failed' ? 'bad' : 'warn'}`}>{of.message}</p>}
      {refusals.map(({ code, message, count, examples }) => (
        <p key={code + message} class="callout bad">
          <strong>{formatCount(count)} refused:</strong> {message} ({code}) <Examples ids={examples} />
        </p>
      ))}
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
      {effects.length > 0 && (
        <Table label="Effects" columns={EFFECT_COLUMNS} rows={effects} rowKey={(it) => effects.indexOf(it)} />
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
        {of.warnings?.map((warning) => (
          <p key={warning} class="callout warn">
            {warning}
          </p>
        ))}
        <Outcome of={action} />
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
