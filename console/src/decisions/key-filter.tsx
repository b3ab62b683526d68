// Selects the messages of one key of a window. Keys can be confidential, so the page's URL has only the window.
import { useState } from 'preact/hooks';
import { keyFields } from '../rules/window.tsx';
import { api } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { parameter, setParameters } from '../shell/router.ts';
import { signalOfUser } from '../shell/session.ts';
import { trimmed } from '../tables/fields.tsx';
import { Button, Field } from '../ui/controls.tsx';
import { Problem } from '../ui/feedback.tsx';

/** The values by the names of their fields. They stay while the user looks at a message. */
const typed = signalOfUser<ReadonlyMap<string, string>>(new Map());

/** Returns the inputs, a hint for an empty result, and the parameters of the search. These are undefined while the key is incomplete. */
export function useKeyFilter() {
  const id = parameter('window');
  const names = useLoad(() => api('get', '/api/v1/windows'), []).data?.windows.map((it) => it.window) ?? [];
  const path = { kind: 'window', id } as const;
  const fields = useLoad(
    async () => (id ? keyFields(await api('get', '/api/v1/catalog/items/{kind}/{id}', { path })) : []),
    [id],
  );
  const key = fields.data?.map((field) => typed.value.get(field) ?? '');
  const [trims, setTrims] = useState(0);
  function trim(): void {
    typed.value = new Map([...typed.value].map(([field, text]) => [field, trimmed(text)]));
    setTrims(trims + 1);
  }
  const hint = key?.some((it) => it !== trimmed(it)) && (
    <>
      <p>The key begins or ends with a space or an invisible character.</p>
      <Button onClick={trim}>Remove the spaces</Button>
    </>
  );
  const inputs = (
    <>
      {names.length > 0 && (
        <Field label="Key of window">
          <select value={id} onChange={(event) => setParameters({ window: event.currentTarget.value })}>
            <option value="">any</option>
            {names.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </Field>
      )}
      {fields.data?.map((field) => (
        <Field key={field} label={field}>
          <input
            key={trims}
            defaultValue={typed.value.get(field)}
            spellcheck={false}
            autocomplete="off"
            onChange={(event) => (typed.value = new Map(typed.value).set(field, event.currentTarget.value))}
          />
        </Field>
      ))}
      <Problem error={fields.error} />
    </>
  );
  const complete = key?.every(Boolean) ? { window: id, key } : undefined;
  return { inputs, hint, query: id ? complete : {} };
}
