/** People see every value that is stored in clear text. An agent sees only those that a query would return. */
import { hiddenTest } from "../../../analysis/query/query-model.ts";
import type { BlameLine, HistoryLine } from "../../../contract/api/history/views.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import { REDACTED } from "../../../model/redacted.ts";
import { hasSecretValue } from "../../../plan/device/secrets/possible-secrets.ts";
import { redactRecord } from "../../../plan/device/secrets/redact-stored.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { desiredOf } from "../../inventory/history/desired-configuration.ts";

export async function redactedBlame(
  context: RequestContext,
  device: string,
  lines: readonly BlameLine[],
): Promise<readonly BlameLine[]> {
  return lines.map(await redactor(context, device));
}

export async function redactedHistory(
  context: RequestContext,
  device: string,
  lines: readonly HistoryLine[],
): Promise<readonly HistoryLine[]> {
  const redact = await redactor(context, device);
  return lines.map((line) => {
    if (line.kind === "pruned") return line;
    const place = line.path === undefined ? undefined : redact({ path: line.path });
    return { ...line, ...place, item: line.item && redact(line.item), evidence: undefined };
  });
}

type Redactor = <Node extends { readonly path: string }>(node: Node) => Node;

async function redactor(context: RequestContext, device: string): Promise<Redactor> {
  const schema = await context.schemaOf((await desiredOf(context, device, {})).moduleSet);
  const isHidden = hiddenTest({ schema, profile: context.profileOf(await findDevice(context.store, device)) });
  return (node) => {
    // A node of a removed module may have been a secret, and the content of anydata may hold one.
    const isUnknown = parseInstancePath(schema, node.path).kind === "error";
    const hide = (name: string, value: unknown): unknown =>
      name === "content" || (name === "text" && (isUnknown || hasSecretValue(String(value)))) ? REDACTED : value;
    return JSON.parse(JSON.stringify(redactRecord(node, schema, isHidden), hide)) as typeof node;
  };
}
