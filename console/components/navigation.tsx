import { type ReactNode, useState } from "react";
import { Link, NavLink, useLocation } from "react-router";
import { Account } from "../pages/identity/account.tsx";
import { useInbox } from "../pages/plans/plans-page.tsx";
import { ProposeLink } from "../pages/propose/propose-link.tsx";
import { ThemeSelect } from "./theme.tsx";

/** Addresses by link text, in groups. */
const GROUPS = {
  Work: { Changes: "/plans", Calendar: "/calendar" },
  Network: { Devices: "/devices", Services: "/services", Search: "/search", Compliance: "/compliance" },
  History: { Reports: "/reports", Revisions: "/revisions", "Audit log": "/audit" },
  Library: { Definitions: "/definitions", Pools: "/pools" },
};

/** On a narrow screen the pages and the account are behind a button, and the inbox stays in view. */
export function Navigation(): ReactNode {
  const { key } = useLocation();
  // Any navigation changes the key, and so closes the menu.
  const [openAt, setOpenAt] = useState<string>();
  const open = openAt === key;
  if (openAt !== undefined && !open) setOpenAt(undefined);
  const inbox = useInbox();
  const awaiting = inbox.isSuccess ? inbox.data.length : 0;
  const inboxLink = (className: string): ReactNode =>
    inbox.isEnabled && (
      <NavLink to="/inbox" className={className}>
        Awaiting me {awaiting > 0 && <span className="badge busy">{awaiting}</span>}
        {inbox.isError && <span className="badge warn">unknown</span>}
      </NavLink>
    );
  return (
    <header className="top" data-open={open}>
      <a className="skip" href="#main">
        Skip to content
      </a>
      <Link className="brand" to="/">
        Tenure
      </Link>
      {inboxLink("bar-only")}
      <button
        type="button"
        className="bar-only"
        aria-expanded={open}
        aria-controls="pages account"
        onClick={() => {
          setOpenAt(open ? undefined : key);
        }}
      >
        Menu
      </button>
      <nav id="pages" aria-label="Main">
        <ProposeLink isPrimary />
        <NavLink to="/" end>
          Overview
        </NavLink>
        {inboxLink("sidebar-only")}
        {Object.entries(GROUPS).map(([group, pages]) => (
          <div key={group} role="group" aria-label={group}>
            <span aria-hidden>{group}</span>
            {Object.entries(pages).map(([name, to]) => (
              <NavLink key={to} to={to}>
                {name}
              </NavLink>
            ))}
          </div>
        ))}
      </nav>
      <div id="account">
        <ThemeSelect />
        <Account />
      </div>
    </header>
  );
}
