import { type ReactNode, useEffect, useState } from "react";
import { useLocation, useNavigate } from "react-router";
import { Failure, Loaded } from "../../components/feedback.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { useSession, useSessionChange } from "./session.ts";
import type { SignInRequest } from "../../../contract/api/identity/requests.ts";
import type { SessionView } from "../../../contract/api/identity/views.ts";
import { url } from "../../api/request.ts";
import { forgetUsers } from "./user-storage.ts";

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
  const user = session.data?.user?.name;
  useEffect(() => {
    if (user !== undefined) forgetUsers({ except: user });
  }, [user]);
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

interface SignInProps extends Pick<SessionView, "methods"> {
  readonly onSubmit: (credential: SignInRequest) => void;
}

function SignInForm({ methods, onSubmit }: SignInProps): ReactNode {
  const [token, setToken] = useState("");
  const { pathname, search } = useLocation();
  // The server takes at most 500 characters.
  const page = (pathname + search).length <= 500 ? pathname + search : pathname;
  return (
    <>
      {methods.includes("oidc") && (
        <a className="button primary" href={url`/v1/oidc/login?page=${page}`}>
          Sign in with single sign-on
        </a>
      )}
      {methods.includes("token") && (
        <form className="stack" action={() => onSubmit({ token })}>
          <label>
            Personal token
            <input
              type="password"
              autoComplete="off"
              required
              onChange={({ target }) => setToken(target.value.trim())}
            />
          </label>
          <button type="submit" className="primary">
            Sign in
          </button>
        </form>
      )}
      <p className="muted">
        For a sign-in link, run <code>tenure console</code>.
      </p>
    </>
  );
}
