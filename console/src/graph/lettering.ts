// Breaks the text of a figure into lines, and measures the box that has room for all of them.

export interface Lettering {
  /** The id of a step. Empty for a sign. */
  readonly title: readonly string[];
  readonly lines: readonly string[];
  readonly width: number;
  readonly height: number;
}

// The sizes are in pixels. They and the fonts are those of graph.css.
const LINE_HEIGHT = 16;
const STEP_WIDTH_MIN = 164;
const STEP_PADDING = 52;
/** Text does not scale exactly with the zoom. */
const RESERVE = 1.04;
/** At most 44 characters: up to the end, else before an operator, else before a blank, else of one word. */
const LINE = /\S.{0,43}$|\S.{11,43}(?= (?:and|or|[?:]) )|\S.{0,43}(?=\s)|\S{44}/gmu;

const rulers = new Map<string, CanvasRenderingContext2D>();

function rulerOf(font: string): CanvasRenderingContext2D {
  const known = rulers.get(font);
  if (known) return known;
  const ruler = document.createElement('canvas').getContext('2d');
  if (!ruler) throw new Error('The graph cannot be drawn, because the browser has no canvas to measure its texts.');
  ruler.font = `${font} ${getComputedStyle(document.documentElement).getPropertyValue('--sans')}`;
  rulers.set(font, ruler);
  return ruler;
}

function widthOf(lines: readonly string[], font: string): number {
  return Math.ceil(Math.max(0, ...lines.map((line) => rulerOf(font).measureText(line).width)) * RESERVE);
}

export function letterStep(id: string, text: string): Lettering {
  const title = id.match(LINE) ?? [];
  const lines = text.match(LINE) ?? [];
  const width = Math.max(widthOf(title, '600 13px'), widthOf(lines, '12px')) + STEP_PADDING;
  return { title, lines, width: Math.max(STEP_WIDTH_MIN, width), height: (title.length + lines.length) * LINE_HEIGHT + 10 };
}

export function letterSign(kind: string, text: string): Lettering {
  const lines = text.match(LINE) ?? [''];
  const [across, down] = kind === 'if' ? [40, 14] : [14, 2];
  return { title: [], lines, width: widthOf(lines, '12px') + across, height: lines.length * LINE_HEIGHT + down };
}
