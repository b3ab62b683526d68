// The text of a cell in the grid. The catalog stores an expression as an object; the grid writes it as in a file.
import { stringify } from '../shell/json.ts';

const RESULT = /^\$\{(.+)\}$/;
const COMPARISONS = /([=!<>]=|[<>]) \$\{(.+?)\}(?: and (?=[=!<>])|$)/gy;

export function cellText(cell: unknown): string {
  if (cell === undefined || typeof cell === 'string') return cell ?? '';
  const json = stringify(cell);
  if (!json.startsWith('{')) return json;
  return Object.entries(cell as Record<string, string>)
    .map(([operator, expression]) => `${operator === 'expr' ? '' : `${operator} `}\${${expression}}`)
    .join(' and ');
}

/** Returns the cell for which `cellText` gives a text. The node reads all cells that are no expressions. */
export function readCell(part: 'when' | 'then', text: string): unknown {
  const cell =
    part === 'then'
      ? { expr: RESULT.exec(text)?.[1] ?? '' }
      : Object.fromEntries([...text.matchAll(COMPARISONS)].map(([, operator = '', value]) => [operator, value]));
  if (!text) return undefined;
  return cellText(cell) === text ? cell : text;
}
