/** The options of a request that the server has asked for. They are the flags that its messages name. */
import type { ReactNode } from "react";
import { ApiError } from "../../api/request.ts";
import type { CheckedRequest, Permissions } from "./checked-request.ts";

interface Offer {
  /** The code of an error or a reason. */
  readonly cause: string;
  readonly grants: Permissions;
  readonly label: string;
  readonly hint: string;
}

const OFFERS: Readonly<Record<keyof Permissions, Offer>> = {
  managementPath: {
    cause: "management-path",
    grants: { managementPath: "allow" },
    label: "Allow a change to management access",
    hint: "A mistake can lock Tenure out. Make sure that you can reach the device’s serial console.",
  },
  unmatchedLines: {
    cause: "unmatched-lines",
    grants: { unmatchedLines: "allow" },
    label: "Allow lines that Tenure does not know",
    hint: "They are sent as written, and Tenure may be unable to undo them.",
  },
  policy: {
    cause: "Unreachable",
    grants: { policy: "per-device" },
    label: "Change each device on its own",
    hint: "Devices that are down get the change when they return. A failure on one device does not undo the others.",
  },
  includeDrift: {
    cause: "drift",
    grants: { includeDrift: "include" },
    label: "Also undo the drift on these devices",
    hint: "Otherwise their other out-of-band changes stay.",
  },
};

function causesOf(error: Error | null): readonly (string | undefined)[] {
  if (!(error instanceof ApiError)) return [];
  const { code, reasons = [], diagnostics = [] } = error.body;
  return [code, ...reasons.map((each) => each.code), ...diagnostics.map(({ reason }) => reason)];
}

interface FieldsProps {
  readonly request: CheckedRequest;
  /** Those that the request can take. */
  readonly names: readonly (keyof Permissions)[];
}

/** A change of one repeats the check. */
export function PermissionFields({ request, names }: FieldsProps): ReactNode {
  const { permissions, checked, checkError, submitError } = request;
  const causes = [...causesOf(submitError ?? checkError), checked?.review.leavesDrift ? "drift" : undefined];
  const offered = names.filter((name) => permissions[name] !== undefined || causes.includes(OFFERS[name].cause));
  if (offered.length === 0 || request.isOutdated) return null;
  return (
    <fieldset className="permissions" aria-label="Options" disabled={request.isSubmitting}>
      {offered.map((name) => {
        const { grants, label, hint } = OFFERS[name];
        return (
          <label key={name}>
            <input
              type="checkbox"
              checked={permissions[name] !== undefined}
              onChange={({ target }) =>
                request.check({ ...permissions, ...(target.checked ? grants : { [name]: undefined }) })
              }
            />
            <span>
              <strong>{label}</strong> <span className="hint">{hint}</span>
            </span>
          </label>
        );
      })}
    </fieldset>
  );
}
