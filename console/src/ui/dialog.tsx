import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { address } from '../shell/address.ts';
import { useAction } from '../shell/load.ts';
import { useTypedForm, useUnsavedChanges } from '../shell/unsaved.ts';
import { Button } from './controls.tsx';
import { Problem } from './feedback.tsx';

interface DialogProps {
  title: string;
  wide?: boolean;
  /** Without it, the user cannot close the dialog. */
  onClose?: () => void;
  /** Closes the dialog without a question when the address changes. Default: `onClose`. */
  onLeave?: () => void;
  children?: ComponentChildren;
}

/** A modal dialog, which is open while it is rendered. It never outlives the page and the filters that opened it. */
export function Dialog({ title, wide, onClose, onLeave = onClose, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  const [openedAt] = useState(address.peek());
  const left = address.value !== openedAt;
  useLayoutEffect(() => void (left && onLeave?.()), [left]);
  function cancel(event: Event): void {
    event.preventDefault();
    onClose?.();
  }
  // Browsers close a dialog at the second Escape, even if the page objects.
  function reopen(): void {
    if (element.current?.isConnected) element.current.showModal();
  }
  return (
    <dialog ref={element} class={wide ? 'wide' : ''} aria-labelledby={id} onCancel={cancel} onClose={reopen}>
      <div class="dialog-body stack">
        <h2 id={id}>{title}</h2>
        {children}
      </div>
    </dialog>
  );
}

interface FormDialogProps extends DialogProps {
  /** Text of the button that submits the form. */
  action: string;
  danger?: boolean;
  /** Whether the form cannot be submitted yet. */
  disabled?: boolean;
  onClose: () => void;
  /** Gets the inputs by their `name`. The dialog closes afterwards, unless the result is an error or `false`. */
  onSubmit: (value: (name: string) => string) => Promise<unknown>;
}

export function FormDialog({ action, danger, disabled, onSubmit, onClose, children, ...dialog }: FormDialogProps) {
  const { typed, ref, onInput } = useTypedForm();
  // The question is a part of this dialog, because one Escape can close two stacked dialogs.
  const [asking, setAsking] = useState(false);
  const submit = useAction(async (form: HTMLFormElement) => {
    setAsking(false);
    if ((await onSubmit(formValues(form))) !== false) onClose();
  });
  // `onSubmit` may go to another page.
  useUnsavedChanges(typed && !submit.busy);
  const close = () => (typed ? setAsking(true) : onClose());
  return (
    <Dialog {...dialog} onClose={close} onLeave={onClose}>
      <form
        class="stack"
        ref={ref}
        onInput={() => {
          setAsking(false);
          onInput();
        }}
        onSubmit={(event) => {
          event.preventDefault();
          submit.run(event.currentTarget);
        }}
      >
        {children}
        <Problem error={submit.error} />
        {asking && (
          <div class="callout warn row spread" role="alert">
            <p>Your input is not saved.</p>
            <Button kind="danger" onClick={onClose}>
              Discard changes
            </Button>
          </div>
        )}
        <div class="row dialog-buttons">
          <Button onClick={close}>Close</Button>
          <Button submit kind={danger ? 'danger' : 'primary'} disabled={submit.busy || disabled}>
            {action}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

/** Returns a function that reads an input of a form by its name. A checkbox that is not checked has an empty text. */
export function formValues(form: HTMLFormElement): (name: string) => string {
  const data = new FormData(form);
  return (name) => {
    const value = data.get(name);
    return typeof value === 'string' ? value : '';
  };
}

interface Question {
  title: string;
  text: string;
  action: string;
  danger?: boolean;
}

const asked = signal<(Question & { answer: (yes: boolean) => void }) | undefined>(undefined);

/** Asks the user, and returns whether the answer is the action. */
export function confirm(question: Question): Promise<boolean> {
  asked.peek()?.answer(false);
  return new Promise((resolve) => {
    const answer = (yes: boolean) => {
      asked.value = undefined;
      resolve(yes);
    };
    asked.value = { ...question, answer };
  });
}

/** Shows the question of `confirm`. */
export function Questions() {
  const question = asked.value;
  if (!question) return null;
  return (
    <Dialog title={question.title} onClose={() => question.answer(false)}>
      <p>{question.text}</p>
      <div class="row dialog-buttons">
        <Button onClick={() => question.answer(false)}>Cancel</Button>
        <Button kind={question.danger ? 'danger' : 'primary'} onClick={() => question.answer(true)}>
          {question.action}
        </Button>
      </div>
    </Dialog>
  );
}
