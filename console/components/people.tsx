import type { ReactNode } from "react";
import type { RevisionLine } from "../../contract/api/history/views.ts";
import { Name } from "./text.tsx";

interface PeopleProps {
  readonly actor: string | undefined;
  readonly of: Pick<RevisionLine, "requestedBy" | "plannedAgainBy" | "agent" | "approvers">;
}

/** The person behind a change, above its approvers. */
export function People({ actor, of }: PeopleProps): ReactNode {
  const { requestedBy = actor, plannedAgainBy, agent, approvers = [] } = of;
  return (
    <>
      <Name>{requestedBy}</Name>
      {requestedBy !== actor && (
        <span className="muted">
          {plannedAgainBy === undefined ? " via " : ", planned again by "}
          <Name>{plannedAgainBy ?? actor}</Name>
        </span>
      )}
      <AgentMark agent={agent} />
      {approvers.map((name) => (
        <div key={name} className="muted">
          approved by <Name>{name}</Name>
        </div>
      ))}
    </>
  );
}

export function AgentMark({ agent }: { readonly agent: string | undefined }): ReactNode {
  if (agent === undefined) return null;
  return (
    <>
      {" "}
      <span className="badge warn">agent {agent}</span>
    </>
  );
}
