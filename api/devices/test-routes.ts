/** Plans a device test, and serves its recording. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { DeviceRecording } from "../../contract/api/devices/device-test.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { formatInstancePath } from "../../model/path.ts";
import { TIMER_SECONDS } from "../../plan/device-test/terms.ts";
import { chooseTestLeaf, leafRefusal } from "../../plan/device-test/test-leaf.ts";
import { findManagementPath } from "../../plan/management-path.ts";
import { parseDevicePath } from "../../services/edits/device-path.ts";
import { badRequest, conflict } from "../../server/request-error.ts";
import { storeEdit } from "../../server/changes/edit.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { desiredOf, treeOf } from "../history/desired-routes.ts";
import { findDevice } from "../../server/devices/find-device.ts";
import { findPlan } from "../../server/plans/find-plan.ts";
import { legacyRoute } from "../http/route.ts";
import { permissionsShape } from "../../contract/api/changes/requests.ts";
import { startChange } from "../../server/changes/start-change.ts";
import { recordingOf } from "../../server/devices/contact/recording.ts";

const testSchema = z.strictObject({
  path: z.string().min(1).optional(),
  value: z.string().default("tenure-test"),
  timerSeconds: z.int().min(TIMER_SECONDS.least).max(TIMER_SECONDS.most).default(TIMER_SECONDS.usual),
  title: permissionsShape.title,
  comment: permissionsShape.comment,
});

export function addDeviceTestRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "POST /v1/devices/:device/test", {
    role: "operator",
    summary: "Plan a test of commit, rollback and save on a device",
    body: testSchema,
    status: 202,
    handle: async ({ params, actor, body }): Promise<StartedSubmission> => {
      const device = await findDevice(store, params.device);
      const { value, timerSeconds, title = `test device ${device.name}`, comment } = body;
      const path = await testPath(context, device, body.path);
      const document = await storeEdit(store, [device.id], { kind: "set", path, value });
      const change = { mode: "plan", title, comment, test: { timerSeconds } } as const;
      return startChange(context, { kind: "edit", document }, { change, actor });
    },
  });

  legacyRoute(app, "GET /v1/plans/:plan/recording", {
    role: "viewer",
    summary: "Get the redacted recording of a device test",
    handle: async ({ params }): Promise<DeviceRecording> => recordingOf(context, await findPlan(store, params.plan)),
  });
}

/** Planning knows the management path better, and refuses a leaf on it. */
async function testPath(context: RequestContext, device: DeviceRecord, given: string | undefined): Promise<string> {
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
  const chosen = chooseTestLeaf({ tree, managementPaths: paths, isOwned: (path) => linked.has(path) });
  if (chosen !== undefined) return formatInstancePath(chosen);
  throw conflict(
    "no-test-leaf",
    `${device.name} has no contact, location or interface description that is safe to change`,
    `tenure device test ${device.name} --path PATH --value VALUE`,
  );
}
