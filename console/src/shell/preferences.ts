// Choices of the user that the browser remembers.
import { effect, signal, type Signal } from '@preact/signals';

function remembered<T extends string>(name: string, choices: readonly T[], initial: T): Signal<T> {
  const key = `distric.${name}`;
  try {
    const choice = signal(choices.find((it) => it === localStorage.getItem(key)) ?? initial);
    choice.subscribe((value) => (value === initial ? localStorage.removeItem(key) : localStorage.setItem(key, value)));
    return choice;
  } catch {
    return signal(initial); // The browser forbids storage.
  }
}

const systemTheme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';

export const theme = remembered('theme', ['light', 'dark'], systemTheme);
export const timeZone = remembered('time', ['local', 'utc'], 'local');

effect(() => {
  document.documentElement.dataset.theme = theme.value;
});
