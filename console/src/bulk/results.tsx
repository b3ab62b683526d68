// Changes those selected instances that their dry run has counted, and lists the result of each.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Acceptance } from '../repairs/dialog.tsx';
import { useAction } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { useUnsavedChanges } from '../shell/unsaved.ts';
import { Button } from '../ui/controls.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Problem } from '../ui/feedback.tsx';
import { formatCount } from '../ui/format.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { countsOf } from './progress.tsx';
import { BATCHES_MAX, change, countsOfResults, type Result, type SelectedKind } from './requests.ts';

interface ResultsProps {
  title: string;
  kind: SelectedKind;
  /** The results of the dry run. */
  tried: readonly Result[];
  acceptance: Acceptance;
  /** In instances per second. */
  rate: number;
  onClose: () => void;
}

function InstanceLink({ id }: { id: string }) {
  return (
    <a class="mono" href={href(['instances', id])}>
      {id}
    </a>
  );
}

function Details({ of: { status, error, warnings, successor } }: { of: Result }) {
  const text = error?.message ?? warnings?.join(' ');
  if (!successor || status === 'refused') return <span title={text}>{text}</span>;
  return (
    <>
      Successor: <InstanceLink id={successor} />
    </>
  );
}

const COLUMNS: Column<Result>[] = [
  { title: 'Instance', width: 290, cell: (it) => <InstanceLink id={it.workflow_instance_id} /> },
  { title: 'Result', width: 116, cell: (it) => <Status of={it.status} /> },
  { title: 'Details', cell: (it) => <Details of={it} /> },
];

const isRefused = (result: Result) => result.status === 'refused';

function useChanges({ kind, tried, acceptance, rate }: ResultsProps) {
  const [results, setResults] = useState<readonly Result[]>([]);
  const stopped = useRef(false);
  const stop = () => void (stopped.current = true);
  const ids = tried.flatMap((it) => (isRefused(it) ? [] : it.workflow_instance_id));
  const action = useAction(async () => {
    const size = Math.min(BATCHES_MAX[kind], Math.ceil(rate / 4));
    stopped.current = false;
    for (let all = results; all.length < ids.length && !stopped.current; ) {
      const pause = new Promise((resolve) => setTimeout(resolve, (1000 * size) / rate));
      all = [...all, ...(await change(kind, ids.slice(all.length, all.length + size), { accept_effects: acceptance }))];
      setResults(all);
      if (all.length < ids.length) await pause;
    }
  });
  useEffect(() => {
    action.run();
    return stop;
  }, []);
  useUnsavedChanges(action.busy);
  return { ...action, results: [...tried.filter(isRefused), ...results], stop };
}

export function ResultsDialog(props: ResultsProps) {
  const { title, kind, tried, onClose } = props;
  const { run, stop, busy, error, results } = useChanges(props);
  const left = tried.length - results.length;
  const rows = results.toSorted((a, b) => Number(a.status === 'done') - Number(b.status === 'done'));
  return (
    <Dialog wide title={title} onClose={busy ? stop : onClose} onLeave={onClose}>
      <div class="stack bulk">
        <progress aria-label="Progress" value={results.length} max={tried.length} />
        <p role="status" class="strong">
          {countsOf(countsOfResults(kind, results, false))}
          {left > 0 && `, ${formatCount(left)} left`}
        </p>
        <Table label="Results" columns={COLUMNS} rows={rows} rowKey={(it) => it.workflow_instance_id} />
        <Problem error={error} />
        <div class="row dialog-buttons">
          <Button onClick={busy ? stop : onClose}>{busy ? 'Stop' : 'Close'}</Button>
          {left > 0 && !busy && (
            <Button kind="primary" onClick={run}>
              Continue
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}
