import { type ReactNode, useEffect, useRef } from "react";
import { counted } from "../../plan/text/value-text.ts";
import { stateWords } from "./feedback.tsx";
import { Options } from "./filter-form.tsx";

interface SearchProps {
  readonly label: string;
  /** For a search that is kept in the URL. */
  readonly value?: string;
  readonly onChange: (text: string) => void;
}

export function Search({ label, value, onChange }: SearchProps): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  // The URL follows the keys with a delay, so it must not overwrite what is being typed.
  useEffect(() => {
    if (value !== undefined && input.current !== null && input.current !== document.activeElement)
      input.current.value = value;
  }, [value]);
  return (
    <input
      ref={input}
      type="search"
      aria-label={label}
      placeholder={label}
      onChange={({ target }) => onChange(target.value.trim())}
    />
  );
}

interface StateSelectProps {
  readonly label?: string;
  readonly states: readonly string[];
  readonly value: string;
  readonly onChange: (state: string) => void;
}

export function StateSelect({ label = "State", states, value, onChange }: StateSelectProps): ReactNode {
  const options = Object.fromEntries(states.map((state) => [state, stateWords(state)]));
  return (
    <select
      aria-label={label}
      value={value}
      onChange={({ target }) => {
        onChange(target.value);
      }}
    >
      <Options options={{ "": `Any ${label.toLowerCase()}`, ...options }} value={value} />
    </select>
  );
}

/** `4 of 200 devices`, or `200 devices` if the filters hide none. */
export function shownOf(shown: number, total: number, noun: string): string {
  return shown === total ? counted(total, noun) : `${shown} of ${counted(total, noun)}`;
}

/** Does each word of the search occur in one of the fields? */
export function matches(search: string, fields: readonly (string | undefined)[]): boolean {
  const text = fields.join(" ").toLowerCase();
  return search.split(/\s+/u).every((word) => text.includes(word.toLowerCase()));
}
