import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { ApiError } from '../shell/api.ts';
import type { Load } from '../shell/load.ts';

/** Shows an error, with the words of the node if it has refused a request. Shows nothing without an error. */
export function Problem({ error }: { error: unknown }) {
  if (error == null) return null;
  const problem = error instanceof ApiError ? error.problem : undefined;
  return (
    <div class="callout bad" role="alert">
      {problem && <strong>{problem.title}: </strong>}
      {error instanceof Error ? error.message : 'An unknown error occurred. Reload the page.'}
      {problem?.code && <span class="muted"> ({problem.code})</span>}
      {problem?.diagnostics && (
        <ul>
          {problem.diagnostics.map((it, index) => (
            <li key={index}>
              {it.line > 0 && `Line ${it.line}: `}
              {it.message} {it.hint}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** Stands in for a list without rows, and says how to get some. */
/** Stands in place of data, or of a tool that shows data, if the user may not read it. */
export function Hidden() {
  return <p class="muted">Hidden, because you may not read data.</p>;
}

export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <p class="strong">{title}</p>
      {children && <div>{children}</div>}
    </div>
  );
}

/** Shows the data of a request when it has arrived, and the error of the last request. */
export function Loaded<T>({ from, children }: { from: Load<T>; children: (data: T) => ComponentChildren }) {
  return (
    <>
      <Problem error={from.error} />
      {from.data !== undefined ? children(from.data) : from.error == null && <p class="loading">Loading…</p>}
    </>
  );
}

const NOTICE_MILLIS = 6000;
const NOTICES_MAX = 3;
const notices = signal<readonly { text: string }[]>([]);

/** Reports a success for a few seconds. */
export function notify(text: string): void {
  const notice = { text };
  notices.value = [...notices.value, notice].slice(-NOTICES_MAX);
  setTimeout(() => (notices.value = notices.value.filter((it) => it !== notice)), NOTICE_MILLIS);
}

export function Notices() {
  return (
    <div class="notices" role="status">
      {notices.value.map((notice) => (
        <p key={notice}>{notice.text}</p>
      ))}
    </div>
  );
}
