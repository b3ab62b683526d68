import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../ui/controls.tsx';
import { Dialog, FormDialog } from '../ui/dialog.tsx';
import { Code } from '../ui/json.tsx';
import type { Column } from '../ui/table.tsx';

export const words = (text: string) => text.split(/[\s,]+/).filter(Boolean);

interface FormButtonProps {
  text: string;
  title: string;
  action: string;
  /** The button is in a row of a table, and removes something. */
  removes?: boolean;
  /** Returns a secret if the user has to copy one. */
  onSubmit: (value: (name: string) => string) => Promise<string | void>;
  children: ComponentChildren;
}

/** A button that opens a form. */
export function FormButton({ text, title, action, removes, onSubmit, children }: FormButtonProps) {
  const [open, setOpen] = useState(false);
  const [secret, setSecret] = useState('');
  const submit = async (value: (name: string) => string) => setSecret((await onSubmit(value)) ?? '');
  return (
    <>
      <Button
        kind={removes ? 'quiet' : 'primary'}
        icon={removes ? undefined : 'plus'}
        label={removes ? title : undefined}
        onClick={() => setOpen(true)}
      >
        {text}
      </Button>
      {open && (
        <FormDialog title={title} action={action} danger={removes} onSubmit={submit} onClose={() => setOpen(false)}>
          {children}
        </FormDialog>
      )}
      {secret && !open && (
        <Dialog title="Copy the secret" onClose={() => setSecret('')}>
          <p>The node shows it only this once.</p>
          <Code label="Secret" text={secret} />
          <div class="row dialog-buttons">
            <Button onClick={() => setSecret('')}>Close</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

/** Returns a column with a button that removes a row after a question. */
export function removal<T>(
  verb: string,
  name: (row: T) => string,
  effect: string,
  remove: (row: T) => Promise<void>,
): Column<T> {
  const cell = (row: T) => (
    <FormButton removes text={verb} title={`${verb} ${name(row)}`} action={verb} onSubmit={() => remove(row)}>
      <p>{effect}</p>
    </FormButton>
  );
  return { title: 'Actions', head: null, width: 100, right: true, cell };
}
