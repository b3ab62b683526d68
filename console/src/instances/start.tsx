import { useState } from 'preact/hooks';
import { api } from '../shell/api.ts';
import { readJson } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { navigate } from '../shell/router.ts';
import { Choice, Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { describeType, idempotencyKey, PayloadFields, readPayload } from './fields.tsx';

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
  async function start(value: (name: string) => string): Promise<void> {
    const receipt = await api('post', '/api/v1/workflows/{id}/run', {
      path: { id: value('workflow') },
      query: { business_key: value('key') },
      headers: { 'Idempotency-Key': key },
      body: asForm ? readPayload(declared, value) : readJson(value('input').trim() || '{}', 'The input'),
    });
    const [started] = receipt.instances;
    const skipped = receipt.starts?.find((it) => it.status === 'skipped');
    if (skipped) {
      const input = skipped.input_differs ? ' Its input differs from yours.' : '';
      notify(`Nothing was started, because an earlier instance has this key.${input}`);
    }
    if (started) navigate(['instances', started]);
    else notify('The node has accepted the request, but started no instance.');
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
          <Choice label="Way to enter" options={{ form: 'Form', json: 'JSON' }} value={mode} onChange={setMode} />
        </div>
      )}
      {/* Both stay in the dialog, so that a switch loses nothing that was typed. */}
      <fieldset key={id} class="stack" hidden={!asForm} disabled={!asForm}>
        {hasFields && <PayloadFields declared={declared} defaults={graph.data?.input_defaults} />}
      </fieldset>
      <fieldset hidden={asForm || (loading && mode === 'form')} disabled={asForm}>
        <Field label="Input" hint={hasFields ? `JSON of the type ${describeType({ fields: declared })}.` : 'A JSON object.'}>
          <textarea name="input" rows={8} placeholder="{}" spellcheck={false} onInput={() => setMode('json')} />
        </Field>
      </fieldset>
      <Field label="Business key (optional)">
        <input name="key" />
      </Field>
    </FormDialog>
  );
}
