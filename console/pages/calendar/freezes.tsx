/** The list of freezes, and the buttons that start and end one. */
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { FreezeEntry } from "../../../contract/api/calendars/views.ts";
import { api } from "../../api/request.ts";
import { Card } from "../../components/page-header.tsx";
import { Code } from "../../components/text.tsx";
import { queryString, useFilter } from "../../components/url-state.ts";
import { RequestButton } from "../changes/request-button.tsx";
import { useSession } from "../identity/session.ts";
import { EntryItem, freezeEntry } from "./entries.tsx";

/** A role that is limited to a selector is not enough. */
export function useMayFreeze(): boolean {
  return useSession().data?.user?.roles.includes("operator") === true;
}

interface LinkProps {
  /** Without one, it is the page's main button. */
  readonly day?: string;
  readonly children: ReactNode;
}

/** The form starts with the devices of the calendar's filter. */
export function FreezeLink({ day, children }: LinkProps): ReactNode {
  const [devices] = useFilter("devices");
  if (!useMayFreeze()) return null;
  return (
    <Link
      className={day === undefined ? "button primary" : "button"}
      to={`/calendar/freeze${queryString({ day, devices })}`}
    >
      {children}
    </Link>
  );
}

export function Freezes({
  freezes,
  zone,
}: {
  readonly freezes: readonly FreezeEntry[];
  readonly zone: string;
}): ReactNode {
  const current = freezes.filter(({ until }) => Date.parse(until) > Date.now());
  if (current.length === 0) return null;
  return (
    <Card title="Active and coming freezes">
      <ul className="entries">
        {current.map((freeze, index) => (
          <EntryItem key={`${freeze.calendar} ${index}`} entry={freezeEntry(freeze, zone)} zone={zone}>
            <EndFreeze freeze={freeze} />
          </EntryItem>
        ))}
      </ul>
    </Card>
  );
}

function EndFreeze({ freeze }: { readonly freeze: FreezeEntry }): ReactNode {
  if (!useMayFreeze()) return null;
  if (freeze.directory !== undefined)
    return (
      <p className="hint">
        To end it, delete it from its file in <Code>{freeze.directory}</Code>.
      </p>
    );
  if (!freeze.isEndable) return <p className="hint">It can be ended after the earlier freezes of its calendar.</p>;
  return (
    <RequestButton
      label="End this freeze"
      about="Its devices can be changed again."
      hasNoWindow
      send={({ title, comment }) =>
        api.call("POST /v1/freezes/end", { body: { title, comment, names: [freeze.calendar] } })
      }
    />
  );
}
