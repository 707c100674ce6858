import type { ReactNode } from "react";
import { unrevertedGroups } from "../../../contract/unreverted-text.ts";
import type { UnrevertedView } from "../../../contract/api/system/views.ts";
import { Links } from "../../components/links.tsx";
import { Code, Sentence, Time } from "../../components/text.tsx";

/** The devices that a halted procedure has left drained. */
export function UnrevertedNotice({ changes }: { readonly changes: readonly UnrevertedView[] }): ReactNode {
  if (changes.length === 0) return null;
  return (
    <div className="notice bad" role="alert">
      <strong>Temporary changes that are not reverted</strong>
      <ul className="lines">
        {unrevertedGroups(changes).map(({ procedure, plan, text, since, next }) => (
          <li key={plan}>
            <Sentence>{text}</Sentence> (since <Time at={since} />
            ). Open <Links to="plans" names={[procedure]} />, or run:
            {next.map(({ purpose, command }) => (
              <div key={command}>
                To {purpose}: <Code>{command}</Code>
              </div>
            ))}
          </li>
        ))}
      </ul>
    </div>
  );
}
