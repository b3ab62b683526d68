// CodeMirror, with the completion and the descriptions of the node's language server.
import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  moveCompletionSelection,
  selectedCompletionIndex,
  snippetCompletion,
  type CompletionSource,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { Annotation, EditorState, type Extension } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, lineNumbers } from '@codemirror/view';
import { api, type Schema } from '../shell/api.ts';
import { colours, ruleLanguage } from './syntax.ts';

/** Marks a change that does not come from the user. */
const shown = Annotation.define<true>();

function assist(state: EditorState, offset: number): Promise<Schema<'Assistance'> | undefined> {
  // The check of the draft shows errors of the connection.
  return api('post', '/api/v1/catalog/assistance', { body: { text: state.doc.toString(), offset } }).catch(
    () => undefined,
  );
}

function description(markdown: string): HTMLElement {
  const element = document.createElement('div');
  element.className = 'description';
  element.textContent = markdown.replace(/```\w*\n?|`|\*\*/g, '').trim();
  return element;
}

/** Converts tab stops such as `$1` and `${1|a,b|}` to the only form that CodeMirror knows, `${1:a}`. */
function template(snippet: string): string {
  return snippet
    .replace(/\$\{(\d+)\|([^,|]*)[^}]*\}/g, '${$1:$2}')
    .replace(/\$(\d+)/g, (_, stop: string) => (stop === '0' ? '${}' : `\${${stop}}`))
    .replace(/\\\$/g, '$');
}

const complete: CompletionSource = async (context) => {
  if (!context.explicit && !context.matchBefore(/[\p{L}_.]$/u)) return null;
  const found = (await assist(context.state, context.pos))?.completion;
  if (!found) return null;
  const options = found.proposals.map(({ label, detail, markdown, snippet }, index) =>
    snippetCompletion(template(snippet), {
      label,
      detail,
      boost: -index / 10,
      info: markdown ? () => description(markdown) : undefined,
    }),
  );
  return { from: found.from, options };
};

const describe = hoverTooltip(async (view, offset) => {
  const hover = (await assist(view.state, offset))?.hover;
  return hover ? { pos: hover.from, end: hover.to, create: () => ({ dom: description(hover.markdown) }) } : null;
});

/** The editor learns of a selection by an event, which can come after the next input. */
function adoptSelection(view: EditorView): void {
  // Only in Chromium does a shadow root have this method.
  const selection = (view.root as Partial<Document>).getSelection?.();
  if (!selection?.anchorNode || !selection.focusNode) return;
  const anchor = view.posAtDOM(selection.anchorNode, selection.anchorOffset);
  const head = view.posAtDOM(selection.focusNode, selection.focusOffset);
  if (anchor !== head) view.dispatch({ selection: { anchor, head } });
}

/** If Chromium replaced coloured text itself, it would add inline styles, which the content security policy forbids. */
const replaceSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || data === null) return false;
    if (view.state.selection.main.empty) adoptSelection(view);
    if (view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type' });
    return true;
  },
});

function acceptProposal(view: EditorView): boolean {
  if (selectedCompletionIndex(view.state) === null) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
}

function editing(onChange: (text: string) => void): Extension {
  return [
    history(),
    closeBrackets(),
    // No proposal is selected at first, so that Enter after a whole word begins a new line.
    autocompletion({ override: [complete], icons: false, selectOnOpen: false }),
    describe,
    replaceSelection,
    // Tab only accepts a proposal. Otherwise it leaves the editor, as users of the keyboard expect.
    keymap.of([{ key: 'Tab', run: acceptProposal }, ...historyKeymap]),
    EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && !transactions.some((it) => it.annotation(shown))) onChange(state.doc.toString());
    }),
  ];
}

export class TextEditor {
  private readonly view: EditorView;

  /** Without `onChange`, the text is read-only. */
  constructor(host: HTMLElement, text: string, onChange: ((text: string) => void) | undefined) {
    // In a shadow root, CodeMirror needs no <style> element, which the content security policy forbids.
    const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    const extensions = [
      ruleLanguage,
      colours,
      lineNumbers(),
      bracketMatching(),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Text in the rule language', tabindex: '0' }),
      onChange ? editing(onChange) : EditorState.readOnly.of(true),
      keymap.of([...defaultKeymap, ...searchKeymap]),
    ];
    this.view = new EditorView({ doc: text, parent: root, root, extensions });
  }

  show(text: string): void {
    const { doc } = this.view.state;
    if (doc.toString() === text) return;
    this.view.dispatch({ changes: { from: 0, to: doc.length, insert: text }, annotations: shown.of(true) });
  }

  mark(diagnostics: readonly Schema<'Diagnostic'>[]): void {
    const { state } = this.view;
    const marks = diagnostics
      .filter((it) => it.line > 0 && it.line <= state.doc.lines)
      .map(({ line, column, severity, message, hint }) => {
        const { from: start, to: end } = state.doc.line(line);
        const from = Math.min(start + Math.max(0, column - 1), end);
        return { from, to: state.wordAt(from)?.to ?? Math.min(from + 1, end), severity, message: `${message} ${hint}` };
      });
    this.view.dispatch(setDiagnostics(state, marks));
  }

  close(): void {
    this.view.destroy();
  }
}
