// The effects of an instance that were not undone.
import type { Schema } from '../shell/api.ts';
import { Button } from '../ui/controls.tsx';
import { formatCount } from '../ui/format.tsx';
import { Table, type Column } from '../ui/table.tsx';
import type { Instance } from './model.ts';

type Effect = Schema<'StandingEffect'>;

const COLUMNS: Column<Effect>[] = [
  { title: 'Step', width: 170, cell: (it) => it.step },
  { title: 'Effect', width: 90, cell: (it) => (it.certain ? 'certain' : 'possible') },
  { title: 'Idempotency key', cell: (it) => <span class="mono">{it.idempotency_key}</span> },
  { title: 'Undo', cell: (it) => (it.undo_error ? `${it.undo} has failed: ${it.undo_error}` : (it.undo ?? 'none')) },
];

function countOf({ standing_effects: effects }: Instance): number {
  return effects ? effects.listed.length + effects.more : 0;
}

/** Names the first effects, with a button for all of them. Those of a completed instance are meant to stand. */
export function EffectsNote({ instance, onShow }: { instance: Instance; onShow: () => void }) {
  const count = countOf(instance);
  if (count === 0 || instance.completed_at === null || instance.status === 'completed') return null;
  return (
    <p class="callout warn">
      {describeEffects(instance)} <Button onClick={onShow}>Show the effects</Button>
    </p>
  );
}

/** Names the effects of rounds that were cut short. A completed instance can have them too. */
export function UncountedNote({ instance }: { instance: Instance }) {
  const names = firstNames(instance.uncounted_effects);
  if (!names) return null;
  return (
    <p class="callout warn">
      These effects stand, but the carried values of one loop do not include their rounds: {names}. An inner loop may
      have counted them, so check the state before you correct a balance.
    </p>
  );
}

function firstNames(effects: Instance['standing_effects']): string {
  if (!effects) return '';
  const named = effects.listed.slice(0, 5).map((it) => it.step);
  const more = effects.listed.length + effects.more - named.length;
  return (more > 0 ? [...named, formatCount(more, named.length > 0 ? 'further effect' : 'effect')] : named).join(', ');
}

/** Returns a sentence with the first effects that stand; empty if none does. */
export function describeEffects(instance: Instance): string {
  const names = firstNames(instance.standing_effects);
  return names && `Not undone: ${names}.`;
}

export function StandingEffects({ instance }: { instance: Instance }) {
  const effects = instance.standing_effects;
  if (!effects) return <p class="callout neutral">The instance has no record of its effects.</p>;
  const { listed, more } = effects;
  return (
    <>
      <Table
        label="Effects that stand"
        columns={COLUMNS}
        rows={listed}
        rowKey={(it) => listed.indexOf(it)}
        empty={more === 0 ? 'No effect stands.' : undefined}
      />
      {more > 0 && <p class="muted">Not listed: {formatCount(more, 'effect')}.</p>}
    </>
  );
}
