import { cloneElement, type ComponentChildren, type VNode } from 'preact';
import { useId } from 'preact/hooks';
import { Icon, type IconName } from './icon.tsx';

interface ButtonProps {
  kind?: 'primary' | 'danger' | 'quiet';
  icon?: IconName;
  /** The name for screen readers and the tooltip, if the text is missing or ambiguous. */
  label?: string;
  disabled?: boolean;
  submit?: boolean;
  onClick?: () => void;
  children?: ComponentChildren;
}

export function Button({ kind, icon, label, disabled, submit, onClick, children }: ButtonProps) {
  return (
    <button
      type={submit ? 'submit' : 'button'}
      class={`button ${kind ?? ''} ${children ? '' : 'icon-only'}`}
      aria-label={label}
      title={label}
      disabled={disabled}
      // The second click of a double click could submit the form that has replaced the first one.
      onClick={(event) => (submit && event.detail > 1 ? event.preventDefault() : onClick?.())}
    >
      {icon && <Icon name={icon} />}
      {children}
    </button>
  );
}

interface ChoiceProps<T extends string> {
  label: string;
  /** The text for each value. */
  options: Partial<Record<T, ComponentChildren>>;
  value: T;
  onChange: (value: T) => void;
}

/** A few values side by side, of which one is chosen. */
export function Choice<T extends string>({ label, options, value, onChange }: ChoiceProps<T>) {
  return (
    <div class="choice" role="group" aria-label={label}>
      {(Object.keys(options) as T[]).map((option) => (
        <button key={option} type="button" aria-pressed={option === value} onClick={() => onChange(option)}>
          {options[option]}
        </button>
      ))}
    </div>
  );
}

/** Tabs, with the content of the chosen one as children. The arrow keys move between them. */
export function Tabs<T extends string>(props: ChoiceProps<T> & { children: ComponentChildren }) {
  const { label, options, value, onChange, children } = props;
  const id = useId();
  const tabs = Object.keys(options) as T[];
  function move(event: KeyboardEvent): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const next = step === undefined ? undefined : tabs.at((tabs.indexOf(value) + step) % tabs.length);
    if (next === undefined) return;
    onChange(next);
    document.getElementById(id + next)?.focus();
  }
  return (
    <>
      <div class="tabs" role="tablist" aria-label={label} onKeyDown={move}>
        {tabs.map((tab) => (
          <button
            key={tab}
            id={id + tab}
            type="button"
            role="tab"
            aria-selected={tab === value}
            tabIndex={tab === value ? 0 : -1}
            onClick={() => onChange(tab)}
          >
            {options[tab]}
          </button>
        ))}
      </div>
      <div class="tab-panel stack" role="tabpanel" aria-labelledby={id + value}>
        {children}
      </div>
    </>
  );
}

/** A label and a hint for the input, select or textarea that is its only child. */
export function Field({ label, hint, children }: { label: string; hint?: ComponentChildren; children: VNode }) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {cloneElement(children, { id, 'aria-describedby': hint ? `${id}hint` : undefined })}
      {hint && (
        <span id={`${id}hint`} class="muted small">
          {hint}
        </span>
      )}
    </div>
  );
}
