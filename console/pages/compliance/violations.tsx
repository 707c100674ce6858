import type { ReactNode } from "react";
import type { DeviceResultView, RuleView, ViolationView } from "../../../contract/api/compliance/views.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { Badge, Notice } from "../../components/feedback.tsx";
import { Links, NodeLink, RevisionLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Search, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Sentence, Text, Time } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { approvalText } from "../../../contract/attribution.ts";
import { People } from "../../components/people.tsx";
import { FixButton } from "./fix.tsx";

interface ViolationsProps {
  readonly rule: RuleView;
  readonly results: readonly DeviceResultView[];
  /** Such a violation may not be in desired state, so it has no node to link to and no revision. */
  readonly isRunning: boolean;
}

export function Violations({ rule, results, isRunning }: ViolationsProps): ReactNode {
  const isOnlyRunning = ({ introduced, untraced }: Pick<ViolationView, "introduced" | "untraced">): boolean =>
    isRunning && (introduced ?? untraced) === undefined;
  const [search, setSearch] = useFilter("violation");
  const all = results.flatMap(({ device, violations }) => violations.map((each) => ({ ...each, device })));
  const omitted = results.reduce((sum, each) => sum + (each.omitted ?? 0), 0);
  if (all.length + omitted === 0) return null;
  const rows = all
    .filter(({ device, path, text, owners, introduced }) =>
      matches(search, [device, path, text, ...owners, introduced?.author, introduced?.requestedBy, introduced?.plan]),
    )
    .sort((a, b) => Number("waiver" in a) - Number("waiver" in b) || compareNames(a.device, b.device));
  return (
    <Card title="Violations" tools={<Search label="Filter violations" value={search} onChange={setSearch} />}>
      <Notice
        tone="warn"
        title="Incomplete list"
        lines={omitted > 0 ? [`The report leaves out ${counted(omitted, "further violation")}.`] : []}
      />
      <Table
        key={search}
        rows={rows}
        size={20}
        keyOf={({ device, path, message }) => `${device} ${path} ${message}`}
        empty="No violation matches the filter."
        columns={{
          Device: ({ device }) => <Links to="devices" names={[device]} />,
          Violation: ({ device, path, message, waiver, ...violation }) => (
            <>
              {isOnlyRunning(violation) ? (
                <Text>{path.startsWith("/") ? pathWords(path) : path}</Text>
              ) : (
                <NodeLink device={device} path={path} />
              )}
              <p>
                <Sentence>{message}</Sentence>
              </p>
              {waiver === undefined && <FixButton rule={rule} device={device} />}
              {waiver && (
                <p className="muted">
                  <Badge state="waived" /> until <Name>{waiver.expires}</Name>:{" "}
                  <Sentence>{`${waiver.reason} (${approvalText(waiver.approvers)})`}</Sentence>
                </p>
              )}
            </>
          ),
          Owners: ({ owners }) => <Links to="services" names={owners} most={2} />,
          Introduced: (violation) =>
            isOnlyRunning(violation) ? (
              <span className="muted">not in desired state</span>
            ) : (
              <Introduced violation={violation} />
            ),
        }}
      />
    </Card>
  );
}

const UNTRACED = {
  pruned: "earlier history was pruned",
  limit: "the search ended there",
  "not-evaluated": "the rule cannot be evaluated before it",
};

function Introduced({ violation: { introduced, untraced } }: { readonly violation: ViolationView }): ReactNode {
  if (introduced === undefined)
    return (
      <span className="muted">
        {untraced === undefined ? "unknown" : `revision ${untraced.since} or earlier; ${UNTRACED[untraced.reason]}`}
      </span>
    );
  const { revision, time, cause, plan, author, title, beforeRule } = introduced;
  return (
    <>
      <p>
        <RevisionLink revision={revision} />
        {(plan ?? cause) !== undefined && ", "}
        {plan === undefined ? cause : <Links to="plans" names={[plan]} />}
      </p>
      {title !== undefined && (
        <p>
          <Sentence>{title}</Sentence>
        </p>
      )}
      {author !== undefined && (
        <div>
          by <People actor={author} of={introduced} />
        </div>
      )}
      <Time at={time} />
      {beforeRule && <p className="muted">before the rule was added or changed</p>}
    </>
  );
}
