/** The contact activities against simulated devices, with documents in memory and without Temporal. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { MockActivityEnvironment } from "@temporalio/testing";
import { DefaultLogger } from "@temporalio/worker";
import { onTestFinished } from "vitest";
import { profilesDocument } from "../../graph/documents/device-knowledge.ts";
import { createDeviceActivities } from "../../activities/device/device-activities.ts";
import type { ContactRequest, ContactResult, ProbeResult } from "../../contract/activities/inventory.ts";
import type { ProbeReport } from "../../contract/api/devices/views.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { type Simulator, type SimulatorOptions, startSimulator } from "../../simulator/simulator.ts";
import { createRegistry } from "../../worker/providers.ts";
import { testFolder } from "./graph-bodies.ts";
import { CredentialGuard } from "../../server/inventory/credentials/credential-guard.ts";
import { loginService } from "../../server/operations/workers/worker-service.ts";

const LOGIN = { username: "tester", password: "correct horse" };

export interface ContactSettings extends Partial<Omit<ContactRequest, "device" | "profiles">> {
  readonly device?: Partial<DeviceReference>;
  /** Module texts, as `--yang` gives them. */
  readonly folder?: readonly string[];
  readonly profiles?: readonly DeviceProfile[];
}

export interface ContactLab {
  readonly documents: Map<string, string>;
  readonly put: (text: string) => string;
  readonly add: (port: number, settings?: ContactSettings) => Promise<ContactResult>;
  readonly probe: (port: number, settings?: ContactSettings) => Promise<ProbeReport>;
}

/** One worker. A second one that shares `documents` stands for a restart. */
export async function openContactLab(documents = new Map<string, string>()): Promise<ContactLab> {
  const home = testFolder();
  writeFileSync(join(home, "login.json"), JSON.stringify(LOGIN), { mode: 0o600 });
  const put = (text: string): string => {
    documents.set(digestOf(text), text);
    return digestOf(text);
  };
  const owner = {
    ...loginService(new CredentialGuard()),
    getDocument: (digest) => Promise.resolve(documents.get(digest)),
    putDocuments: (texts) => Promise.resolve(texts.map(put)),
  } as ServerClient;
  const secrets = await openSecretBox(join(home, "keys"));
  const activities = createDeviceActivities({ registry: createRegistry(), owner, secrets });
  const request = (port: number, { device, folder, profiles = [], ...rest }: ContactSettings = {}): ContactRequest => ({
    device: {
      id: "d-lab",
      name: "r1",
      provider: "netconf",
      host: "127.0.0.1",
      credentials: `file:${join(home, "login.json")}`,
      hostKey: { kind: "accept-new" },
      save: true,
      profile: undefined,
      moduleSet: undefined,
      announcement: undefined,
      ...device,
      port,
    },
    modules: folder && put(JSON.stringify({ format: "tenure-given-modules/1", modules: sources(folder) })),
    profiles: put(profilesDocument({ netconf: profiles })),
    ...rest,
  });
  const run = <T>(activity: () => Promise<T>): Promise<T> =>
    new MockActivityEnvironment({ startToCloseTimeoutMs: 300_000 }, { logger: new DefaultLogger("ERROR") }).run(
      activity,
    );
  return {
    documents,
    put,
    add: (port, settings) => run(() => activities.contactDevice(request(port, settings))),
    probe: async (port, settings) => {
      const { report } = await run<ProbeResult>(() => activities.probeDevice(request(port, settings)));
      return JSON.parse(documents.get(report) ?? "") as ProbeReport;
    },
  };
}

export async function startDevice(
  texts: readonly string[],
  options: Partial<SimulatorOptions> = {},
): Promise<Simulator> {
  const users = [{ name: LOGIN.username, password: LOGIN.password }];
  const device = await startSimulator({ name: "r1", users, modules: sources(texts), ...options });
  onTestFinished(() => device.stop());
  return device;
}

function sources(texts: readonly string[]): SimulatorOptions["modules"] {
  return texts.map((text, index) => ({ name: `file${String(index)}`, text }));
}
