// Changes the instances that the user has ticked. The browser sends the requests, first for the dry runs.
import { useState } from 'preact/hooks';
import { RepairDialog, type Acceptance, type Trial } from '../repairs/dialog.tsx';
import { summed } from '../repairs/effects.tsx';
import { Field } from '../ui/controls.tsx';
import { formatCount } from '../ui/format.tsx';
import { Counts } from './progress.tsx';
import { BATCHES_MAX, change, countsOfResults, type Result, type SelectedKind } from './requests.ts';
import { ResultsDialog } from './results.tsx';
import { ACTIONS } from './words.ts';

export interface Selected {
  kind: SelectedKind;
  ids: readonly string[];
}

export function SelectedDialog({ kind, ids, onClose }: Selected & { onClose: () => void }) {
  const [run, setRun] = useState<{ tried: readonly Result[]; acceptance: Acceptance; rate: number }>();
  const { verb, danger } = ACTIONS[kind];
  const title = `${verb} ${formatCount(ids.length, 'instance')}`;
  const dryRun: Trial = async (_, accept_effects, signal) => {
    const tried: Result[] = [];
    while (tried.length < ids.length && !signal.aborted) {
      tried.push(...(await change(kind, ids.slice(tried.length, tried.length + BATCHES_MAX[kind]), { accept_effects, dry_run: true })));
    }
    const counts = countsOfResults(kind, tried, true);
    return {
      effects: summed(tried),
      count: counts.done + counts.dead_letters,
      report: <Counts of={counts} />,
      apply(acceptance, value) {
        setRun({ tried, acceptance, rate: Number(value('rate')) });
        return Promise.resolve(false);
      },
    };
  };
  if (run) return <ResultsDialog title={title} kind={kind} {...run} onClose={onClose} />;
  const rate = (
    <div class="filters">
      <Field label="Instances per second" hint="Keep this tab open until the end.">
        <input name="rate" type="number" min={1} max={1000} defaultValue="20" required />
      </Field>
    </div>
  );
  return <RepairDialog title={title} action={verb} danger={danger} dryRun={dryRun} settings={rate} onClose={onClose} />;
}
