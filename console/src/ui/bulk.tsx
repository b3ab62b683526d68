// A change of many instances, with a result for each.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { useAction } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { useUnsavedChanges } from '../shell/unsaved.ts';
import { Button, Field } from './controls.tsx';
import { Dialog, formValues } from './dialog.tsx';
import { Problem } from './feedback.tsx';
import { formatCount } from './format.tsx';
import { Status } from './status.tsx';
import { Table, type Column } from './table.tsx';

export type Result = Schema<'OperationResult'>;

interface BulkProps {
  /** Such as `Retry`. */
  verb: string;
  /** Such as `retried`. */
  done: string;
  danger?: boolean;
  ids: readonly string[];
  /** Changes some instances. An error stops the run, which the user can then continue. */
  apply: (ids: string[]) => Promise<Result[]>;
  /** Maximum number of instances for one call of `apply`. */
  batchMax: number;
  onClose: () => void;
  /** Explains the effect. */
  children: ComponentChildren;
}

const COLUMNS: Column<Result>[] = [
  {
    title: 'Instance',
    width: 290,
    cell: ({ workflow_instance_id: id }) => (
      <a class="mono" href={href(['instances', id])}>
        {id}
      </a>
    ),
  },
  { title: 'Result', width: 100, cell: (result) => <Status of={result.status} /> },
  { title: 'Reason', cell: (result) => result.error?.message ?? result.warnings?.join(' ') },
];

function useBulk({ ids, apply, batchMax }: BulkProps) {
  const [results, setResults] = useState<readonly Result[]>([]);
  const stopped = useRef(false);
  const stop = () => void (stopped.current = true);
  const action = useAction(async (perSecond: number) => {
    const size = Math.min(batchMax, Math.ceil(perSecond / 4));
    stopped.current = false;
    for (let all = results; all.length < ids.length && !stopped.current;) {
      const pause = new Promise((resolve) => setTimeout(resolve, (1000 * size) / perSecond));
      all = [...all, ...(await apply(ids.slice(all.length, all.length + size)))];
      setResults(all);
      if (all.length < ids.length) await pause;
    }
  });
  useEffect(() => stop, []);
  useUnsavedChanges(action.busy);
  return { ...action, results, stop };
}

export function BulkDialog(props: BulkProps) {
  const { verb, done, danger, ids, onClose, children } = props;
  const { run, stop, busy, error, results } = useBulk(props);
  const refused = results.filter((it) => it.status === 'refused');
  const left = ids.length - results.length;
  const rows = [...refused, ...results.filter((it) => it.status === 'done')];
  return (
    <Dialog
      title={`${verb} ${formatCount(ids.length, 'instance')}`}
      wide={results.length > 0}
      onClose={busy ? stop : onClose}
      onLeave={onClose}
    >
      <form
        class="stack bulk"
        onSubmit={(event) => {
          event.preventDefault();
          run(Number(formValues(event.currentTarget)('rate')));
        }}
      >
        <div class="stack">{children}</div>
        {left > 0 && (
          <Field label="Instances per second" hint="Keep this tab open until the end.">
            <input name="rate" type="number" min={1} max={1000} defaultValue="20" required readOnly={busy} />
          </Field>
        )}
        {results.length > 0 && (
          <>
            <progress aria-label="Progress" value={results.length} max={ids.length} />
            <p role="status" class="strong">
              {formatCount(results.length - refused.length)} {done}, {formatCount(refused.length)} refused
              {left > 0 && `, ${formatCount(left)} left`}
            </p>
            <Table label="Results" columns={COLUMNS} rows={rows} rowKey={(it) => it.workflow_instance_id} />
          </>
        )}
        <Problem error={error} />
        <div class="row dialog-buttons">
          <Button onClick={busy ? stop : onClose}>{busy ? 'Stop' : 'Close'}</Button>
          {left > 0 && (
            <Button submit kind={danger ? 'danger' : 'primary'} disabled={busy}>
              {results.length > 0 ? 'Continue' : verb}
            </Button>
          )}
        </div>
      </form>
    </Dialog>
  );
}

/** Returns the ids that the user has selected among some, and a column with checkboxes for a table. */
export function useSelection<T extends { workflow_instance_id: string }>(rows: readonly T[]) {
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const all = rows.map((row) => row.workflow_instance_id);
  const ids = all.filter((id) => chosen.has(id));
  const box = (label: string, checked: boolean, toggled: () => string[]) => (
    <input type="checkbox" aria-label={label} checked={checked} onChange={() => setChosen(new Set(toggled()))} />
  );
  const allChosen = ids.length > 0 && ids.length === all.length;
  const column: Column<T> = {
    title: 'Selected',
    width: 40,
    phone: 30,
    head: box('Select all loaded rows', allChosen, () => (allChosen ? [] : all)),
    cell: ({ workflow_instance_id: id }) =>
      box(`Select ${id}`, chosen.has(id), () => (chosen.has(id) ? ids.filter((it) => it !== id) : [...ids, id])),
  };
  const selected = rows.filter((row) => chosen.has(row.workflow_instance_id));
  return { ids, rows: selected, column, clear: () => setChosen(new Set()) };
}
