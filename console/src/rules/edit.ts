// The unsaved changes on the page of an item, from the first key press to the save.
import { useEffect, useState } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { useAction } from '../shell/load.ts';
import { navigate } from '../shell/router.ts';
import { useUnsavedChanges } from '../shell/unsaved.ts';
import { confirm } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { useCheck, type Check, type Draft } from './draft.ts';
import { itemPath, type Kind } from './kinds.ts';
import { isSame, save, type Conflict, type Known, type Seen } from './save.ts';

export interface Subject {
  kind: Kind;
  /** Missing for a new item. */
  stored?: Schema<'Item'>;
  template?: string;
  /** The items that the template is meant to replace. */
  known?: readonly Known[];
  reload?: () => void;
}

interface Edit extends Seen {
  readonly draft: Draft;
  /** Why the last save was stopped. */
  readonly conflict?: Conflict;
}

const TEST_NOT_STORED = 'R514';

/** Asks before a draft replaces other items than the open one, because they have the same name. */
async function confirmOthers(check: Check, { base, overruled }: Seen): Promise<boolean> {
  const others = (check.changes ?? [])
    .filter((it) => it.change === 'updated' && ![base, ...overruled].some((known) => isSame(it, known)))
    .map((it) => `${it.kind} ${it.id}`);
  const text = `The catalog already has ${others.join(', ')}. To keep both, choose another name.`;
  return others.length === 0 || confirm({ title: 'Replace an existing item?', text, action: 'Replace', danger: true });
}

async function confirmTests(check: Check): Promise<boolean> {
  if (!check.diagnostics.some((it) => it.code === TEST_NOT_STORED)) return true;
  const text = 'The node neither runs nor stores tests. Copy them to a file, and run them with distric test.';
  return confirm({ title: 'Save without the tests?', text, action: 'Save without tests', danger: true });
}

export function useEdit({ kind, stored, template, known = [], reload }: Subject) {
  const begin = (draft: Draft): Edit => ({ draft, base: stored, overruled: known });
  const [reason, setReason] = useState('');
  const [edit, setEdit] = useState(() => (template ? begin({ rules: template, format: 'distric' }) : undefined));
  // The next page, and the draft that may be left behind.
  const [next, setNext] = useState<{ path: string[]; draft: Draft | undefined }>();
  const draft = edit?.draft;
  const check = useCheck(draft);
  useUnsavedChanges(draft !== undefined && draft.rules !== template && draft !== next?.draft);
  // Under a draft, the item stays as the user has seen it. Save then shows the change of somebody else.
  useReloadOnEvents(stored && !draft ? { type: 'catalog.changed' } : null, () => draft ?? reload?.());
  useEffect(() => void (next && navigate(next.path)), [next]);
  const leaveTo = (path: string[]) => setNext({ path, draft });
  const store = useAction(async (replaced?: Conflict) => {
    if (!edit || !check.result) return;
    const seen = { base: edit.base, overruled: replaced ? [...edit.overruled, replaced] : edit.overruled };
    if (!(await confirmOthers(check.result, seen)) || !(await confirmTests(check.result))) return;
    const outcome = await save(check.result, seen, reason).finally(check.reload);
    if (!('changes' in outcome)) return setEdit((now) => now && { ...now, ...seen, conflict: outcome });
    const { proposal, catalog_version, changes } = outcome;
    setReason('');
    notify(proposal ? 'The change waits for approval.' : `Saved as catalog version ${catalog_version}.`);
    const first = changes.find((it) => it.kind === kind) ?? changes[0];
    if (proposal) return leaveTo(['proposals', String(proposal.proposal_id)]);
    if (!stored) return leaveTo(first ? itemPath(first.kind, first.id) : ['rules']);
    reload?.();
    // The user may have typed more in the meantime.
    const version = changes.find((it) => isSame(it, stored))?.version;
    const base = version === undefined ? edit.base : { ...stored, version, catalog_version };
    setEdit((now) => (now && now.draft !== draft ? { draft: now.draft, base, overruled: [] } : undefined));
  });
  function discard(): void {
    setEdit(undefined);
    setReason('');
    reload?.();
  }
  const change = (changed: Draft) =>
    changed.rules === stored?.source ? discard() : setEdit({ ...(edit ?? begin(changed)), draft: changed });
  return { draft, conflict: edit?.conflict, check, store, change, discard, leaveTo, reason, setReason };
}
