import { useEffect } from 'preact/hooks';
import { addressIn, namespace } from './namespace.ts';
import { route } from './router.ts';
import { loadNamespaces, namespaces, showsNamespaces } from './session.ts';

/** Shows the namespace of this tab, and lets users who have several choose one. */
export function NamespaceSelector() {
  useEffect(() => {
    // After a failure, the last list stays.
    const refresh = () => void loadNamespaces().catch(() => undefined);
    addEventListener('focus', refresh);
    return () => removeEventListener('focus', refresh);
  }, []);
  if (!showsNamespaces.value) return null;
  // The namespace of this tab may have been deleted.
  const names = [...new Set([...namespaces.value.map((it) => it.name), namespace])];
  if (names.length === 1) {
    return (
      <div class="namespace">
        <span>Namespace</span>
        <strong class="clip" title={namespace}>
          {namespace}
        </strong>
      </div>
    );
  }
  return (
    <div class="namespace">
      <label for="namespace">Namespace</label>
      <select id="namespace" value={namespace} onChange={(event) => choose(event.currentTarget)}>
        {names.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </div>
  );
}

/** Keeps the page, but not its ids and filters, which belong to the namespace. */
function choose(select: HTMLSelectElement): void {
  const chosen = select.value;
  // The user can decide to stay, because of unsaved changes.
  select.value = namespace;
  location.hash = addressIn(chosen, `/${encodeURIComponent(route.peek().path[0] ?? '')}`);
}
