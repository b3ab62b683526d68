import { useMemo, useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { parseVerbatim, stringify } from '../shell/json.ts';
import { useLoad } from '../shell/load.ts';
import { Button } from '../ui/controls.tsx';
import { Loaded } from '../ui/feedback.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { cellText, readCell } from './cells.ts';
import type { Draft } from './draft.ts';

type Cells = Record<string, unknown>;

/** A decision table as the catalog stores it. The name of an optional column ends in `?`. */
interface Decision {
  when: Cells;
  then: Cells;
  hit?: string;
  rows?: Cells[];
}

interface GridProps {
  stored: Schema<'Item'>;
  draft: Draft | undefined;
  /** Without it, the grid is read-only. */
  onChange: ((draft: Draft) => void) | undefined;
}

const ANY = ['', 'any', '-', '*'];

const columnName = (declared: string) => declared.replace(/\?$/, '');

/** A decision from a DMN file has no columns of its own. */
export function hasGrid(item: Schema<'Item'> | undefined): boolean {
  return item?.kind === 'decision' && (item.content as Partial<Decision> | undefined)?.then !== undefined;
}

export function DecisionGrid({ stored, draft, onChange }: GridProps) {
  const { kind, id, catalog_version } = stored;
  // This reading keeps the spelling of numbers, such as 1.50.
  const exact = useLoad(
    () =>
      api('get', '/api/v1/catalog/items/{kind}/{id}', {
        path: { kind, id },
        query: { catalog_version },
        verbatim: true,
      }),
    [stored.version],
  );
  const edited = useMemo(
    () => draft && (parseVerbatim(draft.rules) as unknown as { decisions: Decision[] }).decisions[0],
    [draft],
  );
  const change = onChange && ((it: Decision) => onChange({ rules: stringify({ decisions: [it] }), format: 'json' }));
  return (
    <Loaded from={exact}>{(item) => <Grid decision={edited ?? (item.content as Decision)} onChange={change} />}</Loaded>
  );
}

/** Returns the place for a new row. With the hit policy first, no row below a default row is ever used. */
function placeOfNewRow({ when, hit = 'first', rows = [] }: Decision): number {
  const isAny = (cell: unknown) => cell == null || (typeof cell === 'string' && ANY.includes(cell.trim()));
  const isDefault = (row: Cells) => Object.keys(when).every((declared) => isAny(row[columnName(declared)]));
  const first = hit === 'first' ? rows.findIndex(isDefault) : -1;
  return first < 0 ? rows.length : first;
}

/** Alt and an arrow key move the row of an input. The focus follows it. */
function moveByKey(event: KeyboardEvent, move: (step: number) => void): void {
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  const cell = (event.target as HTMLElement).closest('td');
  if (!event.altKey || step === undefined || !cell) return;
  event.preventDefault();
  move(step);
  const row = step < 0 ? cell.parentElement?.previousElementSibling : cell.parentElement?.nextElementSibling;
  row?.children[cell.cellIndex]?.querySelector('input')?.focus();
}

function Grid({ decision, onChange }: { decision: Decision; onChange: ((changed: Decision) => void) | undefined }) {
  const rows = decision.rows ?? [];
  const [current, setCurrent] = useState<number>();
  const replace = (index: number, count: number, ...added: Cells[]) =>
    onChange?.({ ...decision, rows: rows.toSpliced(index, count, ...added) });
  function move(index: number, step: number): void {
    const upper = Math.min(index, index + step);
    if (upper < 0 || upper + 1 >= rows.length) return;
    replace(upper, 2, ...rows.slice(upper, upper + 2).reverse());
    setCurrent(index + step);
  }
  const column =
    (part: 'when' | 'then') =>
    (declared: string): Column<number> => {
      const name = columnName(declared);
      const write = (index: number, text: string) =>
        replace(index, 1, { ...rows[index], [name]: readCell(part, text) });
      const cell = (index: number) => {
        return (
          <input
            class={part}
            aria-label={`${name} in row ${index + 1}`}
            placeholder={part === 'when' ? 'any' : ''}
            readOnly={!onChange}
            value={cellText(rows[index]?.[name])}
            onFocus={() => setCurrent(index)}
            onKeyDown={onChange && ((event) => moveByKey(event, (step) => move(index, step)))}
            onInput={(event) => write(index, event.currentTarget.value)}
          />
        );
      };
      return { title: `${part} ${name}`, cell };
    };
  const columns = [
    { title: 'Row', width: 56, cell: (index: number) => index + 1 },
    ...Object.keys(decision.when).map(column('when')),
    ...Object.keys(decision.then).map(column('then')),
  ];
  const chosen = current !== undefined && current < rows.length ? current : undefined;
  return (
    <div class="grid">
      <Table
        label="Rows"
        columns={columns}
        rows={[...rows.keys()]}
        rowKey={(index) => index}
        selected={(it) => it === chosen}
      />
      <div class="row spread">
        <span class="muted">Hit policy: {decision.hit ?? 'first'}</span>
        {onChange && (
          <RowButtons decision={decision} chosen={chosen} replace={replace} move={move} choose={setCurrent} />
        )}
      </div>
    </div>
  );
}

interface RowButtonsProps {
  decision: Decision;
  chosen: number | undefined;
  replace: (index: number, count: number, ...added: Cells[]) => void;
  move: (index: number, step: number) => void;
  choose: (index: number) => void;
}

function RowButtons({ decision, chosen, replace, move, choose }: RowButtonsProps) {
  function insert(index: number): void {
    replace(index, 0, {});
    choose(index);
  }
  return (
    <div class="row">
      {chosen !== undefined && <Button onClick={() => replace(chosen, 1)}>Remove row {chosen + 1}</Button>}
      {chosen !== undefined && <Button onClick={() => insert(chosen)}>Insert above</Button>}
      {chosen !== undefined && (
        <>
          <Button disabled={chosen === 0} onClick={() => move(chosen, -1)}>
            Move up
          </Button>
          <Button disabled={chosen + 1 === decision.rows?.length} onClick={() => move(chosen, 1)}>
            Move down
          </Button>
        </>
      )}
      <Button icon="plus" onClick={() => insert(placeOfNewRow(decision))}>
        Add row
      </Button>
    </div>
  );
}
