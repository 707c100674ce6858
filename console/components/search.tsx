import type { ReactNode } from "react";

interface SearchProps {
  readonly label: string;
  readonly onChange: (text: string) => void;
}

export function Search({ label, onChange }: SearchProps): ReactNode {
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      onChange={({ target }) => onChange(target.value.trim())}
    />
  );
}

/** Does each word of the search occur in one of the fields? */
export function matches(search: string, fields: readonly (string | undefined)[]): boolean {
  const text = fields.join(" ").toLowerCase();
  return search.split(/\s+/u).every((word) => text.includes(word.toLowerCase()));
}
