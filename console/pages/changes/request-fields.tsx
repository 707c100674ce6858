/** The title, ticket and window, which every form that requests a change ends with. */
import type { ReactNode } from "react";
import { TextField } from "../../components/text-field.tsx";
import { orUndefined } from "../../components/url-state.ts";
import { type TypedWindow, WindowFields } from "../plans/window-fields.tsx";

/** Named as in the body of a request. */
export interface RequestDetails extends TypedWindow {
  readonly title?: string | undefined;
  readonly comment?: string | undefined;
}

/** Without the fields that are blank. */
export function requestBody({ title, comment, at, until }: RequestDetails): RequestDetails {
  const filled = (text = ""): string | undefined => orUndefined(text.trim());
  return { title: filled(title), comment: filled(comment), at: filled(at), until: filled(until) };
}

interface FieldsProps {
  readonly value: RequestDetails;
  readonly onChange: (details: RequestDetails) => void;
}

export function RequestFields({ value, onChange }: FieldsProps): ReactNode {
  return (
    <>
      <LabelFields value={value} onChange={onChange} />
      <WindowFields value={value} onChange={(window) => onChange({ ...value, ...window })} />
      <p className="hint">Without a start, the change is applied when it is approved and no calendar holds it back.</p>
    </>
  );
}

export function LabelFields({ value, onChange }: FieldsProps): ReactNode {
  return (
    <div className="form-row">
      <TextField
        label="Title"
        placeholder="Optional: Tenure writes one"
        maxLength={120}
        value={value.title ?? ""}
        onChange={(title) => onChange({ ...value, title })}
      />
      <TextField
        label="Ticket"
        placeholder="e.g. CHG-1042"
        maxLength={1000}
        value={value.comment ?? ""}
        onChange={(comment) => onChange({ ...value, comment })}
      />
    </div>
  );
}
