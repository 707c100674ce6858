import { Fragment, type ReactNode } from "react";
import { Link } from "react-router";
import { url } from "../api/request.ts";
import { Text } from "./text.tsx";

interface LinksProps {
  readonly to: "plans" | "devices" | "services";
  readonly names: readonly string[];
}

const MOST_LINKS = 12;

export function Links({ to, names }: LinksProps): ReactNode {
  if (names.length === 0) return <span className="muted">none</span>;
  return (
    <>
      {names.slice(0, MOST_LINKS).map((name, index) => (
        <Fragment key={name}>
          {index > 0 && ", "}
          <Link to={url`/${to}/${name}`}>
            <Text>{name}</Text>
          </Link>
        </Fragment>
      ))}
      {names.length > MOST_LINKS && ` and ${names.length - MOST_LINKS} more`}
    </>
  );
}

export function RevisionLink({ revision }: { readonly revision: number }): ReactNode {
  return <Link to={url`/revisions/diff?from=${revision - 1}&to=${revision}`}>revision {revision}</Link>;
}
