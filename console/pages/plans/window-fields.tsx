import type { ReactNode } from "react";
import { teamZone } from "../../api/time-zone.ts";

/** As for `--at` and `--until`. The server reads them. */
export interface TypedWindow {
  readonly at?: string | undefined;
  readonly until?: string | undefined;
}

interface WindowProps {
  readonly value: TypedWindow;
  readonly onChange: (window: TypedWindow) => void;
}

/** Text fields, because a half-filled date picker has no value, and the change would then start at once. */
export function WindowFields({ value, onChange }: WindowProps): ReactNode {
  const field = (name: keyof TypedWindow, label: string, example: string): ReactNode => (
    <label>
      {label} ({teamZone()})
      <input
        placeholder={example}
        maxLength={100}
        value={value[name] ?? ""}
        onChange={({ target }) => onChange({ ...value, [name]: target.value === "" ? undefined : target.value })}
      />
    </label>
  );
  return (
    <div className="window">
      {field("at", "Start", "e.g. sat 22:00")}
      {field("until", "End", "e.g. sun 02:00")}
    </div>
  );
}
