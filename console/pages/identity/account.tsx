import type { ReactNode } from "react";
import { rolesText } from "../../../model/scoped-roles.ts";
import { Failure } from "../../components/feedback.tsx";
import { Name } from "../../components/text.tsx";
import { useSession, useSessionChange } from "./session.ts";

export function Account(): ReactNode {
  const user = useSession().data?.user;
  const change = useSessionChange();
  return (
    <>
      <strong title={user && `${user.name}: ${rolesText(user)}`}>
        <Name>{user?.name}</Name>
      </strong>
      {user?.scopedRoles && (
        <span className="muted">
          <Name>{rolesText({ roles: [], scopedRoles: user.scopedRoles })}</Name>
        </span>
      )}
      <button type="button" onClick={() => change.mutate("sign-out")}>
        Sign out
      </button>
      <Failure error={change.error} />
    </>
  );
}
