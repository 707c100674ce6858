import type { ReactNode } from "react";
import { TimeField } from "../../components/time-field.tsx";
import { orUndefined } from "../../components/url-state.ts";

/** As for `--at` and `--until`. The server reads them. */
export interface TypedWindow {
  readonly at?: string | undefined;
  readonly until?: string | undefined;
}

interface WindowProps {
  readonly value: TypedWindow;
  readonly onChange: (window: TypedWindow) => void;
}

export function WindowFields({ value, onChange }: WindowProps): ReactNode {
  const bound = (name: keyof TypedWindow) => ({
    value: value[name] ?? "",
    onChange: (text: string): void => onChange({ ...value, [name]: orUndefined(text) }),
  });
  return (
    <div className="form-row window">
      <TimeField label="Start" example="sat 22:00" {...bound("at")} />
      <TimeField label="End" example="sun 02:00" {...bound("until")} />
    </div>
  );
}
