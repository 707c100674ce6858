/** Observation and planning: everything that only reads from a device. */
import type { DeviceActivities } from "../../contract/activities.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { isSavingEnabled } from "../../plan/device/profile/write-rules.ts";
import type { DeviceConnection } from "../../providers/capability.ts";
import { writeTraits } from "../../providers/write.ts";
import type { DeviceKnowledge } from "../../graph/documents/device-knowledge.ts";
import type { DeviceDocuments, KeptObservation } from "./device-documents.ts";
import { type SessionServices, withDevice } from "./device-session.ts";
import { readDeviceState } from "./health/read-device-state.ts";
import { makeSection } from "./plan-section.ts";
import { runCommand } from "./run-command.ts";
import type { SectionRequest } from "./section-request.ts";
import type { PlannedSection } from "../../contract/planned-devices.ts";
import type { OwnLogin } from "../../plan/section/own-login.ts";
import type { ReadSource } from "../../contract/api/running/views.ts";
import type { StoredRead } from "./last-reads.ts";
import { compute } from "../../server/intent/defects/compute.ts";

export interface DeviceReadOptions extends SessionServices {
  readonly documents: DeviceDocuments;
}

export type DeviceReadActivities = Pick<
  DeviceActivities,
  "observeDevice" | "planDevice" | "checkDriftOf" | "readDeviceState"
>;

interface ReadSession {
  readonly connection: DeviceConnection;
  readonly knowledge: DeviceKnowledge;
  readonly login: OwnLogin;
}

const DRIFT_CHECK = {
  purpose: "drift-check",
  direction: "enforce",
  options: { policy: "per-device", includeDrift: "leave", unrelated: "refuse" },
  paths: [],
} as const;

export function createDeviceReadActivities(services: DeviceReadOptions): DeviceReadActivities {
  const { documents } = services;

  async function withSession<T>(device: DeviceReference, work: (session: ReadSession) => Promise<T>): Promise<T> {
    const knowledge = await documents.knowledgeOf(device);
    return withDevice({ ...services, device, profile: knowledge.profile }, (connection, login) =>
      work({ connection, knowledge, login }),
    );
  }

  async function recorded<Read extends StoredRead>(
    device: DeviceReference,
    source: ReadSource,
    read: () => Promise<Read>,
  ): Promise<Read> {
    const started = performance.now();
    const stored = await read();
    await documents.reports.send(device.id, stored, { source, started });
    return stored;
  }

  function section(
    { connection, knowledge, login }: ReadSession,
    wish: Pick<SectionRequest, "purpose" | "target" | "direction" | "options" | "paths" | "decisionMs"> & {
      readonly observed: KeptObservation;
    },
  ): Promise<PlannedSection> {
    const write = writeOf(wish.target.device, connection, knowledge.profile);
    const lacksTimer = write?.commitClass === "direct";
    const access = { address: connection.address, localAddress: connection.localAddress, lacksTimer, ...login };
    const saveMethod = writeTraits(connection, knowledge.profile)?.save ?? "none";
    return compute("comparing the configurations", () =>
      makeSection({
        ...wish,
        saveMethod,
        observed: { ...wish.observed, tree: wish.observed.treeOf() },
        knowledge,
        access,
        connection,
        write,
        documents,
      }),
    );
  }

  return {
    observeDevice: ({ device, preview }) =>
      withSession(device, async ({ connection, knowledge }) => {
        const observe = (): Promise<KeptObservation> => documents.observe(device, connection, knowledge, preview);
        const { observation, content } = await (preview === true ? observe() : recorded(device, "import", observe));
        return { observation, content };
      }),

    planDevice: (wish) =>
      withSession(wish.target.device, async (session) => {
        const { device } = wish.target;
        const read = await recorded(device, "plan", () =>
          documents.observe(device, session.connection, session.knowledge),
        );
        const { assumed } = wish.target;
        const observed = assumed === undefined ? read : await documents.assume(read, assumed);
        return section(session, { ...wish, purpose: "plan", observed });
      }),

    readDeviceState: ({ device, query }) =>
      query.command === undefined
        ? readDeviceState(services, { device, query })
        : runCommand(services, device, query.command),

    checkDriftOf: ({ target }) =>
      withSession(target.device, async (session) => {
        const subject = { device: target.device.id, revision: target.revision };
        const last = documents.lastReads.inSync(target);
        const observed = await recorded(target.device, "drift-check", () =>
          documents.observeChange(target.device, session.connection, session.knowledge, last),
        );
        if (!("read" in observed))
          return { kind: "in-sync", ...subject, observation: observed.observation, ...observed.scope };
        const found = await section(session, { ...DRIFT_CHECK, target, observed });
        if (found.operations > 0 || found.undecided !== undefined)
          return { kind: "drift", ...subject, ...found, ...observed.scope };
        documents.lastReads.markInSync(target, found.observation);
        return { kind: "in-sync", ...subject, observation: found.observation, ...observed.scope };
      }),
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
