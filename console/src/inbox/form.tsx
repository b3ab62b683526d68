// The form that answers one approval.
import { useRef, useState } from 'preact/hooks';
import { checkedFields, idempotencyKey, PayloadFields, readPayload } from '../instances/fields.tsx';
import { sendSignal } from '../instances/signal.tsx';
import { WaitingSignals } from '../instances/waiting-signals.tsx';
import { ApiError } from '../shell/api.ts';
import { useAction } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { useTypedForm, useUnsavedChanges } from '../shell/unsaved.ts';
import { Button } from '../ui/controls.tsx';
import { formValues } from '../ui/dialog.tsx';
import { Problem } from '../ui/feedback.tsx';
import { Time } from '../ui/format.tsx';
import { CopyButton, Json } from '../ui/json.tsx';
import { Facts } from '../ui/page.tsx';
import { answersOf, APPROVE, REJECT, type Answer } from './answers.ts';
import type { Approval } from './approvals.ts';
import { InputSummary } from './input.tsx';

const FIELDS_MAX = 12;
const LOOKS = new Map<string, 'primary' | 'danger'>([
  [APPROVE, 'primary'],
  [REJECT, 'danger'],
]);

interface AnswerProps {
  approval: Approval;
  /** Whether the step has stopped waiting. */
  gone: boolean;
  onDone: () => void;
  /** Called after each request, because a refusal can mean that the list is out of date. */
  onSent: () => void;
}

export function AnswerForm({ approval, gone, onDone, onSent }: AnswerProps) {
  const { instance, wait } = approval;
  const { answers, fields } = answersOf(approval);
  const several = answers.length > 1;
  const [key] = useState(idempotencyKey);
  const pressed = useRef<Answer | undefined>(undefined);
  const { typed, ref, onInput } = useTypedForm();
  useUnsavedChanges(typed && !gone);
  const send = useAction(async (form: HTMLFormElement, { text, signal, sets, needs }: Answer) => {
    const checked = checkedFields(form, fields ?? {}, needs);
    if (!checked) return;
    const entered = readPayload(checked, formValues(form));
    const payload = sets ? { ...sets, ...(entered as object) } : entered;
    const what = several ? `Your answer "${text}"` : 'Your answer';
    await sendSignal(instance, { name: signal, payload, step: wait.wait_id }, key, what).finally(onSent);
    onDone();
  });
  const buttons = answers.map((it) => (
    <Button
      key={it.text}
      submit
      kind={several ? LOOKS.get(it.text) : 'primary'}
      disabled={send.busy}
      onClick={() => (pressed.current = it)}
    >
      {it.text}
    </Button>
  ));
  return (
    <aside class="card" aria-label="Answer">
      <Heading approval={approval} />
      <form
        class="card-body stack approval"
        noValidate
        ref={ref}
        onInput={onInput}
        onSubmit={(event) => {
          event.preventDefault();
          if (pressed.current && !gone) send.run(event.currentTarget, pressed.current);
        }}
      >
        {/* Enter in a field presses the first button. This one keeps it from choosing an answer. */}
        {several && <button type="submit" disabled hidden />}
        <WaitingSignals of={instance} />
        <Question approval={approval} />
        <Details approval={approval} />
        {!gone && fields && <PayloadFields declared={fields} />}
        {gone ? <Gone error={send.error} /> : <Problem error={send.error} />}
        <div class="row dialog-buttons">{gone ? <Button onClick={onDone}>Next</Button> : buttons}</div>
      </form>
    </aside>
  );
}

function Heading({ approval: { key, instance } }: { approval: Approval }) {
  return (
    <div class="card-head">
      <h2 class="grow">{[instance.workflow_id, instance.business_key].filter(Boolean).join(' · ')}</h2>
      <a href={href(['instances', instance.workflow_instance_id])}>Open the instance</a>
      <CopyButton what="the link" text={new URL(href(['inbox', ...key.split('/')]), location.href).href} />
    </div>
  );
}

function Gone({ error }: { error: unknown }) {
  const late = error instanceof ApiError && error.status === 409;
  return (
    <>
      <p class="callout warn" role="alert">
        {late && 'Your answer was not used. '}This step has stopped waiting. Somebody else may have answered.
      </p>
      {!late && <Problem error={error} />}
    </>
  );
}

/** The values of `show` are never shortened, because the answer approves all of them. */
function Question({ approval: { input, state, element, wait } }: { approval: Approval }) {
  if (wait.show) {
    return (
      <div role="group" aria-label="To decide">
        <InputSummary input={wait.show} />
      </div>
    );
  }
  return (
    <>
      <InputSummary input={input} fieldsMax={FIELDS_MAX} />
      <Values title="Element" of={element} />
      <Values title="State" of={state} />
    </>
  );
}

function Values({ title, of }: { title: string; of: unknown }) {
  if (of == null) return null;
  return (
    <div role="group" aria-label={title}>
      <div class="strong">{title}</div>
      <InputSummary input={of} fieldsMax={FIELDS_MAX} />
    </div>
  );
}

function Details({ approval: { input, state, element, wait } }: { approval: Approval }) {
  return (
    <details>
      <summary class="muted">Details</summary>
      <div class="stack">
        <Facts
          of={{
            Step: wait.task_definition_id,
            Roles: wait.roles.join(', ') || 'any',
            Since: <Time at={wait.since} />,
            Until: wait.until && <Time at={wait.until} />,
          }}
        />
        <Json label="Input" value={input} />
        {element != null && <Json label="Element" value={element} />}
        {state != null && <Json label="State" value={state} />}
      </div>
    </details>
  );
}
