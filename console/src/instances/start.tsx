import { useRef, useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { formatJson, readJson } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { navigate } from '../shell/router.ts';
import { Choice, Field } from '../ui/controls.tsx';
import { FormDialog, formValues } from '../ui/dialog.tsx';
import { notify, Problem } from '../ui/feedback.tsx';
import { describeType, idempotencyKey, PayloadFields, readPayload, type Declared } from './fields.tsx';

/** Suggests the first 1000 workflows to inputs with `list="workflows"`. */
export function WorkflowSuggestions() {
  const { data } = useLoad(() => api('get', '/api/v1/workflows', { query: { limit: 1000 } }), []);
  return (
    <datalist id="workflows">
      {data?.workflows.map((it) => (
        <option key={it.workflow_id} value={it.workflow_id} />
      ))}
    </datalist>
  );
}

function showStart({ instances: [started], starts, duplicate }: Schema<'Receipt'>): void {
  const skipped = starts?.find((it) => it.status === 'skipped');
  if (duplicate) notify('Your first attempt has reached the node, with the input that it had then. Nothing was started again.');
  if (skipped) notify(`Nothing was started, because an earlier instance has this key.${skipped.input_differs ? ' Its input differs from yours.' : ''}`);
  if (started) navigate(['instances', started]);
  else notify('The node has accepted the request, but started no instance.');
}

/** Copies the fields of a form into a text area as JSON, unless the user has typed there. */
function useCopyOfForm(declared: Declared) {
  const ref = useRef<HTMLTextAreaElement>(null);
  const copied = useRef('');
  const [error, setError] = useState<unknown>();
  function copy(): void {
    const area = ref.current;
    if (!area?.form || area.value !== copied.current) return;
    try {
      area.value = copied.current = formatJson(readPayload(declared, formValues(area.form)));
      setError(undefined);
    } catch (invalid) {
      setError(invalid);
    }
  }
  return { ref, copy, error };
}

export function StartDialog({ workflow, onClose }: { workflow: string; onClose: () => void }) {
  const [id, setId] = useState(workflow);
  const [key] = useState(idempotencyKey);
  const [mode, setMode] = useState<'form' | 'json'>('form');
  const graph = useLoad(
    async () => (id ? api('get', '/api/v1/workflows/{id}/graph', { path: { id }, verbatim: true }) : undefined),
    [id],
  );
  const declared = graph.data?.inputs ?? {};
  const hasFields = Object.keys(declared).length > 0;
  const asForm = hasFields && mode === 'form';
  const loading = id !== '' && !graph.data && !graph.error;
  const json = useCopyOfForm(declared);
  function choose(chosen: typeof mode): void {
    if (asForm) json.copy();
    setMode(chosen);
  }
  async function start(value: (name: string) => string): Promise<void> {
    const receipt = await api('post', '/api/v1/workflows/{id}/run', {
      path: { id: value('workflow') },
      query: { business_key: value('key') },
      headers: { 'Idempotency-Key': key },
      body: asForm ? readPayload(declared, value) : readJson(value('input').trim() || '{}', 'The input'),
    });
    showStart(receipt);
  }
  return (
    <FormDialog title="Start a workflow" action="Start" onSubmit={start} onClose={onClose}>
      <Field label="Workflow">
        <input
          name="workflow"
          list="workflows"
          required
          defaultValue={workflow}
          onChange={(event) => setId(event.currentTarget.value)}
        />
      </Field>
      {hasFields && (
        <div>
          <Choice label="Way to enter" options={{ form: 'Form', json: 'JSON' }} value={mode} onChange={choose} />
        </div>
      )}
      {!asForm && <Problem error={json.error} />}
      {/* Both stay in the dialog, so that a switch loses nothing that was typed. */}
      <fieldset key={id} class="stack" hidden={!asForm} disabled={!asForm}>
        {hasFields && <PayloadFields declared={declared} defaults={graph.data?.input_defaults} />}
      </fieldset>
      <fieldset hidden={asForm || (loading && mode === 'form')} disabled={asForm}>
        <Field label="Input" hint={hasFields ? `JSON of the type ${describeType({ fields: declared })}.` : 'A JSON object.'}>
          <textarea ref={json.ref} name="input" rows={8} placeholder="{}" spellcheck={false} onInput={() => setMode('json')} />
        </Field>
      </fieldset>
      <Field label="Business key (optional)">
        <input name="key" />
      </Field>
    </FormDialog>
  );
}
