import type { UseQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import type { StatusName } from "../../../plan/lifecycle/status.ts";
import { freezeLine } from "../../../plan/text/schedule-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { useRoute } from "../../api/queries.ts";
import { Loaded, Notice, errorLines } from "../../components/feedback.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { hasResult } from "../compliance/results.tsx";
import { deviceStates } from "../devices/device-status.tsx";
import { RevisionTable } from "../history/revisions-page.tsx";
import { hasStatus } from "../plans/change-status.tsx";
import { PlanTable, useInbox } from "../plans/plans-page.tsx";
import { OverrideTable } from "../services/overrides.tsx";
import { OriginCard } from "./origin-card.tsx";
import { PlanningCard } from "./planning-card.tsx";
import { ScheduleCard } from "./schedule-card.tsx";
import { UnrevertedNotice } from "./unreverted-notice.tsx";

interface Count<Data> {
  readonly label: string;
  readonly tone: "busy" | "warn" | "bad";
  /** The list of exactly what is counted. */
  readonly to: string;
  readonly of: (data: Data) => readonly unknown[] | undefined;
}

type ChangeCount = Count<readonly PlanSummary[]>;

const changes = (label: string, status: StatusName, tone: ChangeCount["tone"] = "busy"): ChangeCount => ({
  label,
  tone,
  to: `/plans?status=${status}`,
  of: (plans) => plans.filter((plan) => hasStatus(plan, status)),
});
const CHANGES = [
  changes("Needs approval", "needs-approval"),
  changes("Scheduled", "scheduled"),
  changes("Applying", "applying"),
  changes("Pending", "pending", "warn"),
  changes("Needs attention", "needs-attention", "bad"),
];

const devices = (label: string, state: string, tone: "warn" | "bad" = "warn"): Count<StatusView> => ({
  label,
  tone,
  to: `/devices?state=${state}`,
  of: (status) => status.devices.filter((device) => deviceStates(device).includes(state)),
});
const DEVICES = [
  devices("Quarantined", "quarantined", "bad"),
  devices("Drifted", "drift"),
  devices("Not saved", "not-saved"),
  devices("Not checked for drift", "unchecked"),
  devices("Not imported", "not-imported"),
];

const SERVICES: readonly Count<StatusView>[] = [
  { label: "Inconsistent", tone: "warn", to: "/services?state=inconsistent", of: (all) => all.inconsistentServices },
  { label: "Outdated", tone: "warn", to: "/services?state=outdated", of: (all) => all.outdatedServices },
  {
    label: "Waiting for a precondition",
    tone: "busy",
    to: "/services?state=waiting",
    of: (all) => all.waitingServices,
  },
  { label: "Paused", tone: "warn", to: "/services?state=paused", of: (all) => all.pausedServices },
];

const rules = (label: string, result: string, tone: "warn" | "bad" = "warn"): Count<ComplianceReport> => ({
  label,
  tone,
  to: `/compliance?result=${result}`,
  of: (report) => report.rules.filter(({ counts }) => hasResult(counts, result)),
});
const RULES = [
  rules("Violated rules", "fail", "bad"),
  rules("Rules with unknown results", "unknown"),
  rules("Rules with waived violations", "waived"),
];

export function OverviewPage(): ReactNode {
  const status = useRoute("GET /v1/status", {}, { refetchInterval: 10_000 });
  const unfinished = useRoute("GET /v1/plans", { query: { state: "unfinished" } }, { refetchInterval: 10_000 });
  const compliance = useRoute("GET /v1/compliance", { query: { detail: "counts" } }, { refetchInterval: 60_000 });
  const revisions = useRoute("GET /v1/revisions", { query: { limit: 5 } }, { refetchInterval: 10_000 });
  const inbox = useInbox();
  const known = status.isSuccess ? status.data : undefined;
  const { overrides = [], overrideCount = 0 } = known ?? {};
  const failedTasks = known?.upkeep?.flatMap(({ task, error }) => (error === undefined ? [] : `${task}: ${error}`));
  return (
    <>
      <PageHeader
        title="Overview"
        about={known && `${counted(known.devices.length, "device")} at revision ${known.health.revision}.`}
      />
      <Notice tone="bad" title="Cannot load the status" lines={status.error ? errorLines(status.error) : []} />
      <Notice tone="bad" title="Cannot check compliance" lines={compliance.error ? errorLines(compliance.error) : []} />
      {known?.alerts?.map(({ severity, message, details = [], remedy }) => (
        <Notice
          key={message}
          tone={severity === "error" ? "bad" : "warn"}
          title="The server needs attention"
          lines={[message, ...details, ...(remedy === undefined ? [] : [remedy])]}
        />
      ))}
      <Notice tone="busy" title="Freezes" lines={known?.freezes?.map(freezeLine) ?? []} />
      <UnrevertedNotice changes={known?.unreverted ?? []} />
      <Notice
        tone="bad"
        title="Changes that need attention"
        lines={known?.spoiled?.map(({ plan, message }) => `${plan}: ${message}`) ?? []}
      />
      <Notice
        tone="warn"
        title="Late devices"
        lines={
          known?.owed?.map(
            (each) => `Plan ${each.plan} (${each.title}) is pending on ${each.device}: ${each.message}`,
          ) ?? []
        }
      />
      <Notice tone="warn" title="Scheduled tasks that failed" lines={failedTasks ?? []} />
      <Notice
        tone="busy"
        title="No devices yet"
        lines={known?.devices.length === 0 ? ["Add one with tenure device add, then run tenure import."] : []}
      />
      <div className="tiles">
        <Card title="Changes">
          <Counts query={unfinished} counts={CHANGES} />
        </Card>
        <Card title="Devices">
          <Counts query={status} counts={DEVICES} />
        </Card>
        <Card title="Services">
          <Counts query={status} counts={SERVICES} />
        </Card>
        <Card title="Compliance">
          {compliance.isSuccess && compliance.data.rules.length === 0 ? (
            <p className="empty">No rules are defined, so nothing is checked.</p>
          ) : (
            <Counts query={compliance} counts={RULES} />
          )}
        </Card>
      </div>
      {inbox.isEnabled && (
        <Card title="Awaiting me">
          <Loaded query={inbox}>
            {(all) => inbox.isSuccess && <PlanTable plans={all} size={5} empty="No plan needs your approval." />}
          </Loaded>
        </Card>
      )}
      <PlanningCard plans={known?.planning ?? []} />
      <ScheduleCard plans={known?.openPlans ?? []} />
      {known?.origins?.map((each) => (
        <OriginCard key={each.origin} status={each} />
      ))}
      {overrides.length > 0 && (
        <Card title="Overridden nodes" tools={<Link to="/services?state=inconsistent">Inconsistent services</Link>}>
          <OverrideTable overrides={overrides} showsService />
          {overrideCount > overrides.length && (
            <p className="muted">
              And {overrideCount - overrides.length} more. The page of a service lists all of its own.
            </p>
          )}
        </Card>
      )}
      <Card title="Recent changes" tools={<Link to="/revisions">All revisions</Link>}>
        <Loaded query={revisions}>{(all) => <RevisionTable revisions={all} />}</Loaded>
      </Card>
    </>
  );
}

interface CountsProps<Data> {
  readonly query: UseQueryResult<Data>;
  readonly counts: readonly Count<Data>[];
}

/** After a failed refresh the counts are unknown: an old zero would say that all is well. */
function Counts<Data>({ query, counts }: CountsProps<Data>): ReactNode {
  if (query.isPending) return <Loaded query={query}>{() => null}</Loaded>;
  return (
    <ul className="counts">
      {counts.map(({ label, tone, to, of }) => {
        const count = query.isSuccess ? of(query.data)?.length : undefined;
        return (
          <li key={label}>
            <Link to={to}>
              {label}{" "}
              <span className={`badge ${count === undefined ? "" : count === 0 ? "none" : tone}`}>
                {count?.toLocaleString("en") ?? "unknown"}
              </span>
            </Link>
          </li>
        );
      })}
    </ul>
  );
}
