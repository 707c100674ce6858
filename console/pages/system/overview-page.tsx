/** What needs this person, the state of the network, what is coming, and what has changed. */
import type { ReactNode } from "react";
import { Link } from "react-router";
import { counted } from "../../../plan/text/value-text.ts";
import { useRoute } from "../../api/queries.ts";
import { Loaded, Notice, errorLines } from "../../components/feedback.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { ChangeItem } from "./change-item.tsx";
import { ComingCard } from "./coming-card.tsx";
import { NeedsYouCard, REFRESH } from "./needs-you-card.tsx";
import { NetworkCard } from "./network-card.tsx";
import { RejectedCard } from "./rejected-card.tsx";

export function OverviewPage(): ReactNode {
  const status = useRoute("GET /v1/status", {}, REFRESH);
  const unfinished = useRoute("GET /v1/plans", { query: { state: "unfinished" } }, REFRESH);
  const recent = useRoute("GET /v1/plans", { query: { per: "change", limit: 5 } }, REFRESH);
  // After a failed refresh the old data would say that all is well.
  const known = status.isSuccess ? status.data : undefined;
  const error = status.error ?? unfinished.error;
  return (
    <>
      <PageHeader title="Overview" about={known && `${counted(known.devices.length, "device")}.`} />
      <Notice tone="bad" title="Cannot load the status" lines={error ? errorLines(error) : []} />
      <NeedsYouCard status={status} />
      <RejectedCard />
      <NetworkCard status={status} unfinished={unfinished} />
      <ComingCard status={known} unfinished={unfinished.isSuccess ? unfinished.data : []} />
      <Card title="Recent changes" tools={<Link to="/plans">All changes</Link>}>
        <Loaded query={recent}>
          {(plans) =>
            plans.length === 0 ? (
              <p className="padded muted">No changes yet.</p>
            ) : (
              <ul className="items">
                {plans.toReversed().map((plan) => (
                  <ChangeItem key={plan.plan} plan={plan} />
                ))}
              </ul>
            )
          }
        </Loaded>
      </Card>
    </>
  );
}
