import { type ReactNode, Suspense, useEffect, useRef } from "react";
import { Outlet, useLocation } from "react-router";
import { useVersionMismatch } from "../api/server-version.ts";
import { Loading, Notice } from "./feedback.tsx";
import { Navigation } from "./navigation.tsx";
import { PageErrors } from "./page-errors.tsx";

export function Layout(): ReactNode {
  const { pathname, key } = useLocation();
  const mismatch = useVersionMismatch();
  const main = useRef<HTMLElement>(null);
  // After a link, keyboard and screen reader continue at the top of the new page.
  useEffect(() => {
    if (key !== "default") main.current?.focus();
    scrollTo(0, 0);
  }, [pathname]);
  return (
    <div className="frame">
      <Navigation />
      {/* The key drops a page's state, so that no comment or review carries over to another plan. */}
      <main id="main" ref={main} tabIndex={-1} key={pathname}>
        {mismatch !== undefined && <Notice tone="bad" title="The server's version changed" lines={[mismatch]} />}
        <PageErrors>
          <Suspense fallback={<Loading />}>
            <Outlet />
          </Suspense>
        </PageErrors>
      </main>
    </div>
  );
}
