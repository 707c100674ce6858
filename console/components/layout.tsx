import { type ReactNode, useEffect, useRef } from "react";
import { NavLink, Outlet, useLocation } from "react-router";
import { useInbox } from "../pages/plans/plans-page.tsx";
import { Account } from "../pages/identity/account.tsx";
import { ThemeSelect } from "./theme.tsx";

export function Layout(): ReactNode {
  const { pathname, key } = useLocation();
  const main = useRef<HTMLElement>(null);
  const inbox = useInbox();
  const awaiting = inbox.data?.length ?? 0;
  // After a link, keyboard and screen reader continue at the top of the new page.
  useEffect(() => {
    if (key !== "default") main.current?.focus();
    scrollTo(0, 0);
  }, [pathname]);
  return (
    <>
      <header className="top">
        <a className="skip" href="#main">
          Skip to content
        </a>
        <span className="brand">Tenure</span>
        <nav aria-label="Main">
          {inbox.isEnabled && (
            <NavLink to="/" end>
              Awaiting me {awaiting > 0 && <span className="badge busy">{awaiting}</span>}
            </NavLink>
          )}
          <NavLink to="/plans">Plans</NavLink>
          <NavLink to="/devices">Devices</NavLink>
          <NavLink to="/services">Services</NavLink>
          <NavLink to="/revisions">Revisions</NavLink>
        </nav>
        <ThemeSelect />
        <Account />
      </header>
      {/* The key drops a page's state, so that no comment or review carries over to another plan. */}
      <main id="main" ref={main} tabIndex={-1} key={pathname}>
        <Outlet />
      </main>
    </>
  );
}
