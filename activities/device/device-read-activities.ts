/** Observation and planning: everything that only reads from a device. */
import type { DeviceActivities } from "../../contract/activities.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import type { ScopeSummary } from "../../contract/workflows/observation.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { isSavingEnabled } from "../../plan/device/profile/write-rules.ts";
import type { DeviceConnection } from "../../providers/capability.ts";
import { writeTraits } from "../../providers/write.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import type { DeviceDocuments } from "./device-documents.ts";
import { withDevice } from "./device-session.ts";
import { readDeviceState } from "./health/read-device-state.ts";
import { type SectionRequest, makeSection } from "./plan-section.ts";
import type { PlannedSection } from "../../contract/planned-devices.ts";

export interface DeviceReadOptions {
  readonly registry: ProviderRegistry;
  readonly owner: ServerClient;
  readonly documents: DeviceDocuments;
}

export type DeviceReadActivities = Pick<
  DeviceActivities,
  "observeDevice" | "planDevice" | "checkDriftOf" | "readDeviceState"
>;

export function createDeviceReadActivities({ registry, documents }: DeviceReadOptions): DeviceReadActivities {
  async function section(
    wish: Pick<SectionRequest, "purpose" | "target" | "direction" | "options" | "paths" | "decisionMs">,
  ): Promise<{ readonly planned: PlannedSection; readonly scope: ScopeSummary }> {
    const { device } = wish.target;
    const knowledge = await documents.knowledgeOf(device);
    return withDevice({ registry, device, profile: knowledge.profile, documents }, async (connection, { user }) => {
      const observed = await documents.observe(device, connection, knowledge);
      const access = { address: connection.address, localAddress: connection.localAddress, user };
      const write = writeOf(device, connection, knowledge.profile);
      return {
        planned: await makeSection({ ...wish, knowledge, access, observed, write, documents }),
        scope: observed.scope,
      };
    });
  }

  return {
    observeDevice: async ({ device, preview }) => {
      const known = await documents.knowledgeOf(device);
      return withDevice({ registry, device, profile: known.profile, documents }, async (connection) => {
        const { observation, content } = await documents.observe(device, connection, known, preview);
        return { observation, content };
      });
    },

    planDevice: async (wish) => (await section({ ...wish, purpose: "plan" })).planned,

    readDeviceState: (request) => readDeviceState({ registry, documents }, request),

    checkDriftOf: async ({ target }) => {
      const options: PlanOptions = { policy: "per-device", includeDrift: "leave", unrelated: "refuse" };
      const { planned: found, scope } = await section({
        purpose: "drift-check",
        target,
        direction: "enforce",
        options,
        paths: [],
      });
      const { device, revision } = { device: target.device.id, revision: target.revision };
      return found.operations === 0 && found.undecided === undefined
        ? { kind: "in-sync", device, revision, observation: found.observation, ...scope }
        : { kind: "drift", device, revision, ...found, ...scope };
    },
  };
}

function writeOf(
  device: DeviceReference,
  connection: DeviceConnection,
  profile: DeviceProfile,
): SectionRequest["write"] {
  const traits = writeTraits(connection, profile);
  if (traits === undefined) return undefined;
  const isSaved = traits.save === "by-commit" || (traits.save !== "none" && isSavingEnabled(device.save, profile));
  return {
    protocol: device.provider,
    commitClass: traits.commitClass,
    saving: isSaved ? "saved" : "not-saved",
    ...(traits.sequence && { sequence: traits.sequence }),
  };
}
