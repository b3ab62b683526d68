// Puts the file of a model or of a DMN decision into its declaration, in the form in which the catalog stores it.
import { useRef } from 'preact/hooks';
import { useAction } from '../shell/load.ts';
import { Button } from '../ui/controls.tsx';
import { Problem } from '../ui/feedback.tsx';

/** The largest item that the node sends to the editor. */
const TEXT_CHARS_MAX = 1 << 20;
const FILE_BYTES_MAX = 64 << 20;

const TEXT = String.raw`(?:"[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\n]*')`;
const HEAD = new RegExp(String.raw`^((model|decision) +\S+ +(?:${TEXT} +)?from +)(${TEXT})`, 'gm');
// A declaration ends in its first line, or with the first line that begins with a closing brace.
const BLOCK = /^\s*\{(?:[^\n]*|(?:\n(?!\})|[^\n])*\n)\}$/;
const VERIFY = new RegExp(String.raw`^\s*verify +${TEXT}`);
const MODEL_WITH = /(?<=\}\s*)with\s*\{([^]*)\}\s*$/;
const MODEL_CONTENT = /\bcontent:\s*\[[^\]]*\]\s*,?\s*/;
const DMN_CONTENT = new RegExp(String.raw`^[ \t]*content +${TEXT}[ \t]*\n`, 'm');

const literal = (text: string) => JSON.stringify(text).replaceAll('${', '\\${');

/** Finds the declaration with a file, if the text has exactly one. */
function declarationIn(text: string) {
  const [head, ...others] = text.matchAll(HEAD);
  if (!head || others.length > 0) return undefined;
  const [whole, words = '', kind, name = ''] = head;
  if (kind === 'decision' && !/\.dmn.$/i.test(name)) return undefined;
  const body = text.slice(head.index + whole.length);
  return { isModel: kind === 'model', start: text.slice(0, head.index) + words, body };
}

async function packed(file: File): Promise<string[]> {
  const zipped = await new Response(file.stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer();
  const base64 = btoa(Array.from(new Uint8Array(zipped), (byte) => String.fromCharCode(byte)).join(''));
  return base64.match(/.{1,960}/g) ?? [];
}

async function decisionWith(file: File, body: string): Promise<string | undefined> {
  const block = body.replace(DMN_CONTENT, '').trim() || '{}';
  if (!BLOCK.test(block)) return undefined;
  return ` ${block.slice(0, -1).trimEnd()}\n  content ${literal(await file.text())}\n}\n`;
}

/** Keeps the scores and the settings of the model. */
async function modelWith(file: File, body: string): Promise<string | undefined> {
  const verify = VERIFY.exec(body)?.[0] ?? '';
  const block = body.slice(verify.length).replace(MODEL_WITH, '').trim() || '{}';
  const settings = (MODEL_WITH.exec(body)?.[1] ?? '').replace(MODEL_CONTENT, '').trim();
  if (!BLOCK.test(block)) return undefined;
  const pieces = (await packed(file)).map((piece) => `  "${piece}"`);
  return `${verify} ${block}\nwith { content: [\n${pieces.join(',\n')}\n]${settings ? `,\n  ${settings}\n` : ' '}}\n`;
}

async function textWith(file: File, currentText: () => string): Promise<string> {
  const tooLarge = `${file.name} is too large for the editor. Put it beside your rule files, and run distric apply.`;
  if (file.size > FILE_BYTES_MAX) throw new Error(tooLarge);
  const before = currentText();
  const found = declarationIn(before);
  const body = found && (await (found.isModel ? modelWith : decisionWith)(file, found.body));
  if (!found || !body) throw new Error('The declaration must be complete and the last one in the text.');
  if (before !== currentText()) throw new Error('The text has changed while the file was read. Choose the file again.');
  const text = found.start + literal(file.name) + body;
  if (text.length > TEXT_CHARS_MAX) throw new Error(tooLarge);
  return text;
}

/** Shows nothing unless the text declares a model or a DMN decision. */
export function FileChoice({ text, onChange }: { text: string; onChange: (text: string) => void }) {
  const input = useRef<HTMLInputElement>(null);
  const latest = useRef(text);
  latest.current = text;
  const read = useAction(async (file: File) => onChange(await textWith(file, () => latest.current)));
  const found = declarationIn(text);
  if (!found) return null;
  function chosen({ currentTarget }: { currentTarget: HTMLInputElement }): void {
    const file = currentTarget.files?.[0];
    currentTarget.value = '';
    if (file) read.run(file);
  }
  return (
    <>
      <div class="card-head">
        <span class="muted">The node uses only a copy of the file in this text.</span>
        <input ref={input} type="file" hidden accept={found.isModel ? '.json,.ubj,.txt' : '.dmn'} onChange={chosen} />
        <Button disabled={read.busy} onClick={() => input.current?.click()}>
          Choose a file
        </Button>
      </div>
      <Problem error={read.error} />
    </>
  );
}
