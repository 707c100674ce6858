/**
 * CodeMirror. It is mounted in a shadow root, where it adopts its style sheets; in the document it would add a `style`
 * element, which the Content Security Policy forbids.
 */
import { defaultKeymap, history, historyKeymap, insertNewline } from "@codemirror/commands";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import type { Line, Text } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { type ReactNode, type Ref, useEffect, useImperativeHandle, useRef } from "react";
import { visibleText } from "../../../model/visible-text.ts";
import type { Problem } from "./problems.tsx";

export interface EditorHandle {
  readonly goTo: (line: number) => void;
}

interface EditorProps {
  readonly label: string;
  /** The editor owns its text from then on. */
  readonly initial: string;
  readonly onChange: (text: string) => void;
  /** Their marks move with later edits, until the list is another object. */
  readonly problems: readonly Problem[];
  readonly ref: Ref<EditorHandle>;
}

/** The page's colours reach into the shadow root. The library's marks are `data:` images, which the policy forbids. */
const THEME = EditorView.theme({
  "&": { maxHeight: "60vh" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { overflow: "auto", font: "inherit" },
  ".cm-content, .cm-gutter": { minHeight: "13em" },
  ".cm-content": { caretColor: "var(--text)" },
  ".cm-gutters": { borderColor: "var(--border)", color: "var(--muted)", backgroundColor: "var(--subtle)" },
  ".cm-specialChar": { color: "var(--bad)" },
  ".cm-lintRange-error": {
    backgroundImage: "none",
    backgroundColor: "var(--bad-fill)",
    textDecoration: "underline wavy var(--bad)",
  },
  ".cm-lintRange-active": { backgroundColor: "var(--bad-fill)" },
  ".cm-lint-marker-error": {
    content: "normal",
    width: "0.7em",
    height: "0.7em",
    marginTop: "0.3em",
    borderRadius: "50%",
    backgroundColor: "var(--bad)",
  },
  ".cm-tooltip": { maxWidth: "min(60ch, 90vw)", borderColor: "var(--border)", backgroundColor: "var(--surface)" },
});

const EXTENSIONS = [
  lintGutter(),
  lineNumbers(),
  history(),
  highlightSpecialChars(),
  EditorView.lineWrapping,
  // Tab is not bound, so it leaves the editor. Enter does not indent, because indentation chooses the block of a line.
  keymap.of([{ key: "Enter", run: insertNewline }, ...defaultKeymap, ...historyKeymap]),
  THEME,
];

export function Editor({ label, initial, onChange, problems, ref }: EditorProps): ReactNode {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const listener = useRef(onChange);
  useEffect(() => {
    listener.current = onChange;
  });
  useEffect(() => {
    if (host.current === null) return undefined;
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: "open" });
    const own = [
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) listener.current(state.doc.toString());
      }),
    ];
    const created = new EditorView({ doc: initial, extensions: [EXTENSIONS, own], parent: root, root });
    view.current = created;
    return () => created.destroy();
  }, []);
  useEffect(() => {
    if (view.current !== null) mark(view.current, problems);
  }, [problems]);
  useImperativeHandle(ref, () => ({
    goTo: (line) => {
      const editor = view.current;
      editor?.focus();
      editor?.dispatch({ selection: { anchor: lineOf(editor.state.doc, line).to }, scrollIntoView: true });
    },
  }));
  return <div className="editor" ref={host} />;
}

function mark(view: EditorView, problems: readonly Problem[]): void {
  const marks = problems.flatMap(({ line, message, advice }) => {
    if (line === undefined) return [];
    const { from, to } = lineOf(view.state.doc, line);
    return { from, to, severity: "error", message: visibleText([message, ...advice].join(". ")) } as const;
  });
  view.dispatch(setDiagnostics(view.state, marks));
}

function lineOf(text: Text, line: number): Line {
  return text.line(Math.max(1, Math.min(line, text.lines)));
}
