// Arranges slots in rows and straight columns. Edges bend only between two rows, where there is no figure.

const COLUMN_GAP = 20;
const ROW_GAP = 10;
const BEND_HEIGHT = 12;
const CURVE_HEIGHT = 36;
const CORNER_RADIUS = 6;
export const ARROW_LENGTH = 6;

/** The room for a figure, or the lane in which edges pass a row. */
export interface Slot {
  /** The axis, on which edges arrive and leave. */
  x: number;
  y: number;
  /** The extents on both sides of the axis. */
  readonly left: number;
  readonly right: number;
  readonly height: number;
  /** Whether the edges to it have arrowheads. */
  readonly pointed: boolean;
  /** Its predecessors in the row above. */
  readonly above: Slot[];
  /** Among slots with the same predecessors, the lowest rank is on the left. */
  rank: number;
  /** Where the edges to its row bend. */
  bend?: { readonly top: number; readonly bottom: number; readonly square: boolean };
}

interface Column {
  readonly slots: Slot[];
  readonly neighbours: { column: Column; distance: number }[];
  unplacedOnLeft: number;
  x: number;
}

/** Sets the positions of all slots. */
export function arrange(rows: readonly Slot[][], margin: number): void {
  const columns = align(rows, margin);
  const placed = columns.filter((column) => column.unplacedOnLeft === 0);
  for (const { slots, neighbours, x } of placed) {
    for (const slot of slots) slot.x = x;
    for (const { column, distance } of neighbours) {
      column.x = Math.max(column.x, x + distance);
      if (--column.unplacedOnLeft === 0) placed.push(column);
    }
  }
  let top = margin;
  for (const row of rows) {
    const y = row === rows[0] ? top : leaveGap(row, top);
    for (const slot of row) slot.y = y;
    top = y + Math.max(...row.map((slot) => slot.height));
  }
}

/** Sorts each row, and lets each slot continue the column of its leftmost free predecessor. Columns never cross. */
function align(rows: readonly Slot[][], margin: number): Column[] {
  const places = new Map<Slot, { slot: Slot; index: number; column: Column }>();
  const above = (slot: Slot) => slot.above.flatMap((it) => places.get(it) ?? []).sort((a, b) => a.index - b.index);
  const centre = (slot: Slot) => above(slot).reduce((sum, it) => sum + it.index / slot.above.length, 0);
  for (const row of rows) {
    let used = -1;
    let previous: { slot: Slot; column: Column } | undefined;
    for (const [index, slot] of row.sort((a, b) => centre(a) - centre(b) || a.rank - b.rank).entries()) {
      const free = above(slot).find((it) => it.index > used);
      const column = free?.column ?? { slots: [], neighbours: [], unplacedOnLeft: 0, x: 0 };
      used = free?.index ?? used;
      column.slots.push(slot);
      column.x = Math.max(column.x, margin + slot.left);
      if (previous) {
        previous.column.neighbours.push({ column, distance: previous.slot.right + COLUMN_GAP + slot.left });
        column.unplacedOnLeft++;
      }
      previous = { slot, column };
      places.set(slot, { slot, index, column });
    }
  }
  return [...new Set([...places.values()].map((it) => it.column))];
}

/** Leaves room for the edges to a row, and returns the top of the row. */
function leaveGap(row: readonly Slot[], top: number): number {
  const straight = row.every((slot) => slot.above.length > 0 && slot.above.every((it) => it.x === slot.x));
  const square = straight || hasOnlyForksAndJoins(row);
  const bendHeight = square ? BEND_HEIGHT : CURVE_HEIGHT;
  const bottom = top + ROW_GAP + (straight ? 0 : bendHeight);
  for (const slot of row) slot.bend = { top, bottom, square };
  return bottom + (row.some((slot) => slot.pointed) ? ARROW_LENGTH : 0);
}

/** Square edges share their horizontal lines. That is only readable if they also share their source or their target. */
function hasOnlyForksAndJoins(row: readonly Slot[]): boolean {
  const spans = row.flatMap((to) => to.above.map((from) => ({ from, to, left: Math.min(from.x, to.x) })));
  let line = { sources: new Set<Slot>(), targets: new Set<Slot>(), right: -Infinity };
  for (const { from, to, left } of spans.sort((a, b) => a.left - b.left)) {
    if (left > line.right) line = { sources: new Set(), targets: new Set(), right: left };
    line.right = Math.max(line.right, from.x, to.x);
    line.sources.add(from);
    line.targets.add(to);
    if (line.sources.size > 1 && line.targets.size > 1) return false;
  }
  return true;
}

/** Returns the SVG commands that lead from the axis `x` above a slot to the axis of the slot. */
export function bendTo(to: Slot, x: number): string {
  if (x === to.x || !to.bend) return '';
  const { top, bottom, square } = to.bend;
  const y = (top + bottom) / 2;
  if (!square) return `V${top}C${x} ${y} ${to.x} ${y} ${to.x} ${bottom}`;
  const radius = Math.min(CORNER_RADIUS, Math.abs(to.x - x) / 2);
  const turn = Math.sign(to.x - x) * radius;
  return `V${y - radius}Q${x} ${y} ${x + turn} ${y}H${to.x - turn}Q${to.x} ${y} ${to.x} ${y + radius}`;
}
