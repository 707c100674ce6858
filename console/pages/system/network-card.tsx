import type { ReactNode } from "react";
import { Link } from "react-router";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { useRoute } from "../../api/queries.ts";
import { Loading, Notice, errorLines } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { NoDevices } from "../devices/add/add-link.tsx";
import { useNotInGit } from "../devices/device-status.tsx";
import { OverrideTable } from "../services/overrides.tsx";
import type { OverviewQueries } from "./needs-you-card.tsx";
import { COUNTERS, type NetworkFacts, goodNews } from "./network-counts.ts";
import { OriginDetails } from "./origin-details.tsx";

export function NetworkCard({ status, unfinished }: OverviewQueries): ReactNode {
  const git = useNotInGit();
  const compliance = useRoute("GET /v1/compliance", { query: { detail: "counts" } }, { refetchInterval: 60_000 });
  const facts: NetworkFacts = {
    status: status.isSuccess ? status.data : undefined,
    git: git.isSuccess ? git.data : undefined,
    compliance: compliance.isSuccess ? compliance.data : undefined,
    unfinished: unfinished.isSuccess ? unfinished.data : undefined,
  };
  const good = goodNews(facts);
  return (
    <Card title="Network" tools={<Link to="/devices">All devices</Link>}>
      {status.isError && <p className="notice warn">The state of the devices and services is unknown.</p>}
      <Notice tone="warn" title="Cannot compare with Git" lines={git.error ? errorLines(git.error) : []} />
      <Notice
        tone="warn"
        title="Cannot check compliance"
        lines={compliance.error ? errorLines(compliance.error) : []}
      />
      <Counts facts={facts} />
      {good.length > 0 && <p className="good-news">{good.join(" ")}</p>}
      {facts.status?.devices.length === 0 && (
        <p className="empty">
          <NoDevices />
        </p>
      )}
      {[status, git, compliance].some(({ isPending }) => isPending) && <Loading />}
      {facts.status !== undefined && <Folds status={facts.status} />}
    </Card>
  );
}

function Counts({ facts }: { readonly facts: NetworkFacts }): ReactNode {
  const counts = COUNTERS.map((counter) => ({ ...counter, count: counter.of(facts)?.length ?? 0 }));
  return (
    <ul className="counts">
      {counts
        .filter(({ count }) => count > 0)
        .map(({ label, noun, tone, to, count }) => (
          <li key={to}>
            <Link to={to} className={tone}>
              <span>{label}</span> <strong>{counted(count, noun)}</strong>
            </Link>
          </li>
        ))}
    </ul>
  );
}

function Folds({
  status: { origins = [], overrides = [], overrideCount = 0 },
}: {
  readonly status: StatusView;
}): ReactNode {
  return (
    <>
      {origins.map((each) => (
        <OriginDetails key={each.origin} status={each} />
      ))}
      {overrides.length > 0 && (
        <details className="fold">
          <summary>{counted(overrideCount, "overridden node")}</summary>
          <OverrideTable overrides={overrides} showsService />
          {overrideCount > overrides.length && (
            <p className="padded muted">
              And {overrideCount - overrides.length} more. The page of a service lists all of its own.
            </p>
          )}
        </details>
      )}
    </>
  );
}
