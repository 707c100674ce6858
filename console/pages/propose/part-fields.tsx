/** Some devices of a change, the editor of their lines, and the errors in those lines. */
import { type ReactNode, useEffect, useMemo, useRef } from "react";
import { PLACEHOLDER, placeholderLines } from "../../../codec/cli/typed/omit-secrets.ts";
import { DeviceField, SyntaxHint, type Targets } from "./device-field.tsx";
import type { Part } from "./draft.ts";
import { Editor, type EditorHandle } from "./editor.tsx";
import { type Problem, Problems, sourceName } from "./problems.tsx";

const EDITOR_LABEL = "Configuration lines";

interface PartProps {
  readonly part: Part;
  readonly targets: Targets;
  readonly suggested: readonly string[];
  /** Those of the whole change. */
  readonly errors: readonly Problem[];
  readonly errorsTitle: string;
  /** It has just been added. */
  readonly takesFocus: boolean;
  readonly onChange: (fields: Partial<Part>) => void;
  /** Absent for the only part, which cannot be removed. */
  readonly title: string | undefined;
  readonly onRemove: () => void;
}

export function PartFields(props: PartProps): ReactNode {
  const { part, targets, suggested, errors, errorsTitle, takesFocus, title, onChange, onRemove } = props;
  const field = useRef<HTMLInputElement>(null);
  const editor = useRef<EditorHandle>(null);
  useEffect(() => {
    if (takesFocus) field.current?.focus();
  }, [takesFocus]);
  const omitted = placeholderLines(part.text);
  const omissions = useMemo(() => omitted.map(omission), [omitted.join()]);
  const own = useMemo(() => errors.filter(({ source }) => source === sourceName(part.key)), [errors, part.key]);
  const marks = useMemo(() => [...omissions, ...own], [omissions, own]);
  const goTo = (line: number): void => editor.current?.goTo(line);
  return (
    <fieldset className="stack part" aria-label={title}>
      {title !== undefined && (
        <div className="row">
          <strong>{title}</strong>
          <button type="button" aria-label={`Remove ${title.toLowerCase()}`} onClick={onRemove}>
            Remove
          </button>
        </div>
      )}
      <DeviceField
        ref={field}
        value={part.devices}
        onChange={(devices) => onChange({ devices })}
        targets={targets}
        names={suggested}
      />
      <div className="form-field">
        <span className="editor-label" aria-hidden>
          {EDITOR_LABEL}
        </span>
        <Editor
          ref={editor}
          label={EDITOR_LABEL}
          initial={part.text}
          onChange={(text) => onChange({ text })}
          problems={marks}
        />
        <SyntaxHint devices={targets.devices} />
      </div>
      <Problems title="The draft was kept without its secrets" problems={omissions} onGoTo={goTo} />
      <Problems title={errorsTitle} problems={own} onGoTo={goTo} />
    </fieldset>
  );
}

function omission(line: number): Problem {
  return { line, message: `Replace ${PLACEHOLDER} with the secret and the rest of its line.`, advice: [] };
}
