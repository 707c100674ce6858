import type { ReactNode } from "react";
import type { PlanDetail, PlanReviewPage } from "../../../contract/api/plans/views.ts";
import { splitCautions } from "../../../plan/text/device-limits.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { Lines } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Sentence } from "../../components/text.tsx";

type Warning = PlanReviewPage["foldedWarnings"][number];

/** Further warnings are folded too. */
const SHOWN = 6;

interface RisksProps {
  readonly plan: Pick<PlanDetail, "cautions" | "weakTransports">;
  readonly review: PlanReviewPage;
}

/** Nothing without warnings. */
export function Risks({ plan, review }: RisksProps): ReactNode {
  const { foldedWarnings, breaks, onlyOverrides, warnings, moreWarnings } = review;
  const cautions = splitCautions(plan).warnings;
  if (foldedWarnings.length + cautions.length === 0) return null;
  const shown = [...foldedWarnings.slice(0, SHOWN), ...cautions.map((text) => ({ text, details: [], moreDetails: 0 }))];
  const rest = foldedWarnings.slice(SHOWN);
  return (
    <Card title="Risks">
      <div className="padded warn warnings">
        <WarningList warnings={shown} opensWithSummary={breaks.length > 0 && onlyOverrides !== true} />
        {rest.length > 0 && (
          <details>
            <summary>{counted(rest.length, "more warning")}</summary>
            <WarningList warnings={rest} />
          </details>
        )}
        {foldedWarnings.some(({ moreDetails }) => moreDetails > 0) && (
          <details>
            <summary>All warnings in full</summary>
            <Lines
              lines={
                moreWarnings === 0 ? warnings : [...warnings, `and ${moreWarnings} more, at the end of the changes`]
              }
            />
          </details>
        )}
      </div>
    </Card>
  );
}

interface ListProps {
  readonly warnings: readonly Warning[];
  readonly opensWithSummary?: boolean;
}

function WarningList({ warnings, opensWithSummary = false }: ListProps): ReactNode {
  return (
    <ul className="lines">
      {warnings.map(({ text, findings, details, moreDetails }, index) => {
        const line = <Sentence>{text}</Sentence>;
        const head = opensWithSummary && index === 0 ? <strong>{line}</strong> : line;
        const summary = findings === undefined ? head : counted(details.length + moreDetails, "more finding");
        return (
          <li key={index}>
            {(findings !== undefined || details.length === 0) && head}
            {findings !== undefined && <Lines lines={findings} />}
            {details.length > 0 && (
              <details>
                <summary>{summary}</summary>
                <Lines lines={moreDetails === 0 ? details : [...details, `and ${String(moreDetails)} more`]} />
              </details>
            )}
          </li>
        );
      })}
    </ul>
  );
}
