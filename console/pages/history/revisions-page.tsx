import type { ReactNode } from "react";
import { useSearchParams } from "react-router";
import type { RevisionLine } from "../../../contract/api/history/views.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { CursorPager } from "../../components/cursor-pager.tsx";
import { Loaded } from "../../components/feedback.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Sentence, Time } from "../../components/text.tsx";
import { Commit } from "../../components/commit-link.tsx";
import { shownReason } from "../../../contract/attribution.ts";
import { People } from "../../components/people.tsx";

const LIMIT = 50;

export function RevisionsPage(): ReactNode {
  const to = useSearchParams()[0].get("to");
  const query = { limit: LIMIT, to: to === null ? undefined : Number(to) };
  return (
    <>
      <PageHeader title="Revisions" about="Every change of desired state, newest first." />
      <Loaded query={useRoute("GET /v1/revisions", { query }, POLL)}>
        {(revisions) => {
          const older = Math.min(...revisions.map(({ revision }) => revision)) - 1;
          return (
            <div className="card">
              <RevisionTable revisions={revisions} />
              <CursorPager name="to" next={revisions.length === LIMIT && older > 0 ? older : undefined} />
            </div>
          );
        }}
      </Loaded>
    </>
  );
}

export function RevisionTable({ revisions }: { readonly revisions: readonly RevisionLine[] }): ReactNode {
  return (
    <Table
      rows={revisions.toSorted((a, b) => b.revision - a.revision)}
      empty="No revisions. The first import creates one."
      columns={{
        Revision: ({ revision }) => <RevisionLink revision={revision} />,
        Cause: ({ cause, why }) => (
          <>
            <Sentence>{shownReason(cause, why) ?? cause.kind}</Sentence>
            {"commit" in cause && <Commit commit={cause.commit} />}
          </>
        ),
        Plan: ({ cause }) => "plan" in cause && <Links to="plans" names={[cause.plan]} />,
        Devices: ({ devices }) => <Links to="devices" names={devices} most={1} />,
        By: (line) => <People actor={line.actor} of={line} />,
        Time: ({ time }) => <Time at={time} />,
      }}
    />
  );
}
