/** Devices without a model family are discovered, adopted and changed as Native documents. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { commandLine } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { NATIVE_PLATFORMS } from "../support/resources/without-family.ts";

/** Only for the devices of the test of unknown effects. */
const POLICY = {
  kind: "approval-policy",
  name: "careful",
  author: "may-approve",
  rules: [
    { devices: ["careful"], impact: ["disruptive", "unknown-effects"], approvals: 2 },
    { devices: ["earlier"], impact: ["disruptive"], approvals: 2 },
  ],
};

const policyFolder = mkdtempSync(join(tmpdir(), "tenure-policy-"));
const policy = join(policyFolder, "approvals.yaml");
writeFileSync(policy, JSON.stringify(POLICY));
const site = await startSite({ skipsPauses: true, config: { approval: { policy } } });
afterAll(async () => {
  await site.stop();
  rmSync(policyFolder, { recursive: true });
});
const cli = commandLine(site);

async function imported(name: string, platform: keyof typeof NATIVE_PLATFORMS) {
  const { modules, config, profile } = NATIVE_PLATFORMS[platform];
  const device = await site.start(name, { modules, initialConfigXml: config });
  expect(await site.add({ name, address: `127.0.0.1:${device.port}`, profile })).toMatchObject({ kind: "completed" });
  await site.importOf(name);
  return device;
}

test.for(Object.keys(NATIVE_PLATFORMS))(
  "%s is adopted without an operation, and changed in its file",
  async (platform) => {
    const name = platform.toLowerCase().replace(/\W/u, "");
    const device = await imported(name, platform);
    const before = device.configXml("running");
    const folder = `${site.folder}/${name}`;
    const file = `${folder}/devices/${name}.yaml`;
    const { files, skipped, shares } = await cli.plan(`discover ${name} --out ${folder}`);
    const services = files[0].services.map(({ service }) => service.replace(/^native-/u, "").replace(`-${name}`, ""));
    expect(services.sort()).toEqual(NATIVE_PLATFORMS[platform].services);
    expect(skipped).toEqual([]);
    expect(shares[0].rest.map(({ reason }) => reason)).toEqual(["secret"]);
    expect(readFileSync(file, "utf8")).not.toContain("hidden-key");

    const adoption = await cli.plan(`service put ${folder} --origin net/${name} --adopt`);
    expect(adoption.operations).toBe(0);
    expect(await site.apply(adoption)).toMatchObject({ state: "applied" });
    expect(await cli.plan(`coverage ${name}`)).toMatchObject({ unowned: 0 });

    writeFileSync(file, readFileSync(file, "utf8").replace("old-name", "new-name"));
    expect(await cli.apply(`service put ${folder} --origin net/${name}`)).toMatch(/^applied/u);
    expect(device.configXml("running")).toBe(before.replace("old-name", "new-name"));
  },
);

test("another kind is refused, with the way out", async () => {
  await imported("pe1", "SR OS");
  const { text } = await cli.tenure("service put @", "kind: VRF\nname: red\ntargets: [pe1]\nspec: { name: red }\n");
  expect(text).toContain("no model family; use a Native resource or a template");
});

const BGP = "/bgp/instance[instance-name=default]/instance-as[as=0]/four-byte-as[as=64500]";
const BGP_VRF = `${BGP}/vrfs/vrf[vrf-name=acme]`;

test("one plan deletes a customer in two places, and refuses a path that the device lacks", async () => {
  const device = await imported("pe2", "IOS-XR");
  const mistyped = await cli.tenure(`delete pe2 ${BGP_VRF} --also /vrfs/vrf[vrf-name=acne]`);
  expect(mistyped.code).toBe(1);
  expect(mistyped.text).toMatch(/has nothing at .*acne/u);
  expect(await cli.apply(`delete pe2 ${BGP_VRF} --also /vrfs/vrf[vrf-name=acme] --also ${BGP_VRF}/rd`)).toMatch(
    /^applied/u,
  );
  expect(device.configXml("running")).not.toContain("acme");
});

test("a plan says that it computed no effects, unless it is harmless, and only a policy that names them asks for more", async () => {
  await imported("careful", "IOS-XR");
  await imported("earlier", "IOS-XR");
  const neighbor = `${BGP}/default-vrf/bgp-entity/neighbors/neighbor[neighbor-address=192.0.2.2]`;
  const shutdown = await cli.ok(`set careful ${neighbor}/shutdown`);
  expect(shutdown).toContain("Effects on traffic are not computed for this platform");
  expect(shutdown).toContain("2 approvals");
  expect(await cli.ok(`set earlier ${neighbor}/shutdown`)).not.toContain("2 approvals");
  expect(await cli.ok(`set careful ${neighbor}/description spare`)).not.toMatch(/not computed|2 approvals/u);
  await imported("pe3", "SR OS");
  expect(await cli.ok("set pe3 /configure/log/level debug")).not.toContain("not computed");
});
