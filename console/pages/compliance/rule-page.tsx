import type { ReactNode } from "react";
import { Link, useParams } from "react-router";
import type { DeviceResultView, RuleView } from "../../../contract/api/compliance/views.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { waiverEnd } from "../../../services/documents/rules/rule-types.ts";
import { useRoute } from "../../api/queries.ts";
import { Facts } from "../../components/facts.tsx";
import { Badge, Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { Search, StateSelect, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Code, Name, Path, Sentence } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { DriftNotice, RESULTS, ResultBadge, ResultCounts, scopeQuery } from "./results.tsx";
import { Violations } from "./violations.tsx";
import { approvalText } from "../../../contract/attribution.ts";

export function RulePage(): ReactNode {
  const { name = "" } = useParams();
  const [[selector], [at]] = [useFilter("selector"), useFilter("at")];
  const query = useRoute("GET /v1/compliance", { query: { ...scopeQuery(selector, at), rule: name } });
  const found = query.data?.rules[0];
  const about = query.data && (
    <>
      Compliance at revision {query.data.revision}
      {selector !== "" && (
        <>
          {" "}
          of <Code>{selector}</Code>
        </>
      )}
      . {selector + at !== "" && <Link to="?">Show all devices at the newest revision</Link>}
    </>
  );
  return (
    <>
      <PageHeader title={name} status={found && <ResultCounts counts={found.counts} />} about={about} />
      <Loaded query={query}>
        {(report) =>
          found && (
            <>
              <DriftNotice report={report} results={found.results} />
              <Rule rule={found.rule} />
              <Violations results={found.results} />
              <Waivers rule={found.rule} time={report.time} />
              <Devices results={found.results} />
            </>
          )
        }
      </Loaded>
    </>
  );
}

function Rule({ rule }: { readonly rule: RuleView }): ReactNode {
  return (
    <Card title="Rule">
      <Facts
        facts={{
          Description: rule.description,
          Severity: rule.severity,
          Devices: <Code>{rule.devices.join("; ")}</Code>,
          Path: rule.path && <Path>{rule.path}</Path>,
          Resource: rule.resource,
          [rule.forbidden === true ? "Forbidden lines" : "Required lines"]: rule.lines && <pre>{rule.lines}</pre>,
          Where: rule.where && <Code>{rule.where}</Code>,
          Condition: rule.condition && <Code>{rule.condition}</Code>,
          Required: rule.required === true ? "a device without a match fails" : undefined,
          Unique: rule.unique ? <Code>{rule.uniqueBy ?? "value"}</Code> : undefined,
          Shared: rule.shared === undefined ? undefined : <Code>{rule.shared}</Code>,
        }}
      />
    </Card>
  );
}

function Waivers({ rule, time }: { readonly rule: RuleView; readonly time: string }): ReactNode {
  if (rule.waivers.length === 0) return null;
  return (
    <Card title="Waivers">
      <Table
        rows={rule.waivers}
        size={10}
        columns={{
          Devices: ({ devices }) => <Sentence>{devices.join("; ")}</Sentence>,
          Path: ({ path }) => (path === undefined ? "all nodes" : <Path>{path}</Path>),
          Reason: ({ reason }) => <Sentence>{reason}</Sentence>,
          Approval: ({ approvers }) => <Sentence>{approvalText(approvers)}</Sentence>,
          Expires: ({ expires }) => (
            <>
              <Name>{expires}</Name> {waiverEnd(expires) <= Date.parse(time) && <Badge state="expired" />}
            </>
          ),
        }}
      />
    </Card>
  );
}

function statesOf({ result, violations }: DeviceResultView): readonly string[] {
  return violations.some(({ waiver }) => waiver !== undefined) ? [result, "waived"] : [result];
}

function Devices({ results }: { readonly results: readonly DeviceResultView[] }): ReactNode {
  const [search, setSearch] = useFilter("q");
  const [result, setResult] = useFilter("result");
  const rank = (each: DeviceResultView): number => RESULTS.findIndex((state) => statesOf(each).includes(state));
  const rows = results
    .filter((each) => (result === "" || statesOf(each).includes(result)) && matches(search, [each.device]))
    .sort((a, b) => rank(a) - rank(b) || compareNames(a.device, b.device));
  const tools = (
    <>
      <Search label="Filter by device" value={search} onChange={setSearch} />
      <StateSelect label="Result" states={RESULTS} value={result} onChange={setResult} />
    </>
  );
  return (
    <Card title="Devices" tools={tools}>
      <Table
        key={`${result} ${search}`}
        rows={rows}
        size={20}
        keyOf={({ device }) => device}
        empty={results.length > 0 ? "No device matches the filters." : "The rule selects no device."}
        columns={{
          Device: ({ device }) => <Links to="devices" names={[device]} />,
          Result: (each) => (
            <span className="row">
              {statesOf(each).map((state) => (
                <ResultBadge key={state} result={state} />
              ))}
            </span>
          ),
          Details: ({ reason, violations, omitted = 0 }) => {
            const count = violations.length + omitted;
            const text = [count > 0 ? counted(count, "violation") : [], reason ?? []].flat().join("; ");
            return text !== "" && <Sentence>{text}</Sentence>;
          },
        }}
      />
    </Card>
  );
}
