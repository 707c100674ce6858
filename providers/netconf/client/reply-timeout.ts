/** Which time-out of the profile applies to a request, and the error when it expires. */
import type { XmlName } from "../../../codec/xml/xml-element.ts";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { netconfBaseNamespace } from "../../../codec/netconf/namespaces.ts";

export type TimeoutSetting = "request" | "read" | "commit";

const READS = new Set(["get", "get-config", "get-data", "get-schema"]);
/** An edit of the running datastore is a commit, and one with test-then-set is a validation. */
const COMMITS = new Set(["commit", "cancel-commit", "validate", "copy-config", "edit-config"]);

/** An operation outside the base namespace is a vendor's RPC for saving. */
export function timeoutSettingOf({ namespace, name }: XmlName): TimeoutSetting {
  if (READS.has(name)) return "read";
  return COMMITS.has(name) || namespace !== netconfBaseNamespace ? "commit" : "request";
}

export function replyTimedOut(
  target: string,
  operation: string,
  timeoutMs: number,
  setting?: TimeoutSetting,
): ProviderError {
  const code = ProviderErrorCode.Unreachable;
  const message = `NETCONF with ${target}: no answer to ${operation} within ${String(timeoutMs)} ms`;
  if (setting === undefined) return new ProviderError({ code, message });
  return new ProviderError({
    code,
    message: `${message} (timeouts.${setting})`,
    details: [{ fieldPath: `timeouts.${setting}`, description: `${String(timeoutMs / 1000)} s` }],
    remedy: `if the device is slow, raise timeouts.${setting} in its profile, or run: tenure device set NAME --timeout ${setting}=SECONDS`,
  });
}
