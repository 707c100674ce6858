import { type ReactNode, useState } from "react";
import type { SessionView, SignInRequest } from "../../contract/api/identity.ts";

interface SignInProps extends Pick<SessionView, "methods"> {
  readonly onSubmit: (credential: SignInRequest) => void;
}

export function SignInForm({ methods, onSubmit }: SignInProps): ReactNode {
  const [token, setToken] = useState("");
  return (
    <>
      {methods.includes("oidc") && (
        <a className="button primary" href="/v1/oidc/login">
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
