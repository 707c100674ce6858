/** Edits, selectors and directories through the command line. */
import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, mtuOn, startSite } from "../support/pipeline-site.ts";
import { type CliOutcome, runInProcess } from "../support/run-cli.ts";
import { storedBytes } from "../support/stored-bytes.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site.stop());

const MTU = "/interfaces/interface[name=eth0]/mtu";

function tenure(...argv: readonly string[]): Promise<CliOutcome> {
  return runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "operator1" });
}

async function json<T = unknown>(...argv: readonly string[]): Promise<T> {
  const { code, out, err } = await tenure(...argv, "--json");
  expect({ code, err }).toEqual({ code: 0, err: "" });
  return JSON.parse(out) as T;
}

async function applied(...argv: readonly string[]): Promise<string> {
  const plan = await json<PlanSummary>(...argv);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  return plan.plan;
}

async function file(name: string, text: string): Promise<string> {
  const path = join(site.folder, "input", name);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
  return path;
}

describe.concurrent("everyday changes", () => {
  test("case 374: commands take paths and digests as plans print them", async () => {
    const [device] = await site.imported(["copied"]);
    const words = "interfaces interface eth0 mtu";
    const { plan, digest } = await json<PlanSummary>("set", "copied", ...words.split(" "), "9000");
    const approve = (given: string) => tenure("plan", "approve", plan, "--digest", given);
    expect((await approve(digest.slice(0, 11))).err).toContain("first 12");
    expect((await approve(digest.slice(1, 13))).err).toContain("the approval is for");
    expect((await approve(digest.slice(0, 12))).code).toBe(0);
    expect(mtuOn(device)).toBe("9000");
    const entries = await site.api.get(`/audit?subject=${plan}`);
    expect(entries).toContainEqual(expect.objectContaining({ action: "plan.approve", result: "ok", digest }));
    for (const command of ["show", "blame", "history"])
      expect(await json(command, "copied", ...words.split(" "))).toEqual(await json(command, "copied", MTU));
    expect((await tenure("set", "copied", "interfaces", "interface", "eth7", "--preview")).out).toContain("eth7");
    await json("state", "copied", words);
    await json("plan", "create", "--device", "copied", "--direction", "enforce", "--path", words);
  });

  test("the audit log has each request once, with its result, its reason and its change", async () => {
    const [device] = await site.imported(["logged"]);
    const { plan, title } = await json<PlanSummary>("set", "logged", MTU, "9000", "--comment", "CHG-7");
    await tenure("set", "logged", MTU, "jumbo", "--comment", "CHG-8");
    const edit = { action: "device.edit", devices: "logged" };
    expect(await json("audit", "--search", "chg-7")).toMatchObject([
      { ...edit, result: "ok", subject: plan, change: plan, title, ticket: "CHG-7" },
    ]);
    expect(await json("audit", "--subject", "logged", "--result", "refused")).toMatchObject([
      { ...edit, code: "Refused", ticket: "CHG-8", detail: expect.stringContaining("jumbo") },
    ]);
    expect((await tenure("audit", "--plan", plan)).out).toContain(`${title} (CHG-7)`);

    await device.setNetwork("unreachable");
    await site.api.post("/drift-checks", { devices: ["logged"] });
    const checks = () => site.api.get("/audit", { action: "drift.check", subject: "logged" });
    await eventually("the result", async () => (await checks()).find(({ result }) => result !== "started"));
    expect(await checks()).toMatchObject([{ result: "failed", detail: expect.stringContaining("failed. logged: ") }]);
  });

  test("case 161: set and delete are ordinary plans that leave no service", async () => {
    const [device] = await site.imported(["desk"]);
    const overtaken = await json<PlanSummary>("set", "desk", MTU, "9000");
    await json("set", "desk", MTU, "2000", "--record");
    await applied("plan", "refresh", overtaken.plan);
    expect(mtuOn(device)).toBe("9000");
    expect(await json("blame", "desk", MTU)).toMatchObject([
      { setBy: { kind: "edit", actor: "operator1" }, owners: [] },
    ]);
    expect((await site.show("desk")).services).toEqual([]);
    const deletion = await applied("delete", "desk", MTU);
    expect(mtuOn(device)).toBeUndefined();
    await applied("plan", "revert", deletion);
    expect(mtuOn(device)).toBe("9000");
  });

  test("load replaces a subtree in the file's order and stores no secret in clear text", async () => {
    const initialConfigXml =
      '<system xmlns="urn:tenure:demo:system"><contact>noc</contact><dns-server>a</dns-server><dns-server>b</dns-server></system>';
    await site.imported(["loaded"], { initialConfigXml });
    const config = await file(
      "system.yaml",
      "system: {dns-server: [c, a], management: {shared-secret: never-on-disk}}",
    );
    await applied("load", "loaded", config, "--replace", "/system/dns-server");
    await rm(config);
    const shown = await tenure("show", "loaded", "/system", "--as", "json");
    expect(JSON.parse(shown.out)).toMatchObject({
      "tenure-demo-system:system": { contact: "noc", "dns-server": ["c", "a"] },
    });
    expect(await json("drift", "loaded")).toMatchObject({ outcomes: [{ kind: "in-sync" }] });
    expect(
      await json("load", "loaded", await file("shown.json", shown.out), "--replace", "/", "--preview"),
    ).toMatchObject({ content: { explanations: [] } });
    const documents = join(site.folder, "documents");
    for (const name of await readdir(documents, { recursive: true }))
      if (/[0-9a-f]{60}$/.test(name))
        expect(storedBytes(join(documents, name)).toString()).not.toContain("never-on-disk");
  });

  test("rules place entries and delete a node that only the device has; an edit that overrides them says so", async () => {
    const initialConfigXml =
      '<system xmlns="urn:tenure:demo:system"><dns-server>z</dns-server><syslog><server><host>h</host></server></syslog></system>';
    await site.imported(["ruled"], { initialConfigXml });
    await json("delete", "ruled", "/system/syslog", "--record");
    const rules =
      "[{path: /system/syslog, absent: true}, {path: /system/dns-server, value: [a, b], insert: {before: z}}]";
    const text = `{kind: definition, name: base, version: 1, rules: ${rules}}\n---\n{kind: service, name: base, definition: base, targets: [ruled]}`;
    await applied("service", "put", await file("base.yaml", text));
    expect(JSON.parse(await site.goal("ruled"))).toEqual({
      "tenure-demo-system:system": { "dns-server": ["a", "b", "z"] },
    });
    expect(await json("drift", "ruled")).toMatchObject({ outcomes: [{ kind: "in-sync" }] });
    const move = await applied("set", "ruled", "/system/dns-server", "z", "--first");
    expect((await tenure("plan", "show", move)).out).toContain("overrides service base");
    expect((await tenure("service", "show", "base")).out).toContain("must be before dns-server[.='z']");
  });

  test("an exclusive rule deletes known and out-of-band entries, and reports one that returns", async () => {
    const initialConfigXml =
      '<system xmlns="urn:tenure:demo:system"><syslog><server><host>own</host><port>1514</port></server><server><host>known</host></server><server><host>unknown</host></server></syslog></system>';
    await site.imported(["sole"], { initialConfigXml });
    await json("delete", "sole", "/system/syslog/server[host=unknown]", "--record");
    const rules = "[{path: /system/syslog/server, value: [{host: own}], exclusive: true}]";
    const only = await file(
      "only.yaml",
      `{kind: definition, name: only, version: 1, rules: ${rules}}\n---\n{kind: service, name: only, definition: only, targets: [sole]}`,
    );
    expect((await tenure("service", "put", only, "--adopt")).err).toContain(": service only would delete ");
    await applied("service", "put", only);
    expect(JSON.parse(await site.goal("sole"))).toEqual({
      "tenure-demo-system:system": { syslog: { server: [{ host: "own", port: 1514 }] } },
    });
    expect(await json("drift", "sole")).toMatchObject({ outcomes: [{ kind: "in-sync" }] });
    const edit = await applied("set", "sole", "/system/syslog/server[host=rogue]");
    expect((await tenure("plan", "show", edit)).out).toContain("overrides service only");
    expect((await tenure("service", "show", "only")).out).toContain(
      "server[host='rogue'] must be absent from its exclusive list",
    );
    await json("delete", "sole", "/system/syslog/server[host=rogue]", "--record");
    expect(await json("service", "show", "only")).toMatchObject({
      status: { kind: "consistent" },
      links: [{ exclusive: true }, { relation: "owns" }],
    });
    expect((await tenure("service", "put", only, "--adopt")).err).toContain(": the plan would delete ");
  });

  test("a directory targets devices by label, and --prune removes only its own instances", async () => {
    const [first] = await site.imported(["leaf1"]);
    const second = await site.start("leaf2");
    await site.add({
      name: "leaf2",
      address: `127.0.0.1:${String(second.port)}`,
      labels: { role: "leaf" },
      variables: { mtu: 4000 },
    });
    await site.importOf("role=leaf");
    await json("device", "set", "leaf1", "--label", "role=leaf", "--var", "mtu=3000");
    const directory = dirname(
      await file(
        "net/mtu.yaml",
        `{kind: definition, name: mtu, version: 1, rules: [{path: "${MTU}", value: "\${vars.mtu + 1}"}]}`,
      ),
    );
    const leaves = await file(
      "net/dc/leaves.yml",
      "{kind: service, name: leaves, definition: mtu, targets: {selector: {role: leaf}}}",
    );
    await applied("service", "put", directory);
    expect([mtuOn(first), mtuOn(second)]).toEqual(["3001", "4001"]);
    const other = await file("net2/other.yaml", "{kind: service, name: other, definition: mtu, targets: [leaf2]}");
    await json("service", "put", dirname(other), "--record");
    await rm(leaves);
    await applied("service", "put", directory, "--prune");
    expect([mtuOn(first), mtuOn(second)]).toEqual([undefined, "4001"]);
    expect((await tenure("definition", "remove", "mtu")).err).toContain("is used by other");
    await json("service", "remove", "other", "--record");
    await json("definition", "remove", "mtu");
    expect(await json("definition", "list")).not.toContainEqual(expect.objectContaining({ name: "mtu" }));
    expect(await site.api.get("/check")).toEqual({ findings: [] });
  });
});
