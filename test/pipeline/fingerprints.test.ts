/** POST /v1/fingerprints reads a device's key without logging in. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { countedUser } from "../support/counted-logins.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite();
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => site.stop());

async function fingerprintOf(settings: object) {
  const started = await site.api.post("/fingerprints", { name: "new1", credentials: site.credentials, ...settings });
  await site.run(started);
  expect(await site.refusal(site.api.get(`/probes/${started.probe}`))).toMatchObject({ code: "unknown-run" });
  return site.api.get(`/fingerprints/${started.probe}`);
}

test("an SSH device gets no password, even if known_hosts or the request trusts it", async () => {
  const { users, seen } = countedUser();
  const device = await site.start("ssh1", { users });
  const address = `127.0.0.1:${device.port}`;
  const knownHosts = join(site.folder, "known_hosts");
  writeFileSync(knownHosts, `[127.0.0.1]:${device.port} ssh-ed25519 ${device.hostPublicKey}\n`);
  writeFileSync(join(site.folder, "ssh_config"), `UserKnownHostsFile ${knownHosts}\n`);
  vi.stubEnv("TENURE_SSH_CONFIG", join(site.folder, "ssh_config"));
  seen.logins = 0;
  for (const trust of [{}, { hostKey: { kind: "accept-new" } }])
    expect(await fingerprintOf({ address, ...trust })).toEqual({ transport: "ssh", fingerprint: device.fingerprint });
  expect(seen.logins).toBe(0);
  expect(await site.add({ name: "ssh1", address, hostKey: { kind: "unknown" } })).toMatchObject({ kind: "completed" });
  expect(seen.logins).toBeGreaterThan(0);
});

test.for(["gnmi", "restconf"])("%s over TLS gets no password, even in the mode insecure", async (provider) => {
  const { users, seen } = countedUser();
  const device = await site.start(provider, { users, [provider]: {} });
  const address = `127.0.0.1:${device.ports[provider]}`;
  seen.logins = 0;
  const found = await fingerprintOf({ address, provider, tls: { mode: "insecure" } });
  expect(found).toEqual({ transport: "tls", fingerprint: expect.stringMatching(/^sha256:[0-9a-f]{64}$/u) });
  expect([seen.logins, device.rpcs()]).toEqual([0, []]);
  if (provider !== "restconf") return;
  expect(await fingerprintOf({ address })).toEqual(found);
  expect(await site.add({ name: provider, address, provider, tls: { pin: found.fingerprint } })).toMatchObject({
    kind: "completed",
  });
});

test("NETCONF over TLS is refused, because its handshake would present the client certificate", async () => {
  const device = await site.start("tls1", { netconfTls: {} });
  const settings = { address: `127.0.0.1:${device.ports.netconfTls}`, provider: "netconf", tls: { ca: device.tls.ca } };
  await expect(fingerprintOf(settings)).rejects.toThrow("needs a client certificate");
});
