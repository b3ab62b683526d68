// Shows the effects that the dry run of a move, a retry or a restart has found.
import { EFFECTS } from '../bulk/words.ts';
import { api, type Schema } from '../shell/api.ts';
import { formatTime } from '../ui/format.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { withDoubts } from './unrecorded.tsx';

type Effect = Schema<'MoveEffect'>;

/** Returns what the retry of an instance would do. */
export async function previewRetry(id: string): Promise<Effect[]> {
  const dryRun = (query: object) => api('post', '/api/v1/instances/{id}/retry/dry-run', { path: { id }, query });
  return (await withDoubts(dryRun)).effects ?? [];
}

/** Returns whether an operator has to see an effect before a retry. */
export const isRisk = ({ kind }: Effect) => ['repeat', 'refusal', 'doubt'].includes(kind);

function effectOf({ kind, certain }: Effect): string {
  if (certain === undefined) return EFFECTS[kind] ?? kind;
  return certain ? 'has happened, and remains' : 'may have happened; if so, it remains';
}

function detailsOf({ kind, detail, from, to }: Effect): string {
  if (kind === 'compensate' && detail) return `by ${detail}`;
  return [detail, from && `from ${formatTime(from)}`, to && `to ${formatTime(to)}`].filter(Boolean).join(' ');
}

const COLUMNS: Column<Effect>[] = [
  { title: 'Step', width: 170, cell: (it) => it.step },
  { title: 'Effect', width: 260, cell: effectOf },
  { title: 'Details', cell: detailsOf },
];

/** Warns of the tasks that a retry can run although their effects stand. */
export function RepeatWarning({ of = [] }: { of: readonly Effect[] | undefined }) {
  const steps = [...new Set(of.filter((it) => it.kind === 'repeat').map((it) => it.step))];
  if (steps.length === 0) return null;
  return (
    <p class="callout warn">
      These tasks run again, although they may already have had their effect: {steps.join(', ')}. Unless the receiver
      drops a repeated idempotency key, the effect can happen twice. Ask the receiver first.
    </p>
  );
}

/** `none` is the text for a dry run without effects. */
export function DryRunEffects({ of = [], none }: { of: readonly Effect[] | undefined; none?: string }) {
  if (of.length === 0) return none ? <p class="callout neutral">{none}</p> : null;
  return (
    <div class="bulk">
      <Table label="Effects" columns={COLUMNS} rows={of} rowKey={(it) => of.indexOf(it)} />
    </div>
  );
}
