/** Observation and planning: everything that only reads from a device. */
import type { DeviceActivities } from "../../contract/activities.ts";
import type { PlannedSection, PlanTarget } from "../../contract/activities/observation.ts";
import type { WishDocument } from "../../contract/documents.ts";
import type { DevicePlanDirection } from "../../contract/plan-state.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import { renderGoal } from "../../goal/device-goal.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import type { OwnerClient } from "../../runtime/owner-client.ts";
import type { DeviceDocuments } from "./device-documents.ts";
import { withDevice } from "./device-session.ts";
import { canonicalText, contentText } from "../documents.ts";
import { makeSection } from "./plan-section.ts";
import { staleReasons } from "../stale-reasons.ts";

export interface DeviceReadOptions {
  readonly registry: ProviderRegistry;
  readonly owner: OwnerClient;
  readonly documents: DeviceDocuments;
}

export type DeviceReadActivities = Pick<
  DeviceActivities,
  "observeDevice" | "planDevice" | "checkDriftOf" | "checkDevice"
>;

export function createDeviceReadActivities({ registry, documents }: DeviceReadOptions): DeviceReadActivities {
  interface SectionWish {
    readonly target: PlanTarget;
    readonly direction: DevicePlanDirection;
    readonly options: PlanOptions;
    readonly paths: readonly string[];
  }

  async function section(wish: SectionWish): Promise<PlannedSection> {
    const { device } = wish.target;
    const knowledge = await documents.knowledgeOf(device);
    return withDevice({ registry, device, profile: knowledge.profile, documents }, async (connection, { user }) => {
      const observed = await documents.observe(device, connection, knowledge);
      const access = { address: connection.address, user };
      const made = await makeSection({ ...wish, knowledge, access, observed, read: (digest) => documents.get(digest) });
      const expectedState = await documents.put(contentText(made.expected));
      const { accepted } = made;
      const goalAfter = accepted === undefined ? wish.target.goalAfter : await documents.put(renderGoal(accepted.goal));
      const digest = await documents.put(made.document({ expectedState, goalAfter }));
      const planned = {
        ...{ section: digest, operations: made.operations, observation: observed.observation },
        ...(made.undecided === 0 ? {} : { undecided: made.undecided }),
        ...(made.emptyPaths.length === 0 ? {} : { emptyPaths: made.emptyPaths }),
      };
      if (accepted === undefined) return planned;
      const taken: WishDocument = { format: "tenure-wish/1", device: device.id, ...accepted.change };
      return { ...planned, accepted: await documents.put(canonicalText(taken)) };
    });
  }

  return {
    observeDevice: async ({ device }) => {
      const known = await documents.knowledgeOf(device);
      return withDevice({ registry, device, profile: known.profile, documents }, async (connection) => {
        const { observation, content } = await documents.observe(device, connection, known);
        return { observation, content };
      });
    },

    planDevice: (wish) => section(wish),

    checkDriftOf: async ({ target }) => {
      const options: PlanOptions = { policy: "per-device", includeDrift: "leave", unrelated: "refuse" };
      const { observation: _, ...found } = await section({ target, direction: "enforce", options, paths: [] });
      const { device, revision } = { device: target.device.id, revision: target.revision };
      return found.operations === 0 && found.undecided === undefined
        ? { kind: "in-sync", device, revision }
        : { kind: "drift", device, revision, ...found };
    },

    checkDevice: async ({ device, section: digest, unrelated }) => {
      const base = await documents.section(digest);
      return withDevice({ registry, device, profile: base.profile, documents }, async (connection) => {
        const { tree, read } = await documents.observe(device, connection, base);
        const reasons = staleReasons({ base, device, tree, basicMode: read.basicMode, unrelated });
        return reasons.length === 0 ? { kind: "fresh" } : { kind: "stale", reasons };
      });
    },
  };
}
