// Moves one instance to another version, after a dry run has shown the effects.
import { useState } from 'preact/hooks';
import { CARRY_HINT, carryLines } from '../bulk/words.ts';
import { api } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { dataHidden } from '../shell/session.ts';
import { Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { Loaded, notify } from '../ui/feedback.tsx';
import { DryRunEffects } from './dry-run.tsx';
import type { Instance } from './model.ts';
import { confirming, withDoubts } from './unrecorded.tsx';

const NO_EFFECTS = 'The move starts no step, skips none, and changes no timer.';

export function MoveDialog(props: { instance: Instance; retry?: boolean; onChange: () => void; onClose: () => void }) {
  const { instance, retry, onChange, onClose } = props;
  const [typed, setTyped] = useState({ to: '', run: '', carry: '' });
  const [tried, setTried] = useState(typed);
  const query = { to: tried.to, run: tried.run.replaceAll(' ', ''), carry: carryLines(tried.carry), retry };
  const move = (dry_run: boolean) => (given: object) =>
    api('post', '/api/v1/instances/{id}/move', {
      path: { id: instance.workflow_instance_id },
      query: { ...query, dry_run, ...given },
    });
  const preview = useLoad(() => withDoubts(move(true)), [tried]);
  const previewed = typed === tried && preview.data !== undefined;
  async function submit(): Promise<boolean> {
    if (!previewed) {
      if (typed === tried) preview.reload();
      setTried(typed);
      return false;
    }
    const moved = await confirming(move(false));
    notify(`The instance has version ${moved.workflow_version} of its workflow.`);
    moved.warnings?.forEach(notify);
    onChange();
    return true;
  }
  const input = (name: keyof typeof typed) => ({
    name,
    onInput: (event: { currentTarget: { value: string } }) => setTyped({ ...typed, [name]: event.currentTarget.value }),
  });
  const verb = retry ? 'Move and retry' : 'Move';
  const title = retry ? verb : 'Move to another version';
  return (
    <FormDialog wide title={title} action={previewed ? verb : 'Preview'} onSubmit={submit} onClose={onClose}>
      <p>
        The instance has version {instance.workflow_version} of {instance.workflow_id}.
        {retry && ' After the move, it continues at the step that failed.'}
      </p>
      <div class="filters">
        <Field label="Version">
          <input type="number" min={1} placeholder="latest" {...input('to')} />
        </Field>
        <Field label="New steps to run (optional)" hint="Ids with commas. They run although their place has passed.">
          <input {...input('run')} />
        </Field>
      </div>
      {!dataHidden.value && (
        <Field label="Carried values (optional)" hint={CARRY_HINT}>
          <textarea rows={2} spellcheck={false} {...input('carry')} />
        </Field>
      )}
      {typed === tried && (
        <Loaded from={preview}>{({ effects }) => <DryRunEffects of={effects} none={NO_EFFECTS} />}</Loaded>
      )}
    </FormDialog>
  );
}
