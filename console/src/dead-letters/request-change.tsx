// Delivers or discards unused requests. It changes only those that it has counted, and lists each refusal.
import { useEffect, useRef, useState } from 'preact/hooks';
import { api } from '../shell/api.ts';
import { useAction, useLoad } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { useUnsavedChanges } from '../shell/unsaved.ts';
import { Button } from '../ui/controls.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Loaded, Problem } from '../ui/feedback.tsx';
import { formatCount } from '../ui/format.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { pageOf, requestPath, titleOf, type DeadRequest, type RequestFilter } from './requests.ts';

export interface Change {
  verb: keyof typeof WORDS;
  of: readonly DeadRequest[] | RequestFilter;
}

/** A request without its content, so that a long list needs little memory. */
type Target = Pick<DeadRequest, 'id' | 'kind' | 'signal' | 'business_key' | 'deliverable'>;
type Result = Target & { refusal?: string };

const WORDS = {
  deliver: {
    action: 'Deliver',
    done: 'delivered',
    effect: 'Each request is tried again, the oldest first. One that is refused stays in the list, and a signal that no step uses returns to it.',
  },
  discard: { action: 'Discard', done: 'discarded', effect: 'Each request is deleted with its content. Its sender is not told.' },
};
const BATCH_MAX = 200;

const COLUMNS: Column<Result>[] = [
  { title: 'Request', width: 180, cell: (it) => <a href={href(requestPath(it))}>{titleOf(it)}</a> },
  { title: 'Business key', width: 160, cell: (it) => it.business_key },
  { title: 'Refusal', cell: (it) => it.refusal },
];

const targetOf = ({ id, kind, signal, business_key, deliverable }: DeadRequest): Target => ({ id, kind, signal, business_key, deliverable });
const isList = (of: Change['of']): of is readonly DeadRequest[] => Array.isArray(of);

/** Returns the oldest request first. */
async function targetsOf(of: Change['of']): Promise<Target[]> {
  if (isList(of)) return of.map(targetOf).reverse();
  const targets: Target[] = [];
  for (let cursor: string | null | undefined; cursor !== null; ) {
    const page = await pageOf(of, cursor);
    targets.push(...page.items.map(targetOf));
    cursor = page.next;
  }
  return targets.reverse();
}

function useChanges(verb: Change['verb'], targets: readonly Target[]) {
  const [results, setResults] = useState<readonly Result[]>();
  const stopped = useRef(false);
  const stop = () => void (stopped.current = true);
  const action = useAction(async () => {
    stopped.current = false;
    let all = results ?? [];
    setResults(all);
    while (all.length < targets.length && !stopped.current) {
      const batch = targets.slice(all.length, all.length + BATCH_MAX);
      const answer = await api('post', `/api/v1/dead-letters/requests/${verb}`, { body: { ids: batch.map((it) => it.id) } });
      const refusals = new Map(answer.results.map((it) => [it.id, it.error?.message]));
      setResults((all = [...all, ...batch.map((it) => ({ ...it, refusal: refusals.get(it.id) }))]));
    }
  });
  useEffect(() => stop, []);
  useUnsavedChanges(action.busy);
  return { ...action, results, stop };
}

export function ChangeDialog({ verb, of, onClose }: Change & { onClose: () => void }) {
  // A new login must not count again.
  const counted = useRef<readonly Target[] | undefined>(undefined);
  const found = useLoad(async () => (counted.current ??= await targetsOf(of)), []);
  const targets = found.data?.filter((it) => verb === 'discard' || it.deliverable) ?? [];
  const { run, stop, busy, error, results } = useChanges(verb, targets);
  const { action, effect } = WORDS[verb];
  const left = targets.length - (results?.length ?? 0);
  return (
    <Dialog wide title={`${action} ${found.data ? formatCount(targets.length, 'request') : 'requests'}`} onClose={busy ? stop : onClose} onLeave={onClose}>
      <div class="stack bulk">
        <Loaded from={found}>
          {(all) => (
            <>
              <p>{effect}</p>
              {all.length > targets.length && (
                <p class="callout warn">This leaves out {formatCount(all.length - targets.length, 'request')} that can only be discarded.</p>
              )}
            </>
          )}
        </Loaded>
        {results && <Results verb={verb} results={results} left={left} />}
        <Problem error={error} />
        <div class="row dialog-buttons">
          <Button onClick={busy ? stop : onClose}>{busy ? 'Stop' : 'Close'}</Button>
          {left > 0 && !busy && (
            <Button kind={verb === 'discard' ? 'danger' : 'primary'} onClick={run}>
              {results ? 'Continue' : action}
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}

function Results({ verb, results, left }: { verb: Change['verb']; results: readonly Result[]; left: number }) {
  const refused = results.filter((it) => it.refusal !== undefined);
  return (
    <>
      {left > 0 && <progress aria-label="Progress" value={results.length} max={results.length + left} />}
      <p role="status" class="strong">
        {formatCount(results.length - refused.length)} {WORDS[verb].done}, {formatCount(refused.length)} refused
        {left > 0 && `, ${formatCount(left)} left`}
      </p>
      {refused.length > 0 && <Table wrap={refused.length <= BATCH_MAX} label="Refusals" columns={COLUMNS} rows={refused} rowKey={(it) => it.id} />}
    </>
  );
}
