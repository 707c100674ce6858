import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { DeviceTestRequest } from "../../../contract/api/devices/requests.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { chooseTestLeaf, leafRefusal, loopbackDescription } from "../../../plan/device-test/test-leaf.ts";
import { findManagementPath } from "../../../plan/management-path.ts";
import { parseDevicePath } from "../../../services/edits/device-path.ts";
import { storeEdit } from "../../base/stored/stored-edit.ts";
import { startChange } from "../../delivery/changes/start-change.ts";
import { desiredOf, treeOf } from "../../inventory/history/desired-configuration.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { badRequest, conflict } from "../../base/request-error.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import { walkTerms } from "./walk.ts";
import { portEdit } from "./port-test.ts";
import type { Edit } from "../../../services/edits/edit.ts";

export async function planDeviceTest(
  context: RequestContext,
  idOrName: string,
  request: DeviceTestRequest,
  actor: string,
): Promise<StartedSubmission> {
  const device = await findDevice(context.store, idOrName);
  const { timerSeconds, title = `test device ${device.name}`, comment, at, until } = request;
  const walked = request.walk && { walk: await walkTerms(context, device, request.walk) };
  const { edit, ...terms } = await testEdit(context, device, request);
  const document = await storeEdit(context.store, [device.id], edit);
  const change = { mode: "plan", title, comment, at, until, test: { timerSeconds, ...terms, ...walked } } as const;
  return startChange(context, { kind: "edit", document }, { change, actor });
}

async function testEdit(
  context: RequestContext,
  device: DeviceRecord,
  { port, skip, path, value, walk }: DeviceTestRequest,
): Promise<{ readonly edit: Edit; readonly port?: string }> {
  if (port !== undefined && path !== undefined) throw badRequest("give either --port or --path");
  if (port !== undefined) return portEdit(context, device, port, skip ?? []);
  if (skip !== undefined) throw badRequest("--skip names port tickets, so it needs --port");
  return { edit: { kind: "set", path: await testPath(context, device, path, walk !== undefined), value } };
}

/** The management path is only estimated here. Planning finds it in full, and refuses a leaf on it. */
async function testPath(
  context: RequestContext,
  device: DeviceRecord,
  given: string | undefined,
  isWalk: boolean,
): Promise<string> {
  const desired = await desiredOf(context, device.id, {});
  const tree = await treeOf(context, desired);
  if (given !== undefined) {
    const parsed = parseDevicePath(tree.schema, desired, given);
    if (parsed.kind === "error") throw badRequest(parsed.diagnostics[0]?.message ?? "invalid path", parsed.diagnostics);
    const refusal = leafRefusal(tree, parsed.value.path, parsed.value.schema);
    if (refusal !== undefined) throw badRequest(`${refusal}; give another leaf with --path`);
    return formatInstancePath(parsed.value.path);
  }
  const linked = new Set(desired.links.map(({ path }) => path));
  const { paths } = findManagementPath(tree, { address: device.host, user: "" }, { userLeafs: [], softReferences: [] });
  const chosen =
    chooseTestLeaf({ tree, managementPaths: paths, isOwned: (path) => linked.has(path) }) ??
    (isWalk ? loopbackDescription(tree) : undefined);
  if (chosen !== undefined) return formatInstancePath(chosen);
  throw conflict(
    "no-test-leaf",
    `${device.name} has no contact, location or interface description that is safe to change`,
    `tenure device test ${device.name} --path PATH --value VALUE`,
  );
}
