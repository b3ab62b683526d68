// Places the steps of a workflow in rows, so that each step is below those that it waits for.

export const NODE_WIDTH = 164;
export const NODE_HEIGHT = 42;
const ROW_GAP = 34;
const GAP = 20;
const MARGIN = 20;
/** More steps side by side continue in the next row. */
const ROW_STEPS_MAX = 12;
/** Edges that pass a row get a lane in it. Beyond this number of lanes, they pass behind the steps. */
const LANES_MAX = 2000;

interface Ordered {
  readonly id: string;
  readonly after: readonly string[];
  readonly body?: readonly Ordered[];
  /** Without it, the size is that of a step. */
  readonly size?: { readonly width: number; readonly height: number };
}

/** A step, or the lane of an edge. `x` is its centre, and `y` its top. */
export interface Slot {
  x: number;
  y: number;
  readonly width: number;
  readonly height: number;
  readonly above: Slot[];
}

export interface Layout {
  readonly slots: ReadonlyMap<string, Slot>;
  /** The layouts inside of the steps that have a body. Each begins below the head of its step. */
  readonly bodies: ReadonlyMap<string, Layout>;
  readonly edges: readonly { from: string; to: string; path: string }[];
  readonly width: number;
  readonly height: number;
}

/** Sorts the steps after their predecessors, and drops each edge that other edges imply. */
function reduce(steps: readonly Ordered[]): Ordered[] {
  const bits = new Map(steps.map((step, index) => [step.id, 1n << BigInt(index)]));
  const ancestors = new Map<string, bigint>();
  const sorted: Ordered[] = [];
  let open = steps.map(({ id, after }) => ({ id, after: after.filter((it) => bits.has(it)) }));
  for (let before = Infinity; open.length < before;) {
    before = open.length;
    open = open.filter(({ id, after }) => {
      if (!after.every((it) => ancestors.has(it))) return true;
      const implied = after.reduce((all, it) => all | (ancestors.get(it) ?? 0n), 0n);
      ancestors.set(
        id,
        after.reduce((all, it) => all | (bits.get(it) ?? 0n), implied),
      );
      sorted.push({ id, after: after.filter((it) => !(implied & (bits.get(it) ?? 0n))) });
      return false;
    });
  }
  return sorted;
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / (values.length || 1);
}

/** Moves the slots of a row apart. Slots that would overlap form a group around the mean of their positions. */
function spread(row: readonly Slot[]): void {
  const groups: { slots: Slot[]; centre: number; width: number }[] = [];
  for (const slot of row) {
    let group = { slots: [slot], centre: slot.x, width: slot.width + GAP };
    for (
      let left = groups.at(-1);
      left && group.centre - left.centre < (left.width + group.width) / 2;
      left = groups.at(-1)
    ) {
      groups.pop();
      const slots = [...left.slots, ...group.slots];
      group = { slots, centre: mean(slots.map((it) => it.x)), width: left.width + group.width };
    }
    groups.push(group);
  }
  for (const { slots, centre, width } of groups) {
    let free = centre - width / 2;
    for (const slot of slots) {
      slot.x = free + (slot.width + GAP) / 2;
      free += slot.width + GAP;
    }
  }
}

/** Moves each slot of a level below its predecessors, as far as its neighbours allow. Returns the next free `y`. */
function place(level: readonly Slot[], top: number): number {
  const wraps = level.filter((slot) => slot.width > 0).length > ROW_STEPS_MAX;
  const perRow = wraps ? ROW_STEPS_MAX : level.length;
  level.forEach((slot) => (slot.x = mean(slot.above.map((it) => it.x))));
  const sorted = level.toSorted((a, b) => a.x - b.x);
  let y = top;
  for (let first = 0; first < sorted.length; first += perRow) {
    const row = sorted.slice(first, first + perRow);
    row.forEach((slot) => Object.assign(slot, { y, x: wraps ? 0 : slot.x }));
    spread(row);
    y += Math.max(...row.map((slot) => slot.height)) + ROW_GAP;
  }
  return y;
}

function pathThrough(slots: readonly Slot[]): string {
  const parts = slots.map((slot, index) => {
    const previous = slots[index - 1];
    if (!previous) return `M${slot.x} ${slot.y + slot.height}`;
    const middle = slot.y - ROW_GAP / 2;
    return `V${slot.y - ROW_GAP}C${previous.x} ${middle} ${slot.x} ${middle} ${slot.x} ${slot.y}`;
  });
  return parts.join('');
}

export function layOut(steps: readonly Ordered[]): Layout {
  const placed = new Map<string, { id: string; slot: Slot; level: number }>();
  const levels: Slot[][] = [];
  const routes: { from: string; to: string; slots: Slot[] }[] = [];
  const bodies = new Map(steps.flatMap(({ id, body }) => (body?.length ? [[id, layOut(body)] as const] : [])));
  const sizes = new Map(steps.map(({ id, size }) => [id, size]));
  const add = (level: number, width: number, height: number, above: Slot[]): Slot => {
    const slot = { x: 0, y: 0, width, height, above };
    (levels[level] ??= []).push(slot);
    return slot;
  };
  let lanes = 0;
  for (const { id, after } of reduce(steps)) {
    const before = after.flatMap((it) => placed.get(it) ?? []);
    const level = Math.max(-1, ...before.map((it) => it.level)) + 1;
    const body = bodies.get(id);
    const { width = NODE_WIDTH, height = NODE_HEIGHT } = sizes.get(id) ?? {};
    const slot = add(level, body?.width ?? width, height + (body?.height ?? 0), []);
    for (const from of before) {
      const route = [from.slot];
      for (let passed = from.level + 1; passed < level && lanes++ < LANES_MAX; passed++) {
        route.push(add(passed, 0, 0, route.slice(-1)));
      }
      slot.above.push(...route.slice(-1));
      routes.push({ from: from.id, to: id, slots: [...route, slot] });
    }
    placed.set(id, { id, slot, level });
  }
  const bottom = levels.reduce((top, level) => place(level, top), MARGIN);
  const all = levels.flat();
  const left = Math.min(0, ...all.map((slot) => slot.x - slot.width / 2));
  all.forEach((slot) => (slot.x += MARGIN - left));
  return {
    slots: new Map([...placed].map(([id, { slot }]) => [id, slot])),
    bodies,
    edges: routes.map(({ slots, ...ends }) => ({ ...ends, path: pathThrough(slots) })),
    width: Math.max(0, ...all.map((slot) => slot.x + slot.width / 2)) + MARGIN,
    height: bottom - ROW_GAP + MARGIN,
  };
}
