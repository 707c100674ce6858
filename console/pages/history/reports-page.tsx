/** The report of `tenure changes --since`. */
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { ChangeReport, ReportOutcome, ReportRow } from "../../../analysis/changes/change-report.ts";
import {
  approversText,
  authorText,
  outcomeText,
  readLines,
  summaryLine,
} from "../../../analysis/changes/report-wording.ts";
import { useRoute } from "../../api/queries.ts";
import { api, url } from "../../api/request.ts";
import { teamZone } from "../../api/time-zone.ts";
import { faultyField } from "../../components/faulty-field.ts";
import { Loaded, Notice } from "../../components/feedback.tsx";
import { FilterField, FilterForm } from "../../components/filter-form.tsx";
import { Links } from "../../components/links.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { ReportDownloads } from "../../components/report-downloads.tsx";
import { Table } from "../../components/table.tsx";
import { Sentence, Time } from "../../components/text.tsx";
import { orUndefined, queryString, useUrlForm } from "../../components/url-state.ts";

const FIELDS = ["since", "until", "selector"] as const;
const DEFAULT_SINCE = "-30d";
const SHOWN_ROWS = 1000;

const TONES: Readonly<Record<ReportOutcome, string>> = {
  applied: "good",
  "not-saved": "bad",
  tested: "",
  accepted: "",
  applying: "busy",
  "rolled-back": "warn",
  "out-of-band": "warn",
  "not-applied": "bad",
  "undo-failed": "bad",
  unknown: "bad",
};

export function ReportsPage(): ReactNode {
  const { values, draft, bind, submit } = useUrlForm(FIELDS);
  const scope = {
    since: values.since || DEFAULT_SINCE,
    until: orUndefined(values.until),
    selector: orUndefined(values.selector),
  };
  const query = useRoute("GET /v1/change-report", { query: { ...scope, limit: SHOWN_ROWS } });
  const isEdited = FIELDS.some((key) => draft[key].trim() !== values[key].trim());
  const apply = (): void => {
    if (!submit()) void query.refetch();
  };
  return (
    <>
      <PageHeader title="Reports" about="Every write to a device and every out-of-band change of a period.">
        <Link className="button" to={`/compliance${queryString({ selector: values.selector })}`}>
          Compliance report
        </Link>
      </PageHeader>
      <FilterForm label="Period and devices" action="Show" onSubmit={apply}>
        <FilterField label="Since" placeholder="30 days ago" {...bind("since", query.error)} />
        <FilterField label="Until" placeholder="e.g. 2030-02-01" {...bind("until", query.error)} />
        <FilterField label="Devices" placeholder="All, or e.g. site=ams" {...bind("selector", query.error)} />
      </FilterForm>
      {faultyField(query.error, values) === undefined && (
        <Loaded query={query}>
          {(report) => <Report key={queryString(values)} report={report} isEdited={isEdited} />}
        </Loaded>
      )}
    </>
  );
}

/** The files have all rows of the period that is shown, even if that ends at a `now` that has passed. */
function Report({ report, isEdited }: { readonly report: ChangeReport; readonly isEdited: boolean }): ReactNode {
  const { since, until, selector, rows, gaps } = report;
  const downloads = (
    <ReportDownloads
      name="changes"
      load={(as) => api.text("GET /v1/change-report/file", { query: { since, until, selector, as } })}
    />
  );
  const missing = gaps.map(({ code, message }) =>
    code === "cut-off" ? `${message} The downloads have all rows.` : message,
  );
  return (
    <Card
      title="Change report"
      tools={isEdited ? <span className="muted">Press Show to apply the filters.</span> : downloads}
    >
      <div className="padded">
        <p>
          <Sentence>{summaryLine(report, teamZone())}</Sentence>
        </p>
        {readLines(report, teamZone()).map((line) => (
          <p key={line} className="hint">
            <Sentence>{line}</Sentence>
          </p>
        ))}
      </div>
      <Notice tone="warn" title="This report is incomplete" lines={missing} />
      {rows.length > 0 && (
        <Table
          rows={rows.toReversed()}
          columns={{
            Change: (row) => <Subject row={row} />,
            Outcome: ({ outcome }) => <span className={`badge ${TONES[outcome]}`}>{outcomeText(outcome)}</span>,
            Devices: ({ devices }) => <Links to="devices" names={devices} most={2} />,
            People: (row) => <People row={row} />,
            Time: ({ time }) => <Time at={time} />,
          }}
        />
      )}
    </Card>
  );
}

function addressOf({ plan, version, devices: [device] }: ReportRow): string | undefined {
  if (plan !== undefined) return url`/plans/${plan}`;
  if (version === undefined || device === undefined) return undefined;
  return url`/devices/${device}?view=compare&from=${version - 1}&to=${version}`;
}

function Subject({ row }: { readonly row: ReportRow }): ReactNode {
  const address = addressOf(row);
  const title = <Sentence>{row.title}</Sentence>;
  return (
    <>
      {address === undefined ? title : <Link to={address}>{title}</Link>}
      <Hint text={row.ticket} />
      <Hint text={row.detail} />
      <Related relation="Reverts" change={row.reverts} />
      <Related relation="Reverted by" change={row.revertedBy} />
    </>
  );
}

function Related({ relation, change }: { readonly relation: string; readonly change: string | undefined }): ReactNode {
  if (change === undefined) return null;
  return (
    <p className="hint">
      {relation} <Links to="plans" names={[change]} />
    </p>
  );
}

function People({ row }: { readonly row: ReportRow }): ReactNode {
  return (
    <>
      <Sentence>{authorText(row)}</Sentence>
      <Hint text={row.approvers.length === 0 ? undefined : `approved by ${approversText(row)}`} />
    </>
  );
}

function Hint({ text }: { readonly text: string | undefined }): ReactNode {
  if (text === undefined) return null;
  return (
    <p className="hint">
      <Sentence>{text}</Sentence>
    </p>
  );
}
