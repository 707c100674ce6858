import type { ReactNode } from "react";
import { Link } from "react-router";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { distinctReasons } from "../../../plan/review/redundant-status.ts";
import { url } from "../../api/request.ts";
import { Commit } from "../../components/commit-link.tsx";
import { Notice } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { People } from "../../components/people.tsx";
import { Name, Time } from "../../components/text.tsx";
import { ChangeStatus, PlanLink, isCurrent, teamClock } from "./change-status.tsx";
import { shownState, statusSentence } from "./plan-labels.ts";

interface HeaderProps {
  readonly plan: PlanDetail;
  readonly isNew: boolean;
  readonly children: ReactNode;
}

export function ChangeHeader({ plan, isNew, children }: HeaderProps): ReactNode {
  const state = shownState(plan);
  const sentence = (isCurrent(plan) ? statusSentence(plan, teamClock()) : undefined) ?? "";
  const reasons = distinctReasons(plan).reasons.filter((reason) => !sentence.includes(reason));
  const isAnnounced = isNew && plan.state === "waiting" && plan.change?.status === "needs-approval";
  return (
    <>
      <PageHeader
        title={shownTitle(plan)}
        reason={plan.comment}
        status={<ChangeStatus plan={plan} />}
        about={<About plan={plan} />}
      >
        {children}
      </PageHeader>
      {isAnnounced && (
        <p className="notice warn" role="alert">
          <strong>This change has a new plan, which needs approval.</strong> The page now shows the new plan. It may
          differ from the one that you have read.
        </p>
      )}
      {isCurrent(plan) ? <AwaitedParts plan={plan} /> : <WholeChange plan={plan} />}
      <Notice
        tone={state === "applied" ? "good" : "warn"}
        title={state === "stale" ? "This plan is out of date" : "Reason"}
        lines={reasons}
      />
    </>
  );
}

function About({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const isFirst = (plan.change?.id ?? plan.plan) === plan.plan;
  const { reverts = plan.reverts, revertedBy } = plan.change ?? {};
  return (
    <>
      {plan.isProcedure === true ? "Procedure" : "Change"} <Name>{plan.change?.id ?? plan.plan}</Name>, requested by{" "}
      <People actor={plan.author} of={{ ...plan, approvers: [] }} />
      {isFirst ? " on " : `, with plan ${plan.plan} of `}
      <Time at={plan.opened} />
      <Commit commit={plan.commit} />
      {reverts !== undefined && (
        <>
          . It reverts <Links to="plans" names={[reverts]} />
        </>
      )}
      {revertedBy !== undefined && (
        <>
          . It was reverted by <Links to="plans" names={[revertedBy]} />
        </>
      )}
    </>
  );
}

function WholeChange({ plan: { plan, stepOf, change } }: { readonly plan: PlanDetail }): ReactNode {
  const device = change?.plans.find((each) => each.plan === plan)?.device;
  const part = device === undefined ? "This is not the current plan of its change." : `This is the plan for ${device}.`;
  return (
    <p className="notice busy">
      {stepOf === undefined ? part : `This is a step of procedure ${stepOf}.`}{" "}
      <Link to={url`/plans/${change?.plan ?? plan}`}>Open the change as it stands now</Link>
    </p>
  );
}

/** A step, or a device that missed the change, has a plan of its own, which can need another approval. */
function AwaitedParts({ plan: { change, procedure, state } }: { readonly plan: PlanDetail }): ReactNode {
  if (change?.status !== "needs-approval" || state === "waiting") return null;
  const devices = change.plans.filter((each) => each.role === "late" && each.state === "waiting");
  const step = procedure?.steps.findLast((each) => each.plan !== undefined && each.state !== "done");
  const parts = [
    ...devices.map(({ plan, device = "" }) => ({ plan, name: device })),
    ...(step?.plan === undefined ? [] : [{ plan: step.plan, name: `step ${step.number}` }]),
  ];
  if (parts.length === 0) return null;
  return (
    <div className="notice warn" role="alert">
      <strong>A part of this change needs a new approval</strong>
      <ul className="lines">
        {parts.slice(0, 20).map(({ plan, name }) => (
          <li key={plan}>
            <PlanLink plan={plan}>Review the plan for {name}</PlanLink>
          </li>
        ))}
      </ul>
    </div>
  );
}
