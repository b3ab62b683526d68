import { useMemo } from 'preact/hooks';
import { formatJson } from '../shell/json.ts';
import { Button } from './controls.tsx';
import { notify } from './feedback.tsx';
import { formatCount } from './format.tsx';

/** More characters would slow the page down. The download has all of them. */
const SHOWN_MAX = 64 * 1024;
const TOKENS = /("(?:[^"\\]|\\.)*":?|[\w.+-]+)/;

function classOf(token: string): string {
  if (!token.startsWith('"')) return 'json-value';
  return token.endsWith(':') ? 'json-name' : 'json-text';
}

function colour(text: string) {
  return text.split(TOKENS).map((part, index) => (index % 2 === 0 ? part : <span class={classOf(part)}>{part}</span>));
}

export function download(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text]));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  URL.revokeObjectURL(href);
}

export function CopyButton({ text, what }: { text: string; what: string }) {
  // Browsers offer the clipboard only with HTTPS and on the local machine.
  if (!isSecureContext) return null;
  const copy = () =>
    void navigator.clipboard.writeText(text).then(
      () => notify('Copied.'),
      () => notify('The browser does not allow the console to copy. Select the text instead.'),
    );
  return <Button kind="quiet" icon="copy" label={`Copy ${what}`} onClick={copy} />;
}

/** Shows a JSON value with all digits of its numbers. */
export function Json({ value, label }: { value: unknown; label: string }) {
  const text = useMemo(() => formatJson(value), [value]);
  const shown = useMemo(() => (text.length > SHOWN_MAX ? text.slice(0, SHOWN_MAX) : colour(text)), [text]);
  return (
    <div class="json">
      <pre tabIndex={0} role="group" aria-label={label}>
        {shown}
      </pre>
      <CopyButton text={text} what={label.toLowerCase()} />
      {text.length > SHOWN_MAX && (
        <p class="muted">
          These are the first {formatCount(SHOWN_MAX)} of {formatCount(text.length)} characters.{' '}
          <button type="button" class="link" onClick={() => download(`${label.toLowerCase()}.json`, text)}>
            Download all
          </button>
        </p>
      )}
    </div>
  );
}

/** Text to copy, such as a command or a new key. */
export function Code({ text, label }: { text: string; label: string }) {
  return (
    <div class="json">
      <pre tabIndex={0} role="group" aria-label={label}>
        {text}
      </pre>
      <CopyButton text={text} what={label.toLowerCase()} />
    </div>
  );
}
