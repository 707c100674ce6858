/** The plan of a first service. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { DirectoryLab } from "../support/directory-lab.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ engine: "in-process" });
});
afterAll(() => site.stop());

const definition = {
  kind: "definition",
  name: "port-mtu",
  version: "1",
  parameters: { type: "object", properties: { ports: { type: "array" }, mtu: { type: "integer" } } },
  rules: [{ path: "/interfaces/interface[name='${port}']/mtu", for: "port in params.ports", value: "${params.mtu}" }],
};
const service = {
  kind: "service",
  name: "uplinks",
  definition: "port-mtu",
  targets: ["r1", "r2"],
  parameters: { ports: ["eth0", "eth1"], mtu: 9000 },
};

test("a first service, and the values that onRemove: restore would bring back", async () => {
  await site.imported(["r1", "r2"]);
  const lab = new DirectoryLab(site, "services");
  await lab.write("uplinks.yaml", definition, service);
  expect((await lab.put()).text).toMatch(/interface eth1\n {2}\+ +mtu 9000 +\(was default 1500\)/u);

  await site.imported(["r3"]);
  await lab.apply("set", "r3", "/interfaces/interface[name=eth0]/mtu", "1400");
  await lab.write("uplinks.yaml", definition, { ...service, targets: ["r3"], onRemove: "restore" });
  await lab.put();
  expect(await lab.tenure(0, "service", "show", "uplinks", "--full")).toMatch(
    /RESTORES\n(?:.*\n)*.*eth0.*mtu +9000 +node +1400/u,
  );
  expect(await lab.tenure(0, "impact", "--service", "uplinks")).toContain(
    'Its removal restores:\n  r3 interfaces interface eth0 mtu "1400"\n',
  );
});
