/** Overrides are shown with their revision, author, comment and file. */
import { rename } from "node:fs/promises";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { overrideSite } from "../support/override-site.ts";
import { interfaceXml, mtuPath, mtuService, writesTo } from "../support/pipeline-site.ts";

const jumbo = (targets: string[]): string => mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets });

async function withJumbo() {
  const site = await overrideSite();
  const [r1, r2] = await site.imported(["r1", "r2"]);
  await site.write("net/core/ports.yaml", jumbo(["r1", "r2"]));
  const put = (...more: string[]) =>
    site.tenure("service", "put", join(site.folder, "net"), "--origin", "net", ...more);
  await put();
  await site.applyOpen();
  return { site, r1, r2, put };
}

test("case 360: accepted drift names the file, and keeps its revision until the node is overridden again", async () => {
  const { site, r1 } = await withJumbo();
  r1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const comment = "drops \u001b[2Jframes\nnow";
  expect(await site.tenure("plan", "create", "--device", "r1", "--direction", "accept", "--comment", comment)).toMatch(
    /overrides service jumbo, and is not in the files of net\. .*tenure pull/u,
  );
  const { plan, revision } = await site.applyOpen("seen");
  await site.tenure("set", "r1", "/system/contact", "noc", "--record");
  await site.tenure("set", "r2", mtuPath(), "1300", "--title", "second port");
  const second = await site.applyOpen();

  const accepted = {
    ...{ service: "jumbo", device: "r1", path: mtuPath(), required: { text: "9000" }, found: { text: "1400" } },
    ...{ revision, plan, kind: "accept", author: "anna", approvers: ["bob"], comment },
  };
  const edited = { device: "r2", revision: second.revision, kind: "edit", comment: "second port" };
  expect(await site.service("jumbo")).toMatchObject({ file: "net/core/ports.yaml", overrides: [edited, accepted] });
  expect(await site.status()).toMatchObject({ overrides: [edited, accepted], overrideCount: 2 });
  expect(await site.api.get("/status", { selector: "r1" })).toMatchObject({ overrides: [accepted], overrideCount: 1 });
  const heading = `  revision ${revision} (accepted drift) by anna: "drops \\u001b[2Jframes\\nnow"\n`;
  const node = `r1 ${mtuPath()} requires 9000, is 1400\n`;
  const shown = await site.tenure("service", "show", "jumbo");
  expect(shown).toContain(`${heading}    contradicted: ${node}`);
  expect(shown).toContain("tenure service put FILE|DIR --repair jumbo");
  expect(await site.tenure("status")).toContain(`${heading}    jumbo: ${node}`);

  await site.tenure("set", "r1", mtuPath(), "1200");
  const third = await site.applyOpen("as agreed");
  expect((await site.service("jumbo")).overrides).toMatchObject([
    { device: "r1", revision: third.revision, found: { text: "1200" }, comment: "as agreed" },
    edited,
  ]);
  await site.tenure("service", "refresh", "jumbo");
  await site.applyOpen();
  expect(await site.service("jumbo")).not.toHaveProperty("overrides");
  expect(await site.status()).toMatchObject({ overrides: [], overrideCount: 0 });
});

test("an import and a recorded deletion name the file and their author", async () => {
  const { site, r1 } = await withJumbo();
  r1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const line = "jumbo becomes inconsistent (net/core/ports.yaml)";
  expect(await site.tenure("import", "r1", "--overwrite-desired")).toContain(line);
  expect(await site.tenure("delete", "r2", mtuPath(), "--record", "--comment", "unused")).toContain(line);
  expect((await site.service("jumbo")).overrides).toMatchObject([
    { device: "r2", kind: "record", author: "anna", comment: "unused" },
    { device: "r1", kind: "import", author: "anna" },
  ]);
});

test("a renamed file changes only the recorded name, and another spelling of the directory changes nothing", async () => {
  const { site, r1, put } = await withJumbo();
  r1.clearRpcs();
  await site.tenure("service", "put", relative(".", join(site.folder, "net/core")), "--origin", "net/core");
  await site.tenure("service", "put", await site.write("copy.yaml", jumbo(["r1", "r2"])));
  expect((await site.status()).openPlans).toEqual([]);

  await rename(join(site.folder, "net/core/ports.yaml"), join(site.folder, "net/core/mtu.yaml"));
  expect(await put()).toContain('file "ports.yaml" -> "mtu.yaml"');
  expect(await site.applyOpen()).toMatchObject({ operations: 0 });
  expect(writesTo(r1)).toEqual([]);
  expect(await site.service("jumbo")).toMatchObject({ file: "net/core/mtu.yaml" });
});

test("status cuts a long list; a secret stays redacted; a dependency is no override until it was met", async () => {
  const site = await overrideSite();
  const [r1] = await site.imported(["r1"]);
  const ids = Array.from({ length: 22 }, (_, index) => index + 1);
  const secret = "/tenure-demo-system:system/management/shared-secret";
  const documents = (name: string, rules: object[]): string =>
    [
      { kind: "definition", name, version: "1", rules },
      { kind: "service", name, definition: name, targets: ["r1"] },
    ]
      .map((each) => JSON.stringify(each))
      .join("\n---\n");
  await site.submit(
    documents("many", [
      ...ids.map((id) => ({ path: `/tenure-demo-vlans:vlans/vlan[id='${id}']/name`, value: `v${id}` })),
      { path: secret, value: { secretRef: `file:${await site.write("old", "old-password")}` } },
    ]),
    { mode: "record" },
  );
  await site.submit(documents("needs", [{ path: "/tenure-demo-system:system/contact", relation: "depends" }]), {
    mode: "record",
  });
  expect(await site.status()).toMatchObject({ inconsistentServices: ["needs"], overrideCount: 0 });
  r1.edit(
    '<system xmlns="urn:tenure:demo:system"><contact>noc</contact><management><shared-secret>new-password</shared-secret></management></system>',
  );
  await site.tenure("import", "r1", "--overwrite-desired");
  const { overrides, overrideCount = 0 } = await site.status();
  expect([overrides?.length, (await site.service("many")).overrides?.length]).toEqual([20, overrideCount]);
  expect(await site.tenure("status")).toContain(`and ${overrideCount - 20} more\n`);
  const shown =
    (await site.tenure("service", "show", "many")) + (await site.tenure("service", "show", "many", "--json"));
  expect(shown).toContain(`contradicted: r1 ${secret} requires`);
  expect(shown).not.toMatch(/(?:old|new)-password/u);

  await site.tenure("delete", "r1", "/system/contact", "--record");
  const needs = await site.service("needs");
  expect([needs.overrides?.length, needs.repairable]).toEqual([1, undefined]);
});
