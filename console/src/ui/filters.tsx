// Inputs for filters that are parameters of the URL.
import { parameter, setParameters } from '../shell/router.ts';
import { Button, Field } from './controls.tsx';
import { formatTime, parseTime } from './format.tsx';

/** Returns those of some parameters that are set. */
export function parametersOf(names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.filter(parameter).map((name) => [name, parameter(name)]));
}

/** Sets the text of an input only when its parameter changes, so that a live update keeps what the user is typing. */
export function bound(name: string, show = (text: string) => text, read = (text: string) => text.trim()) {
  const text = show(parameter(name));
  return {
    ref: (input: HTMLInputElement | null) => {
      if (input && input.dataset.shown !== text) input.value = input.dataset.shown = text;
    },
    onChange: (event: { currentTarget: HTMLInputElement }) =>
      setParameters({ [name]: read(event.currentTarget.value) }),
    // The cross of a search box causes no change event.
    onInput({ currentTarget: { type, value } }: { currentTarget: HTMLInputElement }): void {
      if (type === 'search' && value === '') setParameters({ [name]: '' });
    },
  };
}

const showTime = (time: string) => time && formatTime(time).replace(' ', 'T');

/** Has a field for each parameter of `texts` and `times`, whose values are the labels. */
export function FilterFields({ texts, times }: Record<'texts' | 'times', Record<string, string>>) {
  return (
    <>
      {Object.entries(texts).map(([name, label]) => (
        <Field key={name} label={label}>
          <input {...bound(name)} />
        </Field>
      ))}
      {Object.entries(times).map(([name, label]) => (
        <Field key={name} label={label}>
          <input type="datetime-local" step={1} {...bound(name, showTime, parseTime)} />
        </Field>
      ))}
    </>
  );
}

export function ClearFilters({ names }: { names: readonly string[] }) {
  if (!names.some(parameter)) return null;
  return (
    <Button kind="quiet" icon="cross" onClick={() => setParameters(Object.fromEntries(names.map((it) => [it, ''])))}>
      Clear
    </Button>
  );
}
