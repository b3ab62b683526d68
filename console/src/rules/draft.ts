// Checks and saves the text that the user edits.
import { useEffect, useState } from 'preact/hooks';
import { api, ApiError, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';

/** Rules that are not saved, with the names that the routes for trials and replays use. */
export interface Draft {
  readonly rules: string;
  readonly format: 'distric' | 'json';
}

export interface Check {
  readonly draft: Draft;
  readonly diagnostics: readonly Schema<'Diagnostic'>[];
  /** What saving would do; undefined if the node would refuse the draft. */
  readonly changes: readonly Schema<'ItemChange'>[] | undefined;
}

const PAUSE_MILLIS = 300;
const CONTENT_TYPES = { distric: 'text/x-distric', json: 'application/json' };

function apply(draft: Draft, query: { dry_run?: boolean; if_version?: number }) {
  return api('post', '/api/v1/catalog', {
    query,
    text: draft.rules,
    headers: { 'Content-Type': CONTENT_TYPES[draft.format] },
  });
}

async function check(draft: Draft): Promise<Check> {
  try {
    const { diagnostics = [], changes } = await apply(draft, { dry_run: true });
    return { draft, diagnostics, changes: changes.filter((it) => it.change !== 'unchanged') };
  } catch (error) {
    const diagnostics = error instanceof ApiError ? error.problem?.diagnostics : undefined;
    if (!diagnostics) throw error;
    return { draft, diagnostics, changes: undefined };
  }
}

/** Checks a draft when the user stops typing. The result is undefined until it is that of the latest draft. */
export function useCheck(draft: Draft | undefined): { result: Check | undefined; error: unknown } {
  const [settled, settle] = useState(draft);
  useEffect(() => {
    const timer = setTimeout(() => settle(draft), PAUSE_MILLIS);
    return () => clearTimeout(timer);
  }, [draft]);
  const { data, error } = useLoad(async () => settled && check(settled), [settled]);
  return { result: data?.draft === draft ? data : undefined, error };
}

/** Somebody else has changed the item since the user began to edit it. */
export class Conflict extends Error {
  constructor(readonly current: Schema<'Item'>) {
    super(`Somebody else has saved version ${current.version} of ${current.kind} ${current.id}.`);
  }
}

/** Saves a draft, unless the item differs from `base`. Changes of other items are no conflict. */
export async function save(draft: Draft, base: Schema<'Item'> | undefined): Promise<Schema<'CatalogOutcome'>> {
  if (!base) return apply(draft, {});
  const current = await api('get', '/api/v1/catalog/items/{kind}/{id}', { path: { kind: base.kind, id: base.id } });
  if (current.version !== base.version) throw new Conflict(current);
  return apply(draft, { if_version: current.catalog_version });
}
