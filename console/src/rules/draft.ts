// Checks the text that the user edits.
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
  /** The catalog version with which `changes` compares the draft. */
  readonly catalogVersion: number;
}

const PAUSE_MILLIS = 300;
const CONTENT_TYPES = { distric: 'text/x-distric', json: 'application/json' };

type Query = { dry_run?: boolean; lint?: boolean; if_version?: number; comment?: string; accept_effects?: true };

/** A dry run reports the effects on running work as warnings. */
export function apply(draft: Draft, query: Query) {
  return api('post', '/api/v1/catalog', {
    query: query.dry_run ? { ...query, accept_effects: true } : query,
    text: draft.rules,
    headers: { 'Content-Type': CONTENT_TYPES[draft.format] },
  });
}

async function check(draft: Draft): Promise<Check> {
  try {
    const { diagnostics = [], changes, catalog_version } = await apply(draft, { dry_run: true, lint: true });
    const effective = changes.filter((it) => it.change !== 'unchanged');
    return { draft, diagnostics, changes: effective, catalogVersion: catalog_version };
  } catch (error) {
    const diagnostics = error instanceof ApiError ? error.problem?.diagnostics : undefined;
    if (!diagnostics) throw error;
    return { draft, diagnostics, changes: undefined, catalogVersion: 0 };
  }
}

/** Checks a draft when the user stops typing. The result is undefined until it is that of the latest draft. */
export function useCheck(draft: Draft | undefined): { result: Check | undefined; error: unknown; reload: () => void } {
  const [settled, settle] = useState(draft);
  useEffect(() => {
    const timer = setTimeout(() => settle(draft), PAUSE_MILLIS);
    return () => clearTimeout(timer);
  }, [draft]);
  const { data, error, reload } = useLoad(async () => settled && check(settled), [settled]);
  return { result: data?.draft === draft ? data : undefined, error, reload };
}
