import { useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { Json } from '../ui/json.tsx';
import { idempotencyKey, PayloadFields, readPayload } from './fields.tsx';
import type { Instance } from './model.ts';

/** Sends a signal, which the notice calls `what`. With the same key, a repeated request has no further effect. */
export async function sendSignal(
  instance: Instance,
  body: { name: string; payload: unknown; step: string | undefined },
  key: string,
  what = `The signal ${body.name}`,
): Promise<void> {
  const path = { id: instance.workflow_instance_id };
  const headers = { 'Idempotency-Key': key };
  const { warnings } = await api('post', '/api/v1/instances/{id}/signals', { path, headers, body });
  const receiver = `${instance.workflow_id} · ${instance.business_key || path.id}`;
  notify([`${what} was sent to ${receiver}.`, ...(warnings ?? [])].join(' '));
}

/** Says who may answer a wait; undefined if everybody may. */
function senders({ roles, allow_signal = [], separate_from = [] }: Schema<'AwaitedSignal'>): string | undefined {
  const sentences = [...(roles.length > 0 ? [roles] : []), ...allow_signal].map((needed) =>
    needed.length > 0 ? `Needs one of the roles ${needed.join(', ')}.` : 'The workflow takes no signals.',
  );
  if (separate_from.length > 0) sentences.push(`Needs somebody other than ${separate_from.join(', ')}.`);
  return sentences.join(' ') || undefined;
}

export function SignalDialog(props: { instance: Instance; onChange: () => void; onClose: () => void }) {
  const { instance, onChange, onClose } = props;
  const [awaited] = useState(instance.awaited_signals ?? []);
  const [name, setName] = useState(awaited[0]?.name ?? '');
  const [key] = useState(idempotencyKey);
  const [step, setStep] = useState('');
  const waits = awaited.filter((it) => it.name === name);
  // Until an upgrade is finished, waits have no ids, and the oldest one takes the signal.
  const several = waits.filter((it) => it.wait_id).length > 1;
  const wait = several ? waits.find((it) => it.wait_id === step) : waits[0];
  const declared = wait?.payload ?? {};
  async function send(value: (name: string) => string): Promise<void> {
    await sendSignal(instance, { name, payload: readPayload(declared, value), step: wait?.wait_id }, key).finally(onChange);
  }
  return (
    <FormDialog title="Send a signal" action="Send" onSubmit={send} onClose={onClose}>
      <Field label="Name" hint={wait && senders(wait)}>
        <input list="awaited" required value={name} onInput={(event) => setName(event.currentTarget.value)} />
      </Field>
      <datalist id="awaited">
        {[...new Set(awaited.map((it) => it.name))].map((it) => (
          <option key={it} value={it} />
        ))}
      </datalist>
      {several && (
        <Field label="Step">
          <select required value={wait?.wait_id ?? ''} onChange={(event) => setStep(event.currentTarget.value)}>
            <option value="">Choose the step that gets the signal</option>
            {waits.map((it) => (
              <option key={it.wait_id} value={it.wait_id}>
                {it.task_definition_id}
              </option>
            ))}
          </select>
        </Field>
      )}
      {wait?.show && <Json label="To decide" value={wait.show} />}
      <PayloadFields declared={declared} />
    </FormDialog>
  );
}
