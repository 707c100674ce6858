import type { DeviceRequests } from "../../../contract/api/plans/views.ts";
import type { ProtocolForm, ProtocolText } from "../../../plan/render/protocol-form.ts";
import { ExitCode } from "../exit-code.ts";
import { findingLine } from "../offline/findings.ts";
import type { Session } from "../session.ts";

export const PROTOCOL_NAMES: Readonly<Record<ProtocolForm, string>> = {
  netconf: "NETCONF",
  restconf: "RESTCONF",
  gnmi: "gNMI",
  cli: "CLI",
};

/** Requests go to standard output and stay valid in their format; remarks go to standard error. */
export function printRequests(
  session: Session,
  as: ProtocolForm | "undo",
  devices: readonly DeviceRequests[],
): ExitCode {
  const form = as === "undo" ? "cli" : as;
  const protocol = PROTOCOL_NAMES[form];
  session.remark(
    as === "undo"
      ? "The predicted undo of the whole plan. After a failure, Tenure derives the undo from a new read."
      : `The plan as ${protocol} requests, for reading only: secrets are redacted, and devices may use another protocol.`,
  );
  session.result(devices, () =>
    devices.map(({ name, requests }) => heading(form, name, requests) + requests.join("")).join(""),
  );
  for (const { name, requests, wholeLists, problems } of devices) {
    for (const problem of problems)
      session.remark(`${name}: ${protocol} cannot express this change: ${findingLine(problem)}`);
    for (const line of wholeListLines({ wholeLists })) session.remark(`${name}: ${line}`);
    if (problems.length === 0 && requests.length === 0) session.remark(`${name}: nothing would be sent`);
  }
  return devices.some(({ problems }) => problems.length > 0) ? ExitCode.failed : ExitCode.ok;
}

/** A comment with the device's name. Among `set` lines it starts with `#`. */
function heading(form: ProtocolForm, name: string, [first = ""]: readonly string[]): string {
  if (form === "netconf") return `<!-- ${name} -->\n`;
  return form === "cli" ? `${/^(?:set|delete|insert) /u.test(first) ? "#" : "!"} ${name}\n` : "";
}

export function wholeListLines({ wholeLists }: Pick<ProtocolText, "wholeLists">): readonly string[] {
  return wholeLists.map((path) => `${path} is set as a whole: gNMI cannot address a part of it`);
}
