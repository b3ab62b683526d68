import { useState } from 'preact/hooks';
import { api } from '../shell/api.ts';
import { readJson } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { navigate } from '../shell/router.ts';
import { Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { idempotencyKey } from './fields.tsx';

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

function describe(inputs: Record<string, unknown> | undefined): string {
  const described = Object.entries(inputs ?? {}).map(([name, type]) =>
    typeof type === 'string' ? `${name} (${type})` : name,
  );
  return described.length > 0 ? `A JSON object with ${described.join(', ')}.` : 'A JSON object.';
}

export function StartDialog({ workflow, onClose }: { workflow: string; onClose: () => void }) {
  const [id, setId] = useState(workflow);
  const [key] = useState(idempotencyKey);
  const definition = useLoad(
    async () => (id ? api('get', '/api/v1/workflows/{id}', { path: { id } }) : undefined),
    [id],
  );
  async function start(value: (name: string) => string): Promise<void> {
    const receipt = await api('post', '/api/v1/workflows/{id}/run', {
      path: { id: value('workflow') },
      query: { business_key: value('key') },
      headers: { 'Idempotency-Key': key },
      body: readJson(value('input').trim() || '{}', 'The input'),
    });
    const [started] = receipt.instances;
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
      <Field label="Input" hint={describe((definition.data as { input?: Record<string, unknown> } | undefined)?.input)}>
        <textarea name="input" rows={8} placeholder="{}" spellcheck={false} />
      </Field>
      <Field label="Business key (optional)">
        <input name="key" />
      </Field>
    </FormDialog>
  );
}
