/** Asks for the plan that corrects a rule's violations. */
import type { ReactNode } from "react";
import type { RuleView } from "../../../contract/api/compliance/views.ts";
import { api } from "../../api/request.ts";
import { RequestButton } from "../changes/request-button.tsx";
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
  if (!useRole("operator") || rule.fix === undefined || at !== "") return null;
  const scope = { selector: device ?? (selector || undefined), running: running !== "false" };
  return (
    <RequestButton
      label={device === undefined ? "Fix all" : "Fix this device"}
      about={`Corrects this rule's violations on ${device ?? "all devices of this report"}.`}
      send={(options) =>
        api.call("POST /v1/compliance/:rule/fix", { params: { rule: rule.name }, body: { ...options, ...scope } })
      }
    />
  );
}
