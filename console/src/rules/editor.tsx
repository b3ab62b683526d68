import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { Problem } from '../ui/feedback.tsx';
import type { TextEditor } from './codemirror.ts';

interface EditorProps {
  text: string;
  /** Undefined while the text is being checked: the old marks then stay. */
  diagnostics: readonly Schema<'Diagnostic'>[] | undefined;
  /** Without it, the text is read-only. */
  onChange: ((text: string) => void) | undefined;
}

/** An editor for the rule language. It loads CodeMirror when it is first shown. */
export function Editor({ text, diagnostics, onChange }: EditorProps) {
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<TextEditor | undefined>(undefined);
  const changed = useRef(onChange);
  changed.current = onChange;
  const { data: library, error } = useLoad(() => import('./codemirror.ts'), []);
  const editable = onChange !== undefined;
  useLayoutEffect(() => {
    if (!library || !host.current) return;
    const created = new library.TextEditor(host.current, text, editable ? (it) => changed.current?.(it) : undefined);
    editor.current = created;
    return () => created.close();
  }, [library, editable]);
  useLayoutEffect(() => editor.current?.show(text), [text]);
  useLayoutEffect(() => diagnostics && editor.current?.mark(diagnostics), [library, editable, diagnostics]);
  return (
    <>
      <Problem error={error} />
      <div ref={host} class="editor" />
    </>
  );
}
