// The effects of an instance that were not undone.
import type { Schema } from '../shell/api.ts';
import { Button } from '../ui/controls.tsx';
import { formatCount } from '../ui/format.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { isDeadLetter, isOpen, type Instance } from './model.ts';

type Effect = Schema<'StandingEffect'>;

const COLUMNS: Column<Effect>[] = [
  { title: 'Step', width: 170, cell: (it) => it.step },
  { title: 'Effect', width: 90, cell: (it) => (it.certain ? 'certain' : 'possible') },
  { title: 'Idempotency key', cell: (it) => <span class="mono">{it.idempotency_key}</span> },
];

function undoOf({ step, undo, undo_error: error }: Effect, instance: Instance): string {
  if (!undo) return 'none';
  if (error) return `${undo} has failed: ${error}`;
  if (!instance.stranded_effects?.listed.some((it) => it.step === step)) return undo;
  const final = !isOpen(instance) && !isDeadLetter(instance) && !instance.parent_instance_id;
  return final ? `${undo} will not run` : `${undo} has not run, and the effect was left behind`;
}

function countOf({ standing_effects: effects }: Instance): number {
  return effects ? effects.listed.length + effects.more : 0;
}

/** Names the first effects, with a button for all of them. Those of a completed instance are meant to stand. */
export function EffectsNote({ instance, onShow }: { instance: Instance; onShow: () => void }) {
  const count = countOf(instance);
  const ending = instance.completed_at !== null || instance.status === 'compensating';
  if (count === 0 || !ending || instance.status === 'completed') return null;
  return (
    <p class="callout warn">
      {describeEffects(instance)} <Button onClick={onShow}>Show the effects</Button>
    </p>
  );
}

/** Returns whether an effect that stands can have an undo. */
export function isUndoable({ standing_effects: effects }: Instance): boolean {
  return effects !== undefined && (effects.more > 0 || effects.listed.some((it) => it.undo));
}

/** Returns a sentence with the first effects that optional children and loops have left; empty without any. */
export function describeStranded(instance: Instance): string {
  const names = firstNames(instance.stranded_effects);
  return names && `Left behind by a failed optional child or loop: ${names}.`;
}

export function StrandedNote({ instance }: { instance: Instance }) {
  const text = describeStranded(instance);
  if (!text) return null;
  return (
    <p class="callout warn">
      {text} {instance.status === 'completed' && 'No undo will run for these effects, so finish or reverse them by hand.'}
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
  const first = (certain: boolean) => effects.listed.flatMap((it) => (it.certain === certain ? [it.step] : [])).slice(0, 5);
  const [certain, possible] = [first(true), first(false)];
  const named = certain.length + possible.length;
  const more = effects.listed.length + effects.more - named;
  return [
    certain.join(', '),
    possible.length > 0 && `${possible.join(' and ')}, which may or may not have happened`,
    more > 0 && formatCount(more, named > 0 ? 'further effect' : 'effect'),
  ]
    .filter(Boolean)
    .join('; also ');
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
        columns={[...COLUMNS, { title: 'Undo task', cell: (it) => undoOf(it, instance) }]}
        rows={listed}
        rowKey={(it) => listed.indexOf(it)}
        empty={more === 0 ? 'No effect stands.' : undefined}
      />
      {more > 0 && <p class="muted">Not listed: {formatCount(more, 'effect')}.</p>}
    </>
  );
}
