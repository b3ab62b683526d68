// Lets the user tick the rows of a list.
import { useState } from 'preact/hooks';
import type { Column } from './table.tsx';

/** Returns the ids that the user has selected among some, and a column with checkboxes for a table. */
export function useSelection<T,>(rows: readonly T[], idOf: (row: T) => string) {
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const all = rows.map(idOf);
  const ids = all.filter((id) => chosen.has(id));
  const box = (label: string, checked: boolean, toggled: () => string[]) => (
    <input type="checkbox" aria-label={label} checked={checked} onChange={() => setChosen(new Set(toggled()))} />
  );
  const allChosen = ids.length > 0 && ids.length === all.length;
  const column: Column<T> = {
    title: 'Selected',
    width: 40,
    phone: 30,
    head: box('Select all loaded rows', allChosen, () => (allChosen ? [] : all)),
    cell(row) {
      const id = idOf(row);
      return box(`Select ${id}`, chosen.has(id), () => (chosen.has(id) ? ids.filter((it) => it !== id) : [...ids, id]));
    },
  };
  const selected = rows.filter((row) => chosen.has(idOf(row)));
  return { ids, rows: selected, column, clear: () => setChosen(new Set()) };
}
