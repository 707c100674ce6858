import type { ReactNode } from "react";
import type { RevisionLine } from "../../contract/api/history/views.ts";
import { Name } from "./text.tsx";

interface PeopleProps {
  readonly actor: string | undefined;
  readonly of: Pick<RevisionLine, "requestedBy" | "approvers">;
}

/** The person behind a change, above its approvers. */
export function People({ actor, of: { requestedBy = actor, approvers = [] } }: PeopleProps): ReactNode {
  return (
    <>
      <Name>{requestedBy}</Name>
      {requestedBy !== actor && (
        <span className="muted">
          {" "}
          via <Name>{actor}</Name>
        </span>
      )}
      {approvers.map((name) => (
        <div key={name} className="muted">
          approved by <Name>{name}</Name>
        </div>
      ))}
    </>
  );
}
