// Reads the escape sequences of terminals. Colours and emphasis become CSS classes, and all others are removed.

export interface Piece {
  readonly text: string;
  readonly classes: string;
}

// eslint-disable-next-line no-control-regex -- these characters are the subject
const SEQUENCE = /\x1b\[([0-?]*)[ -/]*([@-~])|\x1b\][^\x07\x1b\n]*|\x1b[ -/]*[0-~]|[\x00-\x08\x0b-\x1f\x7f]/g;
/** Colours of the theme, so that each text stays readable. */
const COLOURS = ['grey', 'red', 'green', 'yellow', 'blue', 'magenta', 'cyan', ''];

type Style = Partial<Record<'colour' | 'weight' | 'line', string>>;

function nearestColour([red = 0, green = 0, blue = 0]: readonly number[]): string | undefined {
  const half = Math.max(red, green, blue) / 2;
  return COLOURS[Number(red > half) + 2 * Number(green > half) + 4 * Number(blue > half)];
}

/** Takes the arguments of a colour from the palette of 256, or of one in RGB. */
function takeColour(codes: number[]): string | undefined {
  if (codes.shift() === 2) return nearestColour(codes.splice(0, 3));
  const index = codes.shift() ?? 0;
  if (index < 16) return COLOURS[index % 8];
  return index < 232 ? nearestColour([36, 6, 1].map((unit) => Math.floor((index - 16) / unit) % 6)) : 'grey';
}

function changed(before: Style, parameters: string): Style {
  let style = { ...before };
  const codes = parameters.split(';').map(Number);
  for (let code = codes.shift(); code !== undefined; code = codes.shift()) {
    if (code === 0) style = {};
    else if (code === 1 || code === 22) style.weight = code === 1 ? 'bold' : '';
    else if (code === 4 || code === 24) style.line = code === 4 ? 'underline' : '';
    else if (code === 38) style.colour = takeColour(codes);
    else if (code === 48 || code === 58) takeColour(codes);
    else if ((code >= 30 && code <= 39) || (code >= 90 && code <= 97)) style.colour = COLOURS[code % 10];
  }
  return style;
}

export function plainText(text: string): string {
  return text.replace(SEQUENCE, '');
}

/** Divides a line into pieces of one style. Together they are its `plainText`. */
export function piecesOf(line: string): Piece[] {
  const pieces: Piece[] = [];
  let style: Style = {};
  let from = 0;
  function addUpTo(end: number): void {
    const classes = Object.values(style).flatMap((name) => (name ? [`ansi-${name}`] : []));
    if (end > from) pieces.push({ text: line.slice(from, end), classes: classes.join(' ') });
  }
  for (const match of line.matchAll(SEQUENCE)) {
    addUpTo(match.index);
    from = match.index + match[0].length;
    if (match[2] === 'm') style = changed(style, match[1] ?? '');
  }
  addUpTo(line.length);
  return pieces;
}
