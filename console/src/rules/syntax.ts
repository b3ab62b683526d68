// The words of the rule language for CodeMirror, and the colours of the editor.
import { HighlightStyle, indentService, StreamLanguage, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const KEYWORDS = new Set(
  `schema const list table macro rule chain workflow schedule test endpoint connection decision model window on priority
  enabled shadow tags let when except set remove run emit signal cancel add reply uncount fail escalate live stop with input configuration
  defaults task switch case else foreach repeat until wait compensate after undo if output failure from key over where
  then hit row rows allow request labels state while given mock expect no match and or not in is by late
  message steps parallel commit continue finish carry timeout refusal always accept`.split(/\s+/),
);

const tokens = StreamLanguage.define({
  languageData: { commentTokens: { line: '//' } },
  token(stream) {
    if (stream.match(/^(\/\/|#).*/)) return 'comment';
    if (stream.match(/^"(\\.|[^"\\])*"?|^'(\\.|[^'\\])*'?/)) return 'string';
    if (stream.match(/^@?\d[\w.%]*|^(true|false|null|missing|present|any)\b/)) return 'number';
    // A name after a dot, or before a colon, is never a keyword.
    if (stream.match(/^\.?[\p{L}_][\p{L}\d_]*/u))
      return KEYWORDS.has(stream.current()) && stream.peek() !== ':' ? 'keyword' : null;
    stream.next();
    return null;
  },
});

/** A new line has the indentation of the line above it, and two more blanks after a `{`. */
const indentation = indentService.of((context, offset) => {
  const line = context.state.doc.lineAt(offset);
  const opens = line.text
    .slice(0, offset - line.from)
    .trimEnd()
    .endsWith('{');
  return line.text.search(/\S|$/) + (opens ? 2 : 0);
});

export const ruleLanguage = [tokens, indentation];

export const colours = [
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.keyword, color: 'var(--violet)' },
      { tag: tags.string, color: 'var(--good)' },
      { tag: tags.number, color: 'var(--accent)' },
      { tag: tags.comment, color: 'var(--muted)' },
    ]),
  ),
  EditorView.theme({
    '&': { height: '100%' },
    '&.cm-focused': { outline: '1px solid var(--accent)', outlineOffset: '-1px', borderRadius: '7px' },
    '.cm-scroller': { font: '12.5px/1.6 var(--mono)' },
    '.cm-content': { padding: '8px 0', caretColor: 'var(--text)' },
    '.cm-gutters': { background: 'none', border: 'none', color: 'var(--muted)', padding: '0 4px' },
    '.cm-tooltip, .cm-panels': {
      background: 'var(--surface)',
      color: 'var(--text)',
      border: '1px solid var(--line-strong)',
    },
    '.cm-tooltip': { borderRadius: 'var(--radius)', boxShadow: 'var(--shadow)' },
    '.cm-tooltip-autocomplete > ul > li[aria-selected]': { background: 'var(--accent-soft)', color: 'var(--text)' },
    '.cm-completionDetail': { color: 'var(--muted)', fontStyle: 'normal' },
    '.cm-button, .cm-textfield': { background: 'var(--surface)', color: 'var(--text)' },
    '.description': {
      maxWidth: '420px',
      maxHeight: '260px',
      padding: '4px 8px',
      overflow: 'auto',
      whiteSpace: 'pre-wrap',
    },
  }),
];
