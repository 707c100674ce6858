/** The fields beside a resource's `spec` that a refusal asks for. */
import type { ReactNode } from "react";
import { type Consent, type Draft, consentsOf, withConsent } from "./instance-draft.ts";

const TEXTS: Readonly<Record<Consent, { readonly label: string; readonly hint: string }>> = {
  allRoutes: {
    label: "Pass all routes",
    hint: "allRoutes: a new external peer passes all routes in each direction for which it has no policy.",
  },
  wait: {
    label: "Wait for missing configuration",
    hint: "wait: a device that lacks something that this needs, such as a VRF, gets it with a later change.",
  },
};

interface ConsentProps {
  readonly draft: Draft;
  readonly onChange: (fields: Partial<Draft>) => void;
}

export function ConsentFields({ draft, onChange }: ConsentProps): ReactNode {
  const offered = consentsOf(draft);
  if (offered.length === 0) return null;
  return (
    <fieldset className="permissions" aria-label="Resource options">
      {offered.map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={draft.others[name] === true}
            onChange={({ target }) => onChange(withConsent(draft, name, target.checked))}
          />
          <span>
            <strong>{TEXTS[name].label}</strong> <span className="hint">{TEXTS[name].hint}</span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
