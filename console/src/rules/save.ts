// Saves a draft without replacing a change that the user has not seen.
import { api, ApiError, unlessMissing, type Schema } from '../shell/api.ts';
import { withAcceptance } from '../versions/effects.ts';
import { apply, type Check } from './draft.ts';

type Item = Schema<'Item'>;
type Key = Pick<Item, 'kind' | 'id'>;

const ATTEMPTS_MAX = 3;

/** An item as the user has seen it. */
export interface Known extends Key {
  /** Missing if the item does not exist. */
  readonly current: Item | undefined;
}

/** Somebody else has created, changed or deleted an item since the user saw it. */
export interface Conflict extends Known {
  /** Missing if the item did not exist. */
  readonly before: Item | undefined;
  /** The client that made the change, if its catalog version is still stored. */
  readonly who: string | undefined;
}

/** The state of the catalog that the user knows. */
export interface Seen {
  /** The open item when the user began to edit it. */
  readonly base: Item | undefined;
  /** Further versions of items that the user has chosen to replace. */
  readonly overruled: readonly Known[];
}

export function isSame(one: Key, other: Key | undefined): boolean {
  return one.kind === other?.kind && one.id === other.id;
}

function itemAt({ kind, id }: Key, catalog_version: number): Promise<Item | undefined> {
  return unlessMissing(
    api('get', '/api/v1/catalog/items/{kind}/{id}', { path: { kind, id }, query: { catalog_version } }),
  );
}

/** Searches the catalog versions after `from` for the first one in which an item is as in version `to`. */
async function authorOf(key: Key, current: Item | undefined, from: number, to: number): Promise<string | undefined> {
  while (to - from > 1) {
    const middle = Math.floor((from + to) / 2);
    if ((await itemAt(key, middle))?.version === current?.version) to = middle;
    else from = middle;
  }
  const { versions } = await api('get', '/api/v1/catalog/versions', { query: { limit: 1000 } });
  const stored = (version: number) => versions.find((it) => it.catalog_version === version);
  return from === 0 || stored(from) ? stored(to)?.who : undefined;
}

/** Compares the items that a plan changes with those that the user knows, or that the check has found. */
async function findConflict(plan: Schema<'CatalogOutcome'>, check: Check, seen: Seen): Promise<Conflict | undefined> {
  for (const change of plan.changes) {
    const overruled = seen.overruled.findLast((it) => isSame(it, change));
    const isKnown = overruled !== undefined || isSame(change, seen.base);
    if (!isKnown && (change.change === 'created' || plan.catalog_version === check.catalogVersion)) continue;
    const known = overruled ? overruled.current : seen.base;
    const before = isKnown ? known : await itemAt(change, check.catalogVersion);
    const current = await itemAt(change, plan.catalog_version);
    if (current?.version === before?.version) continue;
    const who = await authorOf(change, current, before?.catalog_version ?? 0, plan.catalog_version);
    return { kind: change.kind, id: change.id, before, current, who };
  }
  return undefined;
}

/** Saves a checked draft, unless one of its items has changed. Changes of other items are no conflict. */
export async function save(check: Check, seen: Seen, comment: string): Promise<Schema<'CatalogOutcome'> | Conflict> {
  for (let attempt = 1; ; attempt++) {
    const plan = await apply(check.draft, { dry_run: true });
    const conflict = await findConflict(plan, check, seen);
    if (conflict) return conflict;
    // The node lists only the first changes of a long text. The others are safe if the whole catalog is unchanged.
    const { created = 0, updated = 0 } = plan.counts;
    const if_version = created + updated > plan.changes.length ? check.catalogVersion : plan.catalog_version;
    try {
      return await withAcceptance((accept_effects) => apply(check.draft, { if_version, comment, accept_effects }));
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 412) || attempt === ATTEMPTS_MAX) throw error;
    }
  }
}
