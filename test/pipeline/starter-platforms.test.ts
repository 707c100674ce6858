/** The steps of a new repository's README work on each writable platform and protocol. FRR is in test/peers. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { FamilyName } from "../../simulator/families/families.ts";
import { platformOf } from "../../simulator/shell/releases.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import type { SimulatorOptions } from "../../simulator/simulator.ts";
import { samples } from "../support/families/samples.ts";
import { LOGIN, type Site, startSite } from "../support/pipeline-site.ts";
import { followStarter } from "../support/starter-steps.ts";

type Protocol = "netconf" | "gnmi" | "restconf";

const MODEL_DRIVEN: readonly (readonly [FamilyName, Protocol, Partial<SimulatorOptions>?])[] = [
  ["cisco-iosxe", "netconf"],
  ["cisco-iosxe", "restconf", { restconf: {} }],
  ["juniper-junos", "netconf"],
  ["arista-eos", "netconf"],
  ["arista-eos", "gnmi", { gnmi: {} }],
  ["nokia-srlinux", "netconf"],
  ["nokia-srlinux", "gnmi", { gnmi: { origins: ["native"], modelNames: "with-namespace" } }],
  ["cisco-iosxr", "netconf"],
  ["cisco-iosxr", "gnmi", { gnmi: { origins: ["Cisco-IOS-XR-ifmgr-cfg"] } }],
  ["cisco-nxos", "netconf"],
  ["cisco-nxos", "gnmi", { gnmi: { origins: ["device"] } }],
  ["nokia-sros", "netconf"],
  ["nokia-sros", "gnmi", { gnmi: {} }],
  ["huawei-vrp", "netconf"],
];

const WITHOUT_KINDS: readonly FamilyName[] = ["cisco-iosxr", "cisco-nxos", "nokia-sros", "huawei-vrp"];

async function newSite(): Promise<Site> {
  const site = await startSite({ skipsPauses: true });
  onTestFinished(() => site.stop());
  return site;
}

function tlsOptions(site: Site, protocol: Protocol, ca: string): readonly string[] {
  const file = join(site.folder, "ca.pem");
  writeFileSync(file, ca);
  return ["--provider", protocol, "--tls-ca", file];
}

function yangOption(site: Site, family: FamilyName): readonly string[] {
  const folder = join(site.folder, "models");
  mkdirSync(folder);
  for (const { name, text } of samples[family].settings.modules) writeFileSync(join(folder, name), text);
  return ["--yang", folder];
}

test.for(MODEL_DRIVEN)("%s over %s is adopted, pulled and changed in its file", async ([family, protocol, more]) => {
  const site = await newSite();
  const { settings, description } = samples[family];
  const device = await site.start("r1", { ...settings, ...more });
  const servesModules = protocol !== "gnmi" && family !== "cisco-nxos";
  await followStarter(site, {
    port: protocol === "netconf" ? device.port : device.ports[protocol],
    credentials: site.credentials,
    options: [
      ...(protocol === "netconf" ? [] : tlsOptions(site, protocol, device.tls.ca)),
      ...(protocol === "gnmi" ? ["--no-save"] : []),
      ...(servesModules ? [] : yangOption(site, family)),
    ],
    paste: { path: description },
    lacksNtp: WITHOUT_KINDS.includes(family),
    running: () => device.configXml("running"),
  });
  expect((await site.show("r1")).profile.name).toBe(protocol === "netconf" ? family : `${family}-${protocol}`);
});

test.for([
  ["ios-xe-17", "GigabitEthernet1/0/5"],
  ["eos-4.35", "Ethernet5"],
] as const)("%s over the CLI is adopted, pulled and changed in its file", async ([release, port]) => {
  const site = await newSite();
  const config = startingConfig(release);
  const shell = await ShellSimulator.start({ platform: platformOf(release), release, config, user: LOGIN });
  site.atEnd(() => shell.stop());
  await followStarter(site, {
    port: shell.port,
    credentials: site.credentials,
    options: ["--provider", "cli", "--provider-option", "writeUntested=true"],
    paste: { lines: `interface ${port}\n description old-name\n` },
    running: () => shell.device.text(),
  });
});
