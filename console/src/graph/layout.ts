// Places the figures of a chart from top to bottom. Short dead ends, such as an undo, stand beside their figure.
import { arrange, ARROW_LENGTH, bendTo, type Slot } from './grid.ts';

const MARGIN = 14;
const SIDE_GAP = 22;
/** More figures side by side continue in the next row. */
const ROW_FIGURES_MAX = 12;
/** Edges that pass a row get a lane in it. Beyond this number of lanes, they pass behind the figures. */
const LANES_MAX = 2000;
const LABELS = ['branch', 'timeout', 'undo'];

export interface Shape {
  readonly id: number;
  readonly kind: string;
  readonly after: readonly number[];
  readonly width: number;
  readonly height: number;
  readonly body: readonly Shape[];
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly path: string;
  /** The corners of the arrowhead; empty for an edge to a label. */
  readonly arrow: string;
}

export interface Layout {
  /** For a shape with a body, the box is its head. */
  readonly boxes: ReadonlyMap<number, Box>;
  /** The layouts of the bodies. Each begins below its head. */
  readonly bodies: ReadonlyMap<number, Layout>;
  readonly edges: readonly Edge[];
  /** The centre of the first shape. */
  readonly axis: number;
  readonly width: number;
  readonly height: number;
}

/** A shape in a row, with the shapes on its right. */
interface Cell {
  readonly shape: Shape;
  readonly beside: readonly Shape[];
  readonly slot: Slot;
  readonly width: number;
  /** The distances from the top of the slot to the middle of the head, and to the end of the body. */
  readonly middle: number;
  readonly bottom: number;
}

interface Route {
  readonly from: Cell;
  readonly to: Cell;
  readonly lanes: readonly Slot[];
}

export function layOut(shapes: readonly Shape[]): Layout {
  const bodies = new Map(shapes.filter((it) => it.body.length > 0).map((it) => [it.id, layOut(it.body)]));
  const cells = cellsOf(reduce(shapes), bodies);
  const { rows, routes } = rowsOf(cells);
  arrange(rows, MARGIN);
  const boxes = new Map<number, Box>();
  const edges = routes.map(edgeOf);
  for (const { shape, beside, slot, width, middle } of cells) {
    const y = slot.y + middle;
    boxes.set(shape.id, { left: slot.x - slot.left, top: y - shape.height / 2, width, height: shape.height });
    let right = slot.x - slot.left + width;
    for (const [index, { id, kind, width, height }] of beside.entries()) {
      const left = right + SIDE_GAP;
      const arrow = LABELS.includes(kind) ? '' : `${left},${y} ${left - ARROW_LENGTH},${y - 4} ${left - ARROW_LENGTH},${y + 4}`;
      boxes.set(id, { left, top: y - height / 2, width, height });
      edges.push({ from: (beside[index - 1] ?? shape).id, to: id, path: `M${right} ${y}H${left - 2}`, arrow });
      right = left + width;
    }
  }
  const slots = rows.flat();
  const width = Math.max(0, ...slots.map((slot) => slot.x + slot.right)) + MARGIN;
  const height = Math.max(0, ...slots.map((slot) => slot.y + slot.height)) + MARGIN;
  return { boxes, bodies, edges, axis: slots[0]?.x ?? 0, width, height };
}

/** Sorts the shapes after their predecessors, and drops each edge that other edges imply. */
function reduce(shapes: readonly Shape[]): Shape[] {
  const bits = new Map(shapes.map((shape, index) => [shape.id, 1n << BigInt(index)]));
  const ancestors = new Map<number, bigint>();
  const sorted: Shape[] = [];
  let open = shapes;
  for (let before = Infinity; open.length < before;) {
    before = open.length;
    open = open.filter((shape) => {
      const { id, after } = shape;
      if (!after.every((it) => ancestors.has(it))) return true;
      const implied = after.reduce((all, it) => all | (ancestors.get(it) ?? 0n), 0n);
      ancestors.set(
        id,
        after.reduce((all, it) => all | (bits.get(it) ?? 0n), implied),
      );
      sorted.push({ ...shape, after: after.filter((it) => !(implied & (bits.get(it) ?? 0n))) });
      return false;
    });
  }
  return sorted;
}

function cellsOf(shapes: readonly Shape[], bodies: Layout['bodies']): Cell[] {
  const followers = new Map<number, Shape[]>(shapes.map((shape) => [shape.id, []]));
  for (const shape of shapes) for (const id of shape.after) followers.get(id)?.push(shape);
  const next = (shape: Shape) => followers.get(shape.id) ?? [];
  const isLast = (it: Shape) => it.kind === 'step' && it.after.length === 1 && it.body.length === 0 && next(it).length === 0;
  const isDeadEnd = (it: Shape) =>
    it.kind === 'deadline' || (LABELS.includes(it.kind) && next(it).length === 1 && next(it).every(isLast));
  const cells = shapes.map((shape) => {
    const label = next(shape).find(isDeadEnd);
    return cellOf(shape, label ? [label, ...next(label)] : [], bodies.get(shape.id));
  });
  const aside = new Set(cells.flatMap((cell) => cell.beside));
  return cells.filter((cell) => !aside.has(cell.shape));
}

function cellOf(shape: Shape, beside: readonly Shape[], body: Layout | undefined): Cell {
  const width = Math.max(shape.width, body?.width ?? 0);
  const left = body ? body.axis + (width - body.width) / 2 : width / 2;
  const right = beside.reduce((sum, it) => sum + SIDE_GAP + it.width, width - left);
  const middle = Math.max(shape.height, ...beside.map((it) => it.height)) / 2;
  const bottom = middle + shape.height / 2 + (body?.height ?? 0);
  const height = Math.max(bottom, 2 * middle);
  const slot = { x: 0, y: 0, left, right, height, pointed: !LABELS.includes(shape.kind), above: [], rank: 0 };
  return { shape, beside, slot, width, middle, bottom };
}

/** Puts each cell below its predecessors. All edges from one cell share their lanes. */
function rowsOf(cells: readonly Cell[]): { rows: Slot[][]; routes: Route[] } {
  const placed = new Map<number, { cell: Cell; row: number; lanes: Slot[] }>();
  const rows: Slot[][] = [];
  const counts: number[] = [];
  const routes: Route[] = [];
  let laneCount = 0;
  for (const to of cells) {
    const before = to.shape.after.flatMap((id) => placed.get(id) ?? []);
    let row = to.shape.kind === 'on_failure' ? rows.length : Math.max(-1, ...before.map((it) => it.row)) + 1;
    while (counts[row] === ROW_FIGURES_MAX) row++;
    counts[row] = (counts[row] ?? 0) + 1;
    (rows[row] ??= []).push(to.slot);
    for (const { cell: from, row: first, lanes } of before) {
      const passed = row - first - 1;
      while (lanes.length < passed && laneCount++ < LANES_MAX) {
        const lane = { x: 0, y: 0, left: 0, right: 0, height: 0, pointed: false, above: [lanes.at(-1) ?? from.slot], rank: -1 };
        lanes.push(lane);
        rows[first + lanes.length]?.push(lane);
      }
      // An empty branch goes straight down, so that the steps of the other one are indented.
      if (passed > 0 && from.shape.kind === 'branch') from.slot.rank = -1;
      if (lanes.length >= passed) to.slot.above.push(lanes[passed - 1] ?? from.slot);
      routes.push({ from, to, lanes: lanes.slice(0, passed) });
    }
    placed.set(to.shape.id, { cell: to, row, lanes: [] });
  }
  return { rows, routes };
}

function edgeOf({ from, to, lanes }: Route): Edge {
  const bends = [...lanes, to.slot].map((slot, index) => bendTo(slot, (lanes[index - 1] ?? from.slot).x));
  const { x, pointed } = to.slot;
  const y = to.slot.y + to.middle - to.shape.height / 2;
  return {
    from: from.shape.id,
    to: to.shape.id,
    path: `M${from.slot.x} ${from.slot.y + from.bottom}${bends.join('')}V${pointed ? y - 2 : y}`,
    arrow: pointed ? `${x},${y} ${x - 4},${y - ARROW_LENGTH} ${x + 4},${y - ARROW_LENGTH}` : '',
  };
}
