// The address of a page is in the fragment of the URL, so that it works under any path prefix.
import { signal } from '@preact/signals';
import { confirm } from '../ui/dialog.tsx';
import { address } from './address.ts';
import { addressIn, namespace, namespaceOf, placeOf } from './namespace.ts';
import { queryText, type Query } from './query.ts';
import { discardUnsavedChanges, hasUnsavedChanges } from './unsaved.ts';

export interface Route {
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

export const route = signal(parse(location.hash));

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

function parse(hash: string): Route {
  const [path = '', ...query] = placeOf(hash).split('?');
  return { path: path.split('/').filter(Boolean).map(decode), query: new URLSearchParams(query.join('?')) };
}

/** Returns the link to a page. The segments of the path can contain any character. */
export function href(path: readonly string[], query: Query = {}): string {
  return addressIn(namespace, `/${path.map(encodeURIComponent).join('/')}${queryText(query)}`);
}

export function navigate(path: readonly string[], query: Query = {}): void {
  location.hash = href(path, query);
}

/** Goes to another path of the page at once, with the same parameters. Does not ask about unsaved changes. */
export function setPath(path: readonly string[], entry: 'new' | 'same'): void {
  const hash = href(path, Object.fromEntries(route.peek().query));
  if (entry === 'new' && hash !== location.hash) history.pushState(null, '', hash);
  show(hash);
}

/** Replaces the address by another one for the same content, without parameters. */
export function redirect(path: readonly string[]): void {
  show(href(path));
}

/** Returns a parameter of the current page, or an empty text. */
export function parameter(name: string): string {
  return route.value.query.get(name) ?? '';
}

/** Changes parameters of the current page, without a new entry in the browser's history. */
export function setParameters(changes: Query): void {
  const { path, query } = route.peek();
  const current = Object.fromEntries([...query.keys()].map((name) => [name, query.getAll(name)]));
  show(href(path, { ...current, ...changes }));
}

/** Asks the user if the page has unsaved changes, and returns whether they may be dropped. */
export async function mayDiscard(title: string): Promise<boolean> {
  const question = { title, text: 'Your changes are not saved.', action: 'Discard changes', danger: true };
  return !hasUnsavedChanges() || confirm(question);
}

function show(hash: string): void {
  history.replaceState(null, '', hash || '#/');
  address.value = hash;
  route.value = parse(hash);
}

function loadAgainAt(hash: string): void {
  history.replaceState(null, '', hash || '#/');
  discardUnsavedChanges();
  // The browser shows this document until the next one arrives.
  document.body.hidden = true;
  location.reload();
}

async function followHash(): Promise<void> {
  const wanted = location.hash;
  const elsewhere = namespaceOf(wanted) !== namespace;
  const leaves = elsewhere || href(parse(wanted).path) !== href(route.peek().path);
  // Each other address closes a dialog, also on the same page.
  if (hasUnsavedChanges() && (leaves || document.querySelector('dialog[open]'))) {
    history.pushState(null, '', address.peek());
    if (!(await mayDiscard('Leave this page?'))) return;
  }
  if (elsewhere) loadAgainAt(wanted);
  else show(wanted);
}

addEventListener('hashchange', () => void followHash());
