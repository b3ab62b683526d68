// Lets the user tick the rows of a list of instances.
import { useState } from 'preact/hooks';
import type { Column } from './table.tsx';

/** Returns the ids that the user has selected among some, and a column with checkboxes for a table. */
export function useSelection<T extends { workflow_instance_id: string }>(rows: readonly T[]) {
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const all = rows.map((row) => row.workflow_instance_id);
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
    cell: ({ workflow_instance_id: id }) =>
      box(`Select ${id}`, chosen.has(id), () => (chosen.has(id) ? ids.filter((it) => it !== id) : [...ids, id])),
  };
  const selected = rows.filter((row) => chosen.has(row.workflow_instance_id));
  return { ids, rows: selected, column, clear: () => setChosen(new Set()) };
}
