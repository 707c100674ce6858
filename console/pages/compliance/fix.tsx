/** Asks for the plan that corrects a rule's violations. */
import type { ReactNode } from "react";
import type { RuleView } from "../../../contract/api/compliance/views.ts";
import { useNewPlan } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { useRole } from "../identity/session.ts";
import { useScope } from "./results.tsx";

interface FixProps {
  readonly rule: RuleView;
  /** The default is all devices of the report. */
  readonly device?: string;
}

/** A report of the past offers none: a fix corrects the present violations. */
export function FixButton({ rule, device }: FixProps): ReactNode {
  const { selector, at, running } = useScope();
  const newPlan = useNewPlan(() =>
    api.call("POST /v1/compliance/:rule/fix", {
      params: { rule: rule.name },
      body: { selector: device ?? (selector || undefined), running: running === "true" },
    }),
  );
  if (!useRole("operator") || rule.fix === undefined || at !== "") return null;
  return (
    <div>
      <button
        type="button"
        title={`Create a plan that corrects this rule's violations on ${device ?? "all devices of this report"}`}
        disabled={newPlan.isPending}
        onClick={() => newPlan.mutate(undefined)}
      >
        {device === undefined ? "Fix all…" : "Fix this device…"}
      </button>
      <Failure error={newPlan.error} />
    </div>
  );
}
