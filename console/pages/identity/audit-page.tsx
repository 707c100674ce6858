import type { ReactNode } from "react";
import { useSearchParams } from "react-router";
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import { useRoute } from "../../api/queries.ts";
import { CursorPager } from "../../components/cursor-pager.tsx";
import { faultyField } from "../../components/faulty-field.ts";
import { Badge, Loaded } from "../../components/feedback.tsx";
import { FilterField, FilterForm } from "../../components/filter-form.tsx";
import { Links } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Sentence, Time } from "../../components/text.tsx";
import { orUndefined, queryString, useUrlForm } from "../../components/url-state.ts";
import { auditActor, entryText } from "../../../contract/attribution.ts";
import { UNVERIFIED, sourceText } from "../../../contract/decision-source.ts";
import { Commit } from "../../components/commit-link.tsx";
import { AgentMark } from "../../components/people.tsx";

const PAGE = 50;
const RESULTS = { "": "Any", ok: "ok", refused: "refused", failed: "failed", started: "started" };

export function AuditPage(): ReactNode {
  const { values, bind, submit } = useUrlForm(["actor", "action", "subject", "search", "result", "since", "until"]);
  const before = useSearchParams()[0].get("before");
  const query = useRoute("GET /v1/audit", {
    query: {
      actor: orUndefined(values.actor),
      action: orUndefined(values.action),
      subject: orUndefined(values.subject),
      search: orUndefined(values.search),
      // The server refuses any other value.
      result: orUndefined(values.result) as AuditEntry["result"] | undefined,
      since: orUndefined(values.since),
      until: orUndefined(values.until),
      before: before === null ? undefined : Number(before),
      // One more than a page shows whether there is a next one.
      limit: PAGE + 1,
    },
  });
  const apply = (): void => {
    if (!submit()) void query.refetch();
  };
  return (
    <>
      <PageHeader title="Audit log" about="Decisions, changes and refused requests, newest first." />
      <FilterForm label="Audit log filters" action="Filter" onSubmit={apply}>
        <FilterField label="Actor" placeholder="Exact name" {...bind("actor", query.error)} />
        <FilterField label="Action" placeholder="e.g. plan" {...bind("action", query.error)} />
        <FilterField label="Subject" placeholder="Exact name or id" {...bind("subject", query.error)} />
        <FilterField label="Text" placeholder="Ticket or title" {...bind("search", query.error)} />
        <FilterField label="Result" options={RESULTS} {...bind("result", query.error)} />
        <FilterField label="Since" placeholder="24h, or a time" {...bind("since", query.error)} />
        <FilterField label="Until" placeholder="1h, or a time" {...bind("until", query.error)} />
      </FilterForm>
      {faultyField(query.error, values) === undefined && (
        <Loaded query={query}>
          {(entries) => (
            <div className="card">
              <Table
                rows={entries.slice(0, PAGE)}
                keyOf={({ id }) => String(id)}
                empty={queryString(values) === "" ? "No entries." : "No entry matches the filters."}
                columns={{
                  Action: ({ action }) => <Name>{action}</Name>,
                  Result: ({ result }) => <Badge state={result} />,
                  Subject: subjectOf,
                  Actor: actorOf,
                  Detail: detailOf,
                  Time: ({ time }) => <Time at={time} />,
                }}
              />
              <CursorPager name="before" next={entries.length > PAGE ? entries[PAGE - 1]?.id : undefined} />
            </div>
          )}
        </Loaded>
      )}
    </>
  );
}

function subjectOf({ subject }: AuditEntry): ReactNode {
  if (subject === undefined) return null;
  return /^p-[a-z0-9]{8}(?:-\d+)?$/u.test(subject) ? <Links to="plans" names={[subject]} /> : <Name>{subject}</Name>;
}

function detailOf(entry: AuditEntry): ReactNode {
  const text = entryText(entry) ?? entry.code;
  return (
    (text ?? entry.commit) !== undefined && (
      <>
        {text !== undefined && <Sentence>{text}</Sentence>}
        <Commit commit={entry.commit} />
      </>
    )
  );
}

function actorOf(entry: AuditEntry): ReactNode {
  const source = sourceText(entry) ?? entry.address;
  return (
    <>
      {entry.actor !== undefined && <Name>{entry.actor}</Name>}
      {auditActor(entry) !== entry.actor && <div className="muted">{UNVERIFIED}</div>}
      <AgentMark agent={entry.agent} />
      {source !== undefined && (
        <div className="muted">
          <Sentence>{source}</Sentence>
        </div>
      )}
    </>
  );
}
