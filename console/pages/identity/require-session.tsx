import { type ReactNode, useEffect } from "react";
import { useLocation, useNavigate } from "react-router";
import { Failure, Loaded } from "../../components/feedback.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { useSession, useSessionChange } from "./session.ts";
import { SignInForm } from "./sign-in-form.tsx";

/** Redeems the code of a sign-in link, and shows the sign-in page until there is a user. */
export function RequireSession({ children }: { readonly children: ReactNode }): ReactNode {
  const session = useSession();
  const change = useSessionChange();
  const navigate = useNavigate();
  const code = new URLSearchParams(useLocation().hash.slice(1)).get("code");
  useEffect(() => {
    if (code === null) return;
    void navigate({ hash: "" }, { replace: true });
    change.mutate({ code });
  }, [code]);
  if (code !== null || change.isPending || session.isPending) return null;
  if (session.data?.user !== undefined) return children;
  return (
    <main className="sign-in">
      <span className="brand">Tenure</span>
      <div className="card padded stack">
        <PageHeader title="Sign in" />
        <Failure error={change.error} />
        <Loaded query={session}>{({ methods }) => <SignInForm methods={methods} onSubmit={change.mutate} />}</Loaded>
      </div>
    </main>
  );
}
