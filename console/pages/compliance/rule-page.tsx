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
import { Code, Name, Path, Sentence, Time } from "../../components/text.tsx";
import { queryString, useFilter } from "../../components/url-state.ts";
import { FixButton } from "./fix.tsx";
import { DriftNotice, RESULTS, ResultBadge, ResultCounts, isOfLastReads, scopeQuery, useScope } from "./results.tsx";
import { Violations } from "./violations.tsx";
import { approvalText } from "../../../contract/attribution.ts";

export function RulePage(): ReactNode {
  const { name = "" } = useParams();
  const scope = useScope();
  const { selector, at, running } = scope;
  const isRunning = isOfLastReads(scope);
  const query = useRoute("GET /v1/compliance", { query: { ...scopeQuery(scope), rule: name } });
  const found = query.data?.rules[0];
  const about = query.data && (
    <>
      {isRunning ? "Compliance of the last reads, with the rule" : "Compliance"} at revision {query.data.revision}
      {selector !== "" && (
        <>
          , for <Code>{selector}</Code>
        </>
      )}
      .{" "}
      {selector + at !== "" && (
        <Link to={{ search: queryString({ running }) }}>Show all devices at the newest revision</Link>
      )}
    </>
  );
  return (
    <>
      <PageHeader title={name} status={found && <ResultCounts counts={found.counts} />} about={about}>
        {found !== undefined && found.counts.fail > 0 && <FixButton rule={found.rule} />}
      </PageHeader>
      <Loaded query={query}>
        {(report) =>
          found && (
            <>
              <DriftNotice report={report} results={found.results} />
              <Rule rule={found.rule} />
              <Violations rule={found.rule} results={found.results} isRunning={isRunning} />
              <Waivers rule={found.rule} time={report.time} />
              <Devices results={found.results} isRunning={isRunning} />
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
          "No other": rule.noOther && <pre>{rule.noOther}</pre>,
          "In blocks having": rule.having && <pre>{rule.having}</pre>,
          Where: rule.where && <Code>{rule.where}</Code>,
          Condition: rule.condition && <Code>{rule.condition}</Code>,
          Required: rule.required === true ? "a device without a match fails" : undefined,
          Unique: rule.unique ? <Code>{rule.uniqueBy ?? "value"}</Code> : undefined,
          Shared: rule.shared === undefined ? undefined : <Code>{rule.shared}</Code>,
          Fix: rule.fix?.definition && <Links to="definitions" names={[rule.fix.definition]} />,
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

function Devices(props: { readonly results: readonly DeviceResultView[]; readonly isRunning: boolean }): ReactNode {
  const { results, isRunning } = props;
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
          ...(isRunning && { "Last read": ({ readAt }: DeviceResultView) => <Time at={readAt} /> }),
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
