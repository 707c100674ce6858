/**
 * A time in the team's zone, as for `--at`. The server reads the text. The picker only fills it in, because a
 * half-filled picker has no value, and a change would then start at once.
 */
import { type ReactNode, Suspense, lazy, useId, useRef, useState } from "react";
import { teamZone } from "../api/time-zone.ts";

const TimePicker = lazy(async () => ({ default: (await import("./time-picker.tsx")).TimePicker }));

interface TimeFieldProps {
  readonly label: string;
  readonly example: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
  readonly required?: boolean;
}

export function TimeField({ label, example, value, onChange, required }: TimeFieldProps): ReactNode {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [isPicking, setPicking] = useState(false);
  const close = (): void => {
    setPicking(false);
    input.current?.focus();
  };
  return (
    <div className="form-field time-field">
      <label htmlFor={id}>
        {label} ({teamZone()})
      </label>
      <div className="joined">
        <input
          id={id}
          ref={input}
          placeholder={`e.g. ${example}`}
          maxLength={100}
          autoComplete="off"
          required={required}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
        <button
          type="button"
          aria-label={`Pick a date for ${label.toLowerCase()}`}
          aria-expanded={isPicking}
          onClick={() => setPicking(!isPicking)}
        >
          Pick
        </button>
      </div>
      {isPicking && (
        <Suspense fallback={<p className="muted">Loading…</p>}>
          <TimePicker value={value} onChange={onChange} onClose={close} />
        </Suspense>
      )}
    </div>
  );
}
