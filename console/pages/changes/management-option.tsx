import type { ReactNode } from "react";
import { ApiError } from "../../api/request.ts";

/** Those of the reasons and the diagnostics. */
export function refusalCodes(error: Error | null): readonly string[] {
  const { reasons = [], diagnostics = [] } = error instanceof ApiError ? error.body : {};
  return [...reasons, ...diagnostics].map(({ code }) => code);
}

interface OptionProps {
  /** Of the last submission. */
  readonly error: Error | null;
  readonly isAllowed: boolean;
  readonly onChange: (isAllowed: boolean) => void;
}

/** Offered once the server has refused a request for that reason. */
export function ManagementOption({ error, isAllowed, onChange }: OptionProps): ReactNode {
  if (!isAllowed && !refusalCodes(error).includes("management-path")) return null;
  return (
    <label className="row">
      <input type="checkbox" checked={isAllowed} onChange={({ target }) => onChange(target.checked)} />
      Allow a change of management access
    </label>
  );
}
