/** The configurations of Juniper's EVPN example data centers. */
import { existsSync, readdirSync } from "node:fs";
import { expect } from "vitest";
import { dataFromXml } from "../../codec/xml/data-from-xml.ts";
import { parseXml } from "../../codec/xml/read-xml.ts";
import { RESOURCE_MODULES, compileSet } from "../support/resources/module-set.ts";
import { valueOf } from "../support/results.ts";
import { readConfiguration, vendorPath } from "./recordings.ts";
import { junosQfxModules } from "./vendor-devices.ts";

const paths = junosQfxModules.map(vendorPath);
const recordings = vendorPath("Juniper/junos-terraform/examples/evpn-vxlan-dc");

export const lacksJunosRecordings = ![...paths, recordings].every((path) => existsSync(path));

export async function* junosRecordings() {
  const schema = await compileSet({ paths, implement: RESOURCE_MODULES.junos });
  const files = readdirSync(recordings, { recursive: true, encoding: "utf8" }).filter((each) => each.endsWith(".xml"));
  expect(files.length).toBeGreaterThan(10);
  const xmlDialect = { namespaces: [""], keywordKeys: { keyword: "choice-ident", value: "choice-value" } };
  for (const file of files) {
    const xml = /<configuration.*<\/configuration>/su.exec(readConfiguration(`${recordings}/${file}`))![0];
    const root = parseXml(xml.replaceAll(/ junos:[\w-]+="[^"]*"/gu, ""));
    const options = { unknown: "warn", nodes: "config", defaultsMode: "explicit", encoding: { xmlDialect } } as const;
    yield valueOf(dataFromXml(schema, [root.kind === "failed" ? expect.fail(file) : root.value], options));
  }
}
