// The log of one attempt in the full width of the page.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Step } from '../instances/steps.ts';
import type { Schema } from '../shell/api.ts';
import { parameter, setParameters } from '../shell/router.ts';
import { Button } from '../ui/controls.tsx';
import { Empty, Problem } from '../ui/feedback.tsx';
import { formatCount } from '../ui/format.tsx';
import { Line, useLiveLog, writtenBy, type Attempt } from './lines.tsx';
import { fileOf, withLines, type Row } from './rows.ts';

/** The height of a row in logs.css. */
const ROW_PIXELS = 18;
/** Rows are drawn in blocks: the visible ones, and one block before and after them. */
const BLOCK_ROWS = 40;
const DOWNLOAD_MILLIS = 60_000;

interface RowsProps {
  rows: readonly Row[];
  search: RegExp | undefined;
  follows: boolean;
  /** The number of the line to which the view jumps. */
  target: number | undefined;
  onFollow: (follows: boolean) => void;
  onJump: (line: number) => void;
}

function Rows({ rows, search, follows, target, onFollow, onJump }: RowsProps) {
  const box = useRef<HTMLDivElement>(null);
  const lastTop = useRef(0);
  const [block, setBlock] = useState(0);
  const drawn = Math.ceil(innerHeight / ROW_PIXELS) + 3 * BLOCK_ROWS;
  const first = Math.max(0, Math.min(follows ? Infinity : (block - 1) * BLOCK_ROWS, rows.length - drawn));
  function scrollTo(top: number): void {
    box.current?.scrollTo({ top });
    lastTop.current = box.current?.scrollTop ?? 0;
  }
  useLayoutEffect(() => {
    if (follows) scrollTo(rows.length * ROW_PIXELS);
  }, [rows, follows]);
  useLayoutEffect(() => {
    const half = (box.current?.clientHeight ?? 0) / 2;
    if (target) scrollTo(rows.findIndex((row) => row.number === target) * ROW_PIXELS - half);
  }, [target]);
  function scrolled({ scrollTop, scrollHeight, clientHeight }: HTMLElement): void {
    if (scrollTop !== lastTop.current) onFollow(scrollHeight - scrollTop - clientHeight < 2);
    lastTop.current = scrollTop;
    setBlock(Math.floor(scrollTop / ROW_PIXELS / BLOCK_ROWS));
  }
  return (
    <div class="log-rows" ref={box} role="group" aria-label="Lines" tabIndex={0} onScroll={(it) => scrolled(it.currentTarget)}>
      <ol style={{ height: `${rows.length * ROW_PIXELS}px`, paddingTop: `${first * ROW_PIXELS}px` }}>
        {rows.slice(first, first + drawn).map((row, index) => (
          <li key={first + index} class={row.number === target ? 'target' : ''}>
            {search ? (
              <button class="log-number link" title="Show the lines around it" onClick={() => onJump(row.number)}>
                {row.number}
              </button>
            ) : (
              <span class="log-number muted">{row.number}</span>
            )}
            <Line of={row} search={search} />
          </li>
        ))}
      </ol>
      {rows.length === 0 && <Empty title={search ? 'No line matches' : 'No lines'} />}
    </div>
  );
}

function download({ task_definition_id: step, attempt }: Attempt, rows: readonly Row[]): void {
  const href = URL.createObjectURL(new Blob([fileOf(rows)], { type: 'text/plain' }));
  Object.assign(document.createElement('a'), { href, download: `${step}-${attempt}.log` }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MILLIS);
}

function AttemptLog({ id, of, children }: { id: string; of: Attempt; children: ComponentChildren }) {
  const known = useMemo((): { rows: readonly Row[] } => ({ rows: [] }), [id]);
  const all = useMemo(() => (known.rows = withLines(known.rows, of)), [known, of.log?.length, of.log_dropped]);
  const missing = useMemo(() => writtenBy(of) - new Set(all.map((row) => row.number)).size, [all]);
  const [{ text, target }, setPlace] = useState<{ text: string; target?: number }>({ text: '' });
  const [follows, setFollows] = useState(true);
  const search = text ? new RegExp(`(${text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i') : undefined;
  const rows = useMemo(() => (search ? all.filter((row) => search.test(`${row.level} ${row.plain}`)) : all), [all, text]);
  function jump(line: number): void {
    setFollows(false);
    setPlace({ text: '', target: line });
  }
  return (
    <>
      <div class="row">
        {children}
        <input
          type="search"
          aria-label="Search the log"
          placeholder="Search the log"
          value={text}
          onInput={(event) => setPlace({ text: event.currentTarget.value })}
        />
        <label>
          <input type="checkbox" checked={follows} onChange={() => setFollows(!follows)} /> Follow
        </label>
        <Button disabled={all.length === 0} onClick={() => download(of, all)}>
          Download
        </Button>
        <span class="muted">
          {search && `${formatCount(rows.length)} of `}
          {formatCount(all.length, 'line')}
        </span>
        {missing > 0 && <span class="toned warn">Not kept: {formatCount(missing, 'line')}</span>}
      </div>
      <Rows rows={rows} search={search} follows={follows} target={target} onFollow={setFollows} onJump={jump} />
    </>
  );
}

function TaskLog({ steps, step, task }: { steps: readonly Step[]; step: Step; task: Schema<'Task'> }) {
  const { last, error } = useLiveLog(task);
  const earlier = step.pastAttempts.filter((it) => it.attempt < task.attempt);
  const past = earlier.find((it) => String(it.attempt) === parameter('attempt'));
  const shown = past ?? last;
  return (
    <>
      <Problem error={error} />
      <AttemptLog id={`${task.task_instance_id} ${shown.attempt}`} of={shown}>
        <select aria-label="Step" value={step.id} onChange={(it) => setParameters({ step: it.currentTarget.value, attempt: '' })}>
          {steps.map(({ id }) => (
            <option key={id}>{id}</option>
          ))}
        </select>
        {earlier.length > 0 && (
          <select aria-label="Attempt" value={past?.attempt ?? ''} onChange={(it) => setParameters({ attempt: it.currentTarget.value })}>
            <option value="">Last attempt ({task.attempt})</option>
            {earlier.toReversed().map(({ attempt, error: { code } }) => (
              <option key={attempt} value={attempt}>
                Attempt {attempt}: {code}
              </option>
            ))}
          </select>
        )}
      </AttemptLog>
    </>
  );
}

/** Shows the log of the selected step. Without one, it prefers a running step, and then a failed one. */
export function LogView({ steps, selected }: { steps: readonly Step[]; selected: Step | undefined }) {
  const withStatus = (status: string) => steps.find((it) => it.status === status);
  const telling = withStatus('running') ?? withStatus('failed') ?? steps.findLast((it) => it.task?.log);
  const step = steps.find((it) => it === selected) ?? telling ?? steps[0];
  return step?.task ? <TaskLog steps={steps} step={step} task={step.task} /> : null;
}
