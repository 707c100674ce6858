/** The label, hint and problems around a control. */
import { type ReactNode, createContext, use } from "react";
import { Text } from "../../../components/text.tsx";
import type { FieldPath } from "../../../../services/review/parameter-secrets.ts";
import type { Problem } from "./instance-draft.ts";

export const Problems = createContext<readonly Problem[]>([]);

export function fieldId(path: FieldPath): string {
  return ["field", ...path.map((step) => encodeURIComponent(String(step).toWellFormed()))].join("/");
}

/** List positions count from 1, as the entries are labelled. */
export function pathLabel(path: FieldPath): string {
  return path.map((step) => (typeof step === "number" ? String(step + 1) : step)).join(" ");
}

function useProblems(path: FieldPath, reach: "own" | "below"): readonly string[] {
  return use(Problems).flatMap((problem) => {
    const rest = problem.path.slice(path.length);
    const isHere = path.every((step, index) => String(step) === String(problem.path[index]));
    if (!isHere || (reach === "own" && rest.length > 0)) return [];
    return rest.length === 0 || path[0] === "targets" ? problem.message : `${pathLabel(rest)}: ${problem.message}`;
  });
}

interface ControlAttributes {
  readonly id: string;
  readonly "aria-invalid": boolean;
  readonly "aria-required": boolean;
  readonly "aria-describedby": string;
}

export function useControl(path: FieldPath, required = false): ControlAttributes {
  const id = fieldId(path);
  const isInvalid = useProblems(path, "below").length > 0;
  return { id, "aria-invalid": isInvalid, "aria-required": required, "aria-describedby": `${id}:notes` };
}

interface FieldProps {
  readonly path: FieldPath;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly required?: boolean | undefined;
  readonly children: ReactNode;
}

export function Field({ path, label, hint, required, children }: FieldProps): ReactNode {
  return (
    <div className="field">
      <label htmlFor={fieldId(path)}>
        <Label label={label} required={required} />
      </label>
      {children}
      <Notes path={path} hint={hint} reach="below" />
    </div>
  );
}

export function Group({ path, label, hint, required, children }: FieldProps): ReactNode {
  const id = fieldId(path);
  return (
    <fieldset id={id} className="field group" tabIndex={-1} aria-describedby={`${id}:notes`}>
      <legend>
        <Label label={label} required={required} />
      </legend>
      <Notes path={path} hint={hint} reach="own" />
      <div className="fields">{children}</div>
    </fieldset>
  );
}

function Label({ label, required = false }: Pick<FieldProps, "label" | "required">): ReactNode {
  return (
    <>
      <Text>{label}</Text>
      {required && <span className="required" aria-hidden="true" />}
    </>
  );
}

function Notes({
  path,
  hint = "",
  reach,
}: Pick<FieldProps, "path" | "hint"> & { readonly reach: "own" | "below" }): ReactNode {
  const problems = useProblems(path, reach);
  if (hint === "" && problems.length === 0) return null;
  return (
    <div id={`${fieldId(path)}:notes`}>
      {problems.map((message, index) => (
        <p key={index} className="field-errors">
          <Text>{message}</Text>
        </p>
      ))}
      {hint !== "" && (
        <p className="hint">
          <Text>{hint}</Text>
        </p>
      )}
    </div>
  );
}
