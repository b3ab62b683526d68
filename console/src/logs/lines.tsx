// Draws log lines, and the end of a log in the details of a step.
import './logs.css';
import { useEffect } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { setParameters } from '../shell/router.ts';
import { Button } from '../ui/controls.tsx';
import { formatCount, formatTime } from '../ui/format.tsx';
import { piecesOf, plainText } from './ansi.ts';

type Task = Schema<'Task'>;
export type Attempt = Pick<Task, 'task_definition_id' | 'attempt' | 'log' | 'log_dropped'>;

const LEVEL_TONES: Record<string, string> = { error: 'bad', warn: 'warn' };
const POLL_MILLIS = 1000;
const LATE_LINES_MILLIS = 3000;
const TAIL_LINES = 8;

export const writtenBy = ({ log = [], log_dropped = 0 }: Attempt) => log_dropped + log.length;

/** Returns the last attempt of a task with its newest lines. These cause no event, so the task is read again. */
export function useLiveLog(task: Task): { last: Attempt; error: unknown } {
  const id = task.task_instance_id;
  const running = task.status === 'running';
  const read = () => api('get', '/api/v1/tasks/{id}', { path: { id } });
  const { data, error, reload } = useLoad(read, [id, task.attempt], running ? POLL_MILLIS : undefined);
  useEffect(() => {
    if (task.status !== 'cancelled' && task.status !== 'failed') return;
    // An interrupted attempt reports its last lines after its end.
    const timer = setTimeout(reload, LATE_LINES_MILLIS);
    return () => clearTimeout(timer);
  }, [task.status, reload]);
  const newer = data?.attempt === task.attempt && writtenBy(data) > writtenBy(task);
  return { last: newer ? data : task, error: running ? error : undefined };
}

/** A match can span several colours, so a line with marks has none. */
function Text({ text, search }: { text: string; search: RegExp | undefined }) {
  if (search) {
    const parts = plainText(text).split(search);
    return <>{parts.map((part, index) => (index % 2 ? <mark key={index}>{part}</mark> : part))}</>;
  }
  return (
    <>
      {piecesOf(text).map((piece, index) => (
        <span key={index} class={piece.classes}>
          {piece.text}
        </span>
      ))}
    </>
  );
}

export function Line({ of: { time, level, text }, search }: { of: Schema<'LogLine'>; search?: RegExp }) {
  return (
    <>
      <span class="log-time muted">{formatTime(time, true).slice('2026-01-31 '.length)} </span>
      <span class={`toned ${LEVEL_TONES[level] ?? 'neutral'}`}>{level.padEnd('debug'.length)}</span>{' '}
      <Text text={text} search={search} />
    </>
  );
}

export function LogTail({ of, past }: { of: Attempt; past?: boolean }) {
  if (!of.log) return null;
  const open = () => setParameters({ view: 'log', step: of.task_definition_id, attempt: past ? of.attempt : '' });
  return (
    <>
      <div class="row spread">
        {past ? <span /> : <h3>Log</h3>}
        <Button onClick={open}>Open the log ({formatCount(writtenBy(of), 'line')})</Button>
      </div>
      <ol class="log">
        {of.log.slice(-TAIL_LINES).map((line, index) => (
          <li key={index}>
            <Line of={line} />
          </li>
        ))}
      </ol>
    </>
  );
}
