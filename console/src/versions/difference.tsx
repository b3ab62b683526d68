import { useMemo } from 'preact/hooks';
import './versions.css';

interface Line {
  readonly tag: 'span' | 'del' | 'ins';
  readonly text: string;
}

/** Equal lines that are shown before and after a change. */
const CONTEXT_LINES = 3;
/** The search for equal lines ends at this distance, so that its time grows only with the length of the texts. */
const SEARCHED_LINES_MAX = 100;

/** Returns the numbers of lines to skip in each text to reach the nearest equal pair. */
function nextEqual(before: readonly string[], after: readonly string[], i: number, j: number): [number, number] {
  for (let distance = 0; distance <= SEARCHED_LINES_MAX; distance++) {
    for (let removed = 0; removed <= distance; removed++) {
      const line = before[i + removed];
      if (line !== undefined && line === after[j + distance - removed]) return [removed, distance - removed];
    }
  }
  return [SEARCHED_LINES_MAX, SEARCHED_LINES_MAX];
}

function compare(beforeText: string, afterText: string): Line[] {
  const [before = [], after = []] = [beforeText, afterText].map((text) => (text ? text.trimEnd().split('\n') : []));
  const lines: Line[] = [];
  for (let i = 0, j = 0; i < before.length || j < after.length;) {
    const [removed, added] = nextEqual(before, after, i, j);
    if (removed + added === 0) {
      lines.push({ tag: 'span', text: before[i++] ?? '' });
      j++;
    }
    for (const text of before.slice(i, (i += removed))) lines.push({ tag: 'del', text });
    for (const text of after.slice(j, (j += added))) lines.push({ tag: 'ins', text });
  }
  return lines;
}

/** Replaces each run of equal lines that is far from a change by one line. */
function fold(lines: readonly Line[]): Line[] {
  const isShown = (index: number) =>
    lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1).some((it) => it.tag !== 'span');
  return lines.flatMap((line, index): Line[] => {
    if (isShown(index)) return [line];
    return index === 0 || isShown(index - 1) ? [{ tag: 'span', text: '…' }] : [];
  });
}

/** The removed and the added lines of a text. */
export function Difference({ label, before, after }: { label: string; before: string; after: string }) {
  const lines = useMemo(() => fold(compare(before, after)), [before, after]);
  return (
    <div class="difference" role="group" aria-label={label} tabIndex={0}>
      {lines.map(({ tag: Tag, text }, index) => (
        <Tag key={index}>{text}</Tag>
      ))}
    </div>
  );
}
