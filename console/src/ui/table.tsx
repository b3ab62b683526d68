import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';

export interface Column<T> {
  title: string;
  /** Shown instead of the title, which then is only for screen readers. */
  head?: ComponentChildren;
  cell: (row: T) => ComponentChildren;
  /** In pixels. Columns without a width share the rest. */
  width?: number;
  right?: boolean;
  /** The width on a phone; 0 shares the rest. A table with `fit` shows only such columns there. */
  phone?: number;
}

interface TableProps<T> {
  label: string;
  columns: readonly Column<T>[];
  rows: readonly T[];
  rowKey: (row: T) => string | number;
  /** Shown if there are no rows. */
  empty?: ComponentChildren;
  /** On a phone, the table has fewer columns instead of scrolling sideways. */
  fit?: boolean;
  /** Cells can have several lines. Then all rows are drawn. */
  wrap?: boolean;
  selected?: (row: T) => boolean;
  /** A shortcut for the mouse. A cell must have a link or a button with the same effect. */
  onRowClick?: (row: T) => void;
  /** Called when the last rows come into view. */
  onEnd?: () => void;
}

/** The height of a row in ui.css. */
const ROW_PIXELS = 32;
/** Rows are drawn in blocks: the visible ones, and one block before and after them. */
const BLOCK_ROWS = 20;

const narrow = matchMedia('(width < 760px)');
const onPhone = signal(narrow.matches);
narrow.addEventListener('change', () => (onPhone.value = narrow.matches));

const forPhone = <T,>(columns: readonly Column<T>[]) =>
  columns.flatMap((it) => (it.phone === undefined ? [] : { ...it, width: it.phone > 0 ? it.phone : undefined }));

/** Returns a width for a column of short texts, such as keys: enough for the longest one, but at most 300 pixels. */
export function widthFor(texts: readonly (string | null | undefined)[]): number {
  const longest = texts.reduce((length: number, text) => Math.max(length, text?.length ?? 0), 0);
  return Math.min(300, Math.max(112, 24 + 8 * longest));
}

/** A table with rows of one line. It draws only the rows near the visible ones, so it can have any length. */
export function Table<T>(props: TableProps<T>) {
  const { label, rows, rowKey, empty, onEnd } = props;
  const fitted = props.fit && onPhone.value;
  const columns = fitted ? forPhone(props.columns) : props.columns;
  const [block, setBlock] = useState(0);
  const drawn = props.wrap ? rows.length : Math.ceil(innerHeight / ROW_PIXELS) + 3 * BLOCK_ROWS;
  const first = Math.max(0, Math.min((block - 1) * BLOCK_ROWS, rows.length - drawn));
  const end = Math.min(rows.length, first + drawn);
  useEffect(() => {
    if (end === rows.length) onEnd?.();
  }, [end, rows.length, onEnd]);
  return (
    <div
      class={rows.length > BLOCK_ROWS ? 'table long' : 'table'}
      role="group"
      aria-label={label}
      tabIndex={0}
      onScroll={(event) => setBlock(Math.floor(event.currentTarget.scrollTop / ROW_PIXELS / BLOCK_ROWS))}
    >
      {rows.length === 0 && empty ? (
        empty
      ) : (
        <table
          class={`${fitted ? 'fitted' : ''} ${props.wrap ? 'wrapped' : ''}`}
          aria-label={label}
          aria-rowcount={rows.length + 1}
        >
          <Head columns={columns} />
          <tbody>
            <Gap rows={first} />
            {rows.slice(first, end).map((row, index) => (
              <Row key={rowKey(row)} table={{ ...props, columns }} row={row} number={first + index + 2} />
            ))}
            <Gap rows={rows.length - end} />
          </tbody>
        </table>
      )}
    </div>
  );
}

function Head<T>({ columns }: { columns: readonly Column<T>[] }) {
  return (
    <thead>
      <tr aria-rowindex={1}>
        {columns.map(({ title, head, width, right }) => (
          <th key={title} scope="col" class={right ? 'right' : ''} style={{ width: width && `${width}px` }}>
            {head === undefined ? title : <span class="unseen">{title}</span>}
            {head}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function Gap({ rows }: { rows: number }) {
  return rows > 0 ? <tr aria-hidden="true" style={{ height: `${rows * ROW_PIXELS}px` }} /> : null;
}

function Row<T>({ table, row, number }: { table: TableProps<T>; row: T; number: number }) {
  const { columns, selected, onRowClick } = table;
  function click({ target }: MouseEvent): void {
    const onControl = target instanceof Element && target.closest('a, button, input');
    if (!onControl && getSelection()?.isCollapsed !== false) onRowClick?.(row);
  }
  return (
    <tr
      aria-rowindex={number}
      class={`${onRowClick ? 'clickable' : ''} ${selected?.(row) ? 'selected' : ''}`}
      onClick={click}
    >
      {columns.map(({ title, cell, right }) => {
        const content = cell(row);
        return (
          <td key={title} class={right ? 'right' : ''} title={typeof content === 'string' ? content : undefined}>
            {content}
          </td>
        );
      })}
    </tr>
  );
}
