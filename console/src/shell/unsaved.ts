// Counts the forms that have unsaved changes, so that each way out of a page can ask first.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

let unsavedForms = 0;

export function hasUnsavedChanges(): boolean {
  return unsavedForms > 0;
}

/** Lets the browser leave the console without a question of its own. */
export function discardUnsavedChanges(): void {
  unsavedForms = 0;
}

/** Asks before the user leaves the path of the page or logs out, while `unsaved` is true. */
export function useUnsavedChanges(unsaved: boolean): void {
  useLayoutEffect(() => {
    if (!unsaved) return;
    unsavedForms++;
    return () => void unsavedForms--;
  }, [unsaved]);
}

/** Tells whether the inputs of a form differ from their first values. Give the form `ref` and `onInput`. */
export function useTypedForm() {
  const ref = useRef<HTMLFormElement>(null);
  const first = useRef('');
  const [typed, setTyped] = useState(false);
  const values = () => JSON.stringify([...new FormData(ref.current ?? undefined)]);
  useLayoutEffect(() => void (first.current = values()), []);
  return { typed, ref, onInput: () => setTyped(values() !== first.current) };
}

addEventListener('beforeunload', (event) => {
  if (hasUnsavedChanges()) event.preventDefault();
});
