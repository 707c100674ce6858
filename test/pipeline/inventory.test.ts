import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { InventoryReport } from "../../client/cli/devices/inventory/inventory-text.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let site: Site;
let file: string;
beforeAll(async () => {
  site = await startSite();
  const folder = await mkdtemp(join(tmpdir(), "tenure-inventory-"));
  site.atEnd(() => rm(folder, { recursive: true }));
  file = join(folder, "inventory");
});
afterAll(() => site.stop());

/** The action or error code of each row. */
async function load(text: string, ...options: readonly string[]): Promise<readonly string[]> {
  await writeFile(file, text);
  const args = [
    "inventory",
    "load",
    file,
    "--credentials",
    site.credentials,
    "--accept-new-host-key",
    "--json",
    ...options,
  ];
  const { code, out, err } = await runInProcess(args, { TENURE_HOME: site.folder });
  expect(err).toBe("");
  const { devices } = JSON.parse(out) as InventoryReport;
  expect(code).toBe(devices.some(({ error }) => error !== undefined) ? 1 : 0);
  return devices.map(({ action, error }) => error?.code ?? action);
}

it("previews, adds, repeats and updates a mixed inventory", async () => {
  const [a, b, c] = await Promise.all([site.start("a"), site.start("b"), site.start("c", { gnmi: {} })]);
  const row = (name: string, port = 0, provider = "netconf"): string =>
    `${name};127.0.0.1;${String(port)};${provider};leaf;65001;hidden\n`;
  const csv = `name;ip;port;protocol;role;var.asn;password\n${row("a", a.port)}${row("b", b.port)}${row("c", c.ports.gnmi, "gnmi")}${row("d", a.port)}${row("e", 0)}`;
  const options = ["--tls-insecure", "--yang", "examples/yang"];
  const expected = ["add", "add", "add", "address-taken", "invalid-row"];
  expect(await load(csv, ...options, "--preview")).toEqual(expected);
  expect([await site.api.get("/devices"), a.rpcs()]).toEqual([[], []]);
  expect(await load(csv, ...options)).toEqual(expected);
  const { labels, variables } = await site.show("c");
  expect([labels, variables]).toEqual([{ role: "leaf" }, { asn: 65001 }]);

  a.clearRpcs();
  expect((await load(csv, ...options)).slice(0, 3)).toEqual(["unchanged", "unchanged", "unchanged"]);
  expect(await load("[old]\na ansible_host=127.0.0.1")).toEqual(["update"]);
  expect(await load("[new]\na ansible_host=127.0.0.1")).toEqual(["update"]);
  expect((await site.show("a")).labels).toEqual({ role: "leaf", "group/new": "true" });
  expect(a.rpcs()).toEqual([]);

  expect(await load("name,role\nb,spine", "--no-save", "--replace")).toEqual(["update"]);
  const updated = await site.show("b");
  expect([updated.save, updated.labels, updated.variables]).toEqual([false, { role: "spine" }, undefined]);
  const otherKey = await site.start("other");
  expect(await load(`name,address\na,127.0.0.1:${String(otherKey.port)}`)).toEqual(["HostKey"]);
});

it("stops trying credentials that three devices rejected", async () => {
  const devices = await Promise.all(
    ["w", "x", "y", "z"].map((name) => site.start(name, { users: [{ name: "admin", password: "another" }] })),
  );
  const rows = devices.map(({ name, port }) => `${name},127.0.0.1:${String(port)}`);
  expect(await load(["name,address", ...rows].join("\n"))).toEqual([
    ...Array<string>(3).fill("AuthenticationFailed"),
    "not-tried",
  ]);
});

it("takes a name that is an IP address as the address of a new device", async () => {
  const csv = "hostname,ip\n192.0.2.11,\nr1.example.net,\n";
  expect(await load(csv, "--preview")).toEqual(["add", "bad-request"]);
  expect(await load(csv, "--preview", "--column", "hostname=address")).toEqual(["add", "add"]);
});

it("previews 2,000 devices", async () => {
  const rows = Array.from({ length: 2000 }, (_, index) => `r${String(index)},127.0.0.1:${String(index + 1)}`);
  expect(await load(["name,address", ...rows].join("\n"), "--preview")).toEqual(rows.map(() => "add"));
});
