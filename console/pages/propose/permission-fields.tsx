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

/** Any request can make these. */
const STATEMENTS = [
  { field: "expectLoss", cause: "unstated-loss", label: (subject: string) => `The loss of ${subject} is intended` },
  { field: "expectGain", cause: "unstated-gain", label: (subject: string) => `These routes are meant for ${subject}` },
] as const;

type Statement = (typeof STATEMENTS)[number];
type OfferName = Exclude<keyof Permissions, Statement["field"]>;

const OFFERS: Readonly<Record<OfferName, Offer>> = {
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

/** The codes of an error, its reasons and its diagnostics. */
export function causesOf(error: Error | null): readonly (string | undefined)[] {
  if (!(error instanceof ApiError)) return [];
  const { code, reasons = [], diagnostics = [] } = error.body;
  return [code, ...reasons.map((each) => each.code), ...diagnostics.flatMap((each) => [each.code, each.reason])];
}

/** The statements that a refusal asks for. */
function unstated(error: Error | null, { cause }: Statement): readonly string[] {
  const reasons = error instanceof ApiError ? (error.body.reasons ?? []) : [];
  return reasons.flatMap(({ code, subject }) => (code === cause ? (subject?.name ?? []) : []));
}

interface FieldsProps {
  readonly request: CheckedRequest;
  /** Those that the request can take. */
  readonly names: readonly OfferName[];
}

/** A change of one repeats the check. */
export function PermissionFields({ request, names }: FieldsProps): ReactNode {
  const { permissions, checked, checkError, submitError } = request;
  const causes = [...causesOf(submitError ?? checkError), checked?.review.leavesDrift ? "drift" : undefined];
  if (request.isOutdated) return null;
  return (
    <Options
      names={names}
      causes={causes}
      error={submitError ?? checkError}
      value={permissions}
      isDisabled={request.isSubmitting}
      onChange={request.check}
    />
  );
}

interface ChoiceProps {
  readonly value: Permissions;
  readonly onChange: (permissions: Permissions) => void;
}

/** For a form that is submitted without a check. `error` is that of its last submission. */
export function RefusalOptions({ error, ...choice }: ChoiceProps & { readonly error: Error | null }): ReactNode {
  return (
    <Options
      {...choice}
      names={["managementPath", "unmatchedLines", "policy"]}
      causes={causesOf(error)}
      error={error}
    />
  );
}

interface OptionsProps extends ChoiceProps, Pick<FieldsProps, "names"> {
  readonly causes: readonly (string | undefined)[];
  readonly error: Error | null;
  readonly isDisabled?: boolean;
}

function Options({ names, causes, error, value, isDisabled, onChange }: OptionsProps): ReactNode {
  const offered = names.filter((name) => value[name] !== undefined || causes.includes(OFFERS[name].cause));
  const statements = STATEMENTS.flatMap((statement) => {
    const subjects = new Set([...(value[statement.field] ?? []), ...unstated(error, statement)]);
    return [...subjects].sort().map((subject) => ({ ...statement, subject }));
  });
  if (offered.length + statements.length === 0) return null;
  const state = (field: Statement["field"], subject: string, isIntended: boolean): void => {
    const others = (value[field] ?? []).filter((each) => each !== subject);
    const all = isIntended ? [...others, subject] : others;
    onChange({ ...value, [field]: all.length === 0 ? undefined : all });
  };
  return (
    <fieldset className="permissions" aria-label="Options" disabled={isDisabled}>
      {offered.map((name) => {
        const { grants, label, hint } = OFFERS[name];
        return (
          <label key={name}>
            <input
              type="checkbox"
              checked={value[name] !== undefined}
              onChange={({ target }) => onChange({ ...value, ...(target.checked ? grants : { [name]: undefined }) })}
            />
            <span>
              <strong>{label}</strong> <span className="hint">{hint}</span>
            </span>
          </label>
        );
      })}
      {statements.map(({ field, label, subject }) => (
        <label key={`${field} ${subject}`}>
          <input
            type="checkbox"
            checked={value[field]?.includes(subject) === true}
            onChange={({ target }) => state(field, subject, target.checked)}
          />
          <span>
            <strong>{label(subject)}</strong>{" "}
            <span className="hint">The approver sees this, and no check undoes the change for it.</span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
