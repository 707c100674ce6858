import type { ReactNode } from "react";
import { Link } from "react-router";
import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";
import { useRoute } from "../../api/queries.ts";
import { api, url } from "../../api/request.ts";
import { faultyField } from "../../components/faulty-field.ts";
import { Loaded } from "../../components/feedback.tsx";
import { FilterField, FilterForm } from "../../components/filter-form.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { ReportDownloads } from "../../components/report-downloads.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Text } from "../../components/text.tsx";
import { queryString, useUrlForm } from "../../components/url-state.ts";
import { DriftNotice, RESULTS, ResultCounts, hasResult, isOfLastReads, scopeQuery } from "./results.tsx";

const CONFIGURATIONS = { "": "Running", false: "Desired" };
const OPTIONS = { "": "Any", ...Object.fromEntries(RESULTS.map((result) => [result, result.replace("-", " ")])) };

function urgency({ rule, counts }: ComplianceReport["rules"][number]): number {
  if (counts.fail > 0) return rule.severity === "error" ? 3 : 2;
  return Number(counts.unknown > 0);
}

export function CompliancePage(): ReactNode {
  const { values, bind, submit } = useUrlForm(["running", "selector", "at", "result"]);
  const query = useRoute("GET /v1/compliance", {
    query: { ...scopeQuery(values), detail: "counts" },
  });
  const apply = (): void => {
    if (!submit()) void query.refetch();
  };
  const subject = isOfLastReads(values) ? "The last read of each device" : "Desired state";
  return (
    <>
      <PageHeader title="Compliance" about={`${subject}, checked against the rules.`}>
        {query.isSuccess && (
          <ReportDownloads
            name="compliance"
            load={(as) => api.text("GET /v1/compliance/file", { query: { ...scopeQuery(values), as } })}
          />
        )}
      </PageHeader>
      <FilterForm label="Compliance filters" action="Check" onSubmit={apply}>
        <FilterField label="Configuration" options={CONFIGURATIONS} {...bind("running", query.error)} />
        <FilterField label="Devices" placeholder="All devices" {...bind("selector", query.error)} />
        <FilterField label="Revision or time" placeholder="Newest" {...bind("at", query.error)} />
        <FilterField label="Result" options={OPTIONS} {...bind("result", query.error)} />
      </FilterForm>
      {faultyField(query.error, values) === undefined && (
        <Loaded query={query}>
          {(report) => (
            <>
              {report.rules.length > 0 && <DriftNotice report={report} />}
              <Card
                title={`Rules at revision ${report.revision}`}
                tools={report.rules.length > 0 && <ResultCounts counts={report.totals} />}
              >
                <Table
                  key={queryString(values)}
                  rows={report.rules
                    .filter(({ counts }) => values.result === "" || hasResult(counts, values.result))
                    .sort((a, b) => urgency(b) - urgency(a))}
                  keyOf={({ rule }) => rule.name}
                  empty={
                    report.rules.length > 0
                      ? "No rule has this result."
                      : "No rules are defined, so nothing is checked. Submit a document of kind compliance with tenure service put."
                  }
                  columns={{
                    Rule: ({ rule }) => (
                      <Link to={url`/compliance/${rule.name}` + queryString(values)}>
                        <Name>{rule.name}</Name>
                      </Link>
                    ),
                    Results: ({ counts }) => <ResultCounts counts={counts} />,
                    Severity: ({ rule }) => rule.severity,
                    Description: ({ rule }) => rule.description !== undefined && <Text>{rule.description}</Text>,
                  }}
                />
              </Card>
            </>
          )}
        </Loaded>
      )}
    </>
  );
}
