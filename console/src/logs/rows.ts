// The rows of the wide log. They outlast the lines that the node drops while the page is open.
import type { Schema } from '../shell/api.ts';
import { formatCount } from '../ui/format.tsx';
import { plainText } from './ansi.ts';
import { writtenBy, type Attempt } from './lines.tsx';

export interface Row extends Schema<'LogLine'> {
  /** The number of the log line, from 1. A text with line breaks has several rows. */
  readonly number: number;
  readonly plain: string;
}

const ROWS_MAX = 50_000;

/** Adds the lines of an answer to the rows of earlier ones. */
export function withLines(known: readonly Row[], attempt: Attempt): readonly Row[] {
  const { log = [], log_dropped: dropped = 0 } = attempt;
  const rows = log.flatMap((line, index) =>
    line.text
      .trimEnd()
      .split('\n')
      .map((text) => ({ ...line, text, plain: plainText(text), number: dropped + index + 1 })),
  );
  const later = known.filter((row) => row.number > writtenBy(attempt));
  return [...known.filter((row) => row.number <= dropped), ...rows, ...later].slice(-ROWS_MAX);
}

/** Returns the content of a download, which names each gap. */
export function fileOf(rows: readonly Row[]): string {
  return rows
    .map(({ number, time, level, plain }, index) => {
      const missing = number - 1 - (rows[index - 1]?.number ?? 0);
      return `${missing > 0 ? `(not kept: ${formatCount(missing, 'line')})\n` : ''}${time} ${level} ${plain}\n`;
    })
    .join('');
}
