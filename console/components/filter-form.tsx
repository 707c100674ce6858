import { type ReactNode, useId } from "react";
import { ApiError } from "../api/request.ts";
import { errorLines } from "./feedback.tsx";
import { Text } from "./text.tsx";

interface FormProps {
  readonly label: string;
  readonly action: string;
  readonly onSubmit: () => void;
  readonly children: ReactNode;
}

export function FilterForm({ label, action, onSubmit, children }: FormProps): ReactNode {
  return (
    <form
      className="card padded filters"
      role="search"
      aria-label={label}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      {children}
      <button type="submit" className="primary">
        {action}
      </button>
    </form>
  );
}

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly placeholder?: string;
  /** Labels by value. With them the field is a select. */
  readonly options?: Readonly<Record<string, string>>;
  readonly wide?: boolean;
  readonly required?: boolean;
  readonly error: Error | null;
}

export function FilterField({ label, value, onChange, options, wide, error, ...input }: FieldProps): ReactNode {
  const id = useId();
  const expected = error instanceof ApiError ? error.body.diagnostics?.[0]?.expected : undefined;
  const lines =
    error === null ? [] : [...errorLines(error), ...(expected === undefined ? [] : [`Expected ${expected}`])];
  const control = {
    id,
    value,
    onChange: ({ target }: { readonly target: { readonly value: string } }) => {
      onChange(target.value);
    },
    ...(lines.length > 0 && { "aria-invalid": true, "aria-describedby": `${id}-error` }),
  };
  return (
    <div className={wide === true ? "filter wide" : "filter"}>
      <label htmlFor={id}>{label}</label>
      {options === undefined ? (
        <input {...control} {...input} autoCapitalize="none" autoCorrect="off" spellCheck={false} />
      ) : (
        <select {...control}>
          <Options options={options} value={value} />
        </select>
      )}
      {lines.length > 0 && (
        <div id={`${id}-error`} className="filter-error" role="alert">
          {lines.map((line) => (
            <p key={line}>
              <Text>{line}</Text>
            </p>
          ))}
        </div>
      )}
    </div>
  );
}

interface OptionsProps {
  readonly options: Readonly<Record<string, string>>;
  readonly value: string;
}

/** Includes a value from the URL that is not among them: the select must show the filter in effect. */
export function Options({ options, value }: OptionsProps): ReactNode {
  const all = Object.hasOwn(options, value) ? options : { ...options, [value]: value };
  return Object.entries(all).map(([each, label]) => (
    <option key={each} value={each}>
      {label}
    </option>
  ));
}

interface ChoiceProps extends OptionsProps {
  readonly label: string;
  readonly onChange: (value: string) => void;
}

/** A select that applies at once. */
export function Choice({ label, options, value, onChange }: ChoiceProps): ReactNode {
  const id = useId();
  return (
    <span className="row">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={({ target }) => onChange(target.value)}>
        <Options options={options} value={value} />
      </select>
    </span>
  );
}
