import type { ReactNode } from "react";
import { teamZone } from "../../api/time-zone.ts";

/** Local times in the team's zone, as the API reads them. */
export interface TypedWindow {
  readonly at?: string | undefined;
  readonly until?: string | undefined;
}

interface WindowProps {
  readonly value: TypedWindow;
  readonly onChange: (window: TypedWindow) => void;
}

export function WindowFields({ value, onChange }: WindowProps): ReactNode {
  const field = (name: keyof TypedWindow, label: string): ReactNode => (
    <label>
      {label} ({teamZone()})
      <input
        type="datetime-local"
        value={value[name] ?? ""}
        onChange={({ target }) => onChange({ ...value, [name]: target.value === "" ? undefined : target.value })}
      />
    </label>
  );
  return (
    <div className="row">
      {field("at", "Start")}
      {field("until", "End")}
    </div>
  );
}
