/** Devices without a model family are discovered, adopted and changed as Native documents. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { commandLine } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { NATIVE_PLATFORMS } from "../support/resources/without-family.ts";

const site = await startSite({ skipsPauses: true });
afterAll(() => site.stop());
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

const BGP_VRF = "/bgp/instance[instance-name=default]/instance-as[as=0]/four-byte-as[as=64500]/vrfs/vrf[vrf-name=acme]";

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
