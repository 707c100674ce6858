import type { ReactNode } from "react";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { Facts } from "../../components/facts.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";

/** Bookkeeping, which few readers need. */
export function ChangeDetails({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const { revision, services, commitAuthors = [] } = plan;
  const workflows = Object.entries({ "The change": plan.change?.workflowUrl, "This plan": plan.workflowUrl });
  const links = workflows.filter(([, address]) => address !== undefined);
  return (
    <details className="card fold">
      <summary>Details</summary>
      <Facts
        facts={{
          Summary: shownTitle(plan) === plan.title ? undefined : plan.title,
          Plan: plan.plan,
          Services: services.length === 0 ? undefined : <Links to="services" names={services} />,
          "Commit authors": commitAuthors.length === 0 ? undefined : commitAuthors.join(", "),
          Result: revision === undefined ? undefined : <RevisionLink revision={revision} />,
          Digest: <code className="digest">{plan.digest}</code>,
          "In Temporal":
            links.length === 0
              ? undefined
              : links.map(([label, address]) => (
                  <div key={label}>
                    <a href={address} target="_blank" rel="noreferrer">
                      {label}
                    </a>
                  </div>
                )),
        }}
      />
    </details>
  );
}
