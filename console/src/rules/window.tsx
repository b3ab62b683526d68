import { useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { useAction } from '../shell/load.ts';
import { Button, Field } from '../ui/controls.tsx';
import { Problem } from '../ui/feedback.tsx';
import { Time } from '../ui/format.tsx';
import { Facts } from '../ui/page.tsx';

const TOKENS = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`|[^]/g;

/** Splits the expression of a key, such as `[card, lower(shop)]`, into the parts that need a value. */
function keyParts(key: string | undefined): string[] {
  if (key === undefined) return [];
  if (!key.startsWith('[') || !key.endsWith(']')) return [key];
  const parts = [''];
  let depth = 0;
  for (const token of key.slice(1, -1).match(TOKENS) ?? []) {
    depth += Number('([{'.includes(token)) - Number(')]}'.includes(token));
    if (depth < 0) return [key];
    parts.push(token === ',' && depth === 0 ? '' : `${parts.pop()}${token}`);
  }
  return parts.map((part) => part.trim());
}

export function keyFields(window: Schema<'Item'>): string[] {
  return keyParts((window.content as { key?: string } | undefined)?.key);
}

/** Shows the current values of one key of a stored window. Keys can be confidential, so the page's URL has none. */
export function WindowLookup({ window }: { window: Schema<'Item'> }) {
  const fields = keyFields(window);
  const [found, setFound] = useState<Schema<'WindowValues'>>();
  const lookup = useAction(async (form: HTMLFormElement) => {
    const key = new FormData(form).getAll('key') as string[];
    setFound(await api('get', '/api/v1/windows/{id}', { path: { id: window.id }, query: { key }, verbatim: true }));
  });
  return (
    <>
      <form
        class="row letter-filters"
        onSubmit={(event) => {
          event.preventDefault();
          lookup.run(event.currentTarget);
        }}
      >
        {fields.map((field) => (
          <Field key={field} label={field}>
            <input name="key" required spellcheck={false} autocomplete="off" />
          </Field>
        ))}
        <Button kind="primary" icon="search" submit disabled={lookup.busy}>
          Look up
        </Button>
      </form>
      <p class="muted">Shows the current values of the saved window. Nothing is counted.</p>
      <Problem error={lookup.error} />
      {found && !lookup.error && <Values of={found} />}
    </>
  );
}

function Values({ of }: { of: Schema<'WindowValues'> }) {
  const values = Object.entries(of.values).map(([name, value]) => [name, <code>{stringify(value)}</code>] as const);
  return (
    <div class="explanation" role="status">
      <p>
        <strong>{of.key.join(', ') || 'All messages'}</strong> at <Time at={of.at} />
      </p>
      <Facts of={Object.fromEntries(values)} />
      {of.complete === false && of.complete_since && (
        <p class="callout warn">
          The window has all messages only since <Time at={of.complete_since} />. Add older ones with distric window
          fill.
        </p>
      )}
    </div>
  );
}
