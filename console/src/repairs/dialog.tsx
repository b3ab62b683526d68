// The dialog of all repairs. It shows the node's dry run, and then offers the action with the same options.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ApiError } from '../shell/api.ts';
import { FormDialog, formValues } from '../ui/dialog.tsx';
import { Problem } from '../ui/feedback.tsx';
import { Effects, needsAcceptance, type Effect } from './effects.tsx';

export type Values = (name: string) => string;

/** The value of the parameter `accept_effects`. */
export type Acceptance = true | undefined;

export interface DryRun {
  effects: readonly Effect[];
  /** Only for many instances: how many the action would change. */
  count?: number;
  /** The counts, refusals and warnings. */
  report?: ComponentChildren;
  /** Runs the action that was tried. The dialog closes afterwards, unless the result is `false`. */
  apply: (acceptance: Acceptance, settings: Values) => Promise<unknown>;
}

/** `signal` tells that nobody waits for the answer. */
export type Trial = (options: Values, acceptance: Acceptance, signal: AbortSignal) => Promise<DryRun>;

interface RepairProps {
  title: string;
  /** Text of the button that runs the action. If it changes, a new dry run starts. */
  action: string;
  danger?: boolean;
  dryRun: Trial;
  /** The fields that the dry run depends on. */
  children?: ComponentChildren;
  /** The other fields. */
  settings?: ComponentChildren;
  onClose: () => void;
}

const NOT_ACCEPTED = 'DC-3009';

type State = { running?: boolean; found?: DryRun; error?: unknown };

/** Holds the dry run for the current values of the form around `fields`. */
function useDryRun(trial: Trial) {
  const fields = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<State>({});
  const current = useRef<AbortController | undefined>(undefined);
  function forget(): void {
    current.current?.abort();
    setState({});
  }
  function begin(accepted: boolean): void {
    forget();
    const form = fields.current?.closest('form');
    if (!form?.checkValidity()) return;
    const { signal } = (current.current = new AbortController());
    setState({ running: true });
    trial(formValues(form), accepted || undefined, signal).then(
      (found) => signal.aborted || setState({ found }),
      (error: unknown) => signal.aborted || setState({ error }),
    );
  }
  useEffect(() => () => current.current?.abort(), []);
  return { ...state, fields, begin, forget };
}

export function RepairDialog({ title, action, danger, dryRun, children, settings, onClose }: RepairProps) {
  const { fields, running, found, error, begin, forget } = useDryRun(dryRun);
  const [accepted, setAccepted] = useState(false);
  const risky = found?.effects.some(needsAcceptance) ?? false;
  const many = found?.count !== undefined;
  const ready = found !== undefined && found.count !== 0;
  function repeat(): void {
    setAccepted(false);
    begin(false);
  }
  useEffect(repeat, [action]);
  function edited({ target }: Event): void {
    setAccepted(false);
    if (target instanceof HTMLInputElement && target.type === 'checkbox') begin(false);
    else forget();
  }
  function accept(ticked: boolean): void {
    setAccepted(ticked);
    // Without the acceptance, the dry run of many has counted these instances as refused.
    if (many || running) begin(ticked);
  }
  async function submit(values: Values): Promise<unknown> {
    if (!ready) {
      repeat();
      return false;
    }
    return found.apply(accepted || undefined, values).catch((refusal: unknown) => {
      // The instance has changed since the dry run.
      if (refusal instanceof ApiError && refusal.problem?.code === NOT_ACCEPTED) repeat();
      throw refusal;
    });
  }
  const form = { title, action: ready ? action : 'Dry run', danger: ready && (danger === true || accepted) };
  return (
    <FormDialog wide {...form} disabled={running === true || (risky && !many && !accepted)} onSubmit={submit} onClose={onClose}>
      <div class="stack repair-options" ref={fields} onInput={edited}>
        {children}
      </div>
      {settings}
      {running && <p role="status">The dry run is in progress…</p>}
      {found && <Findings of={found} />}
      <Problem error={error} />
      {(risky || accepted) && <Accept accepted={accepted} many={many} onChange={accept} />}
    </FormDialog>
  );
}

function Findings({ of }: { of: DryRun }) {
  return (
    <section class="stack bulk" aria-label="Dry run">
      <p class="muted">
        {of.effects.length > 0 || of.report ? 'The dry run has found this.' : 'The dry run lists no effects.'} Nothing has
        changed yet.
      </p>
      {of.report}
      <Effects of={of.effects} />
    </section>
  );
}

function Accept({ accepted, many, onChange }: { accepted: boolean; many: boolean; onChange: (ticked: boolean) => void }) {
  return (
    <label class="row callout warn">
      <input type="checkbox" checked={accepted} onChange={(event) => onChange(event.currentTarget.checked)} />I accept the
      marked effects{many && !accepted && '. Otherwise their instances stay as they are'}
    </label>
  );
}
