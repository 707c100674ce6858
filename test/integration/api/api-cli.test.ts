import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { PlanState as States } from "../../../contract/plan-state.ts";
import { renderGoal } from "../../../codec/device-goal.ts";
import { BEFORE, MTU_PATH, importDevice, labTree, putMtuService, putPlan } from "../../support/api-lab.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import type { CliOutcome } from "../../support/run-cli.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { builtProgram } from "../../support/built-program.ts";

const R1 = { id: "d-aaaaaaaa", name: "r1" };
const json = (outcome: CliOutcome) => JSON.parse(outcome.out) as unknown;
const error = (outcome: CliOutcome) => JSON.parse(outcome.err) as unknown;

/** The workflow that was started last ends so. */
async function endRun(api: TestApi, result: unknown): Promise<void> {
  await expect.poll(() => api.temporal.started.length).toBeGreaterThan(0);
  const run = api.temporal.started.at(-1);
  if (run !== undefined) api.temporal.states.set(run.id, { kind: "completed", result });
}

describe("devices", () => {
  test("add waits for the first contact and tells what to do next; a failure is told with its places and remedy", async () => {
    const api = await openTestApi();
    const args = ["device", "add", "r1", "--address", "192.0.2.1:830", "--credentials", "env:R1"];
    const failed = api.cli(...args, "--json");
    await expect.poll(() => api.temporal.started.length).toBe(1);
    const presented = `SHA256:${"B".repeat(43)}`;
    const diagnostics = [
      {
        code: "HostKeyUnknown",
        severity: "error",
        message: presented,
        places: [{ kind: "field", path: "hostKey.presented" }],
      },
    ] as const;
    const failure = { code: "HostKey", message: "the host key is not known", details: { diagnostics, omitted: 0 } };
    api.temporal.states.set(api.temporal.started[0]?.id ?? "", { kind: "failed", failure });
    expect(await failed).toMatchObject({ code: 1, out: "" });
    expect(error(await failed)).toMatchObject({
      code: "HostKey",
      diagnostics,
      remedy: expect.stringContaining(`--host-key ${presented}`) as unknown,
    });

    const added = api.cli(...args, "--host-key", presented);
    await expect.poll(() => api.temporal.started.length).toBe(2);
    const started = api.temporal.started[1];
    if (started?.workflow !== "addDevice") throw new Error("a device is added");
    await importDevice(api.store, { id: started.input.device.id, name: "r1" });
    await endRun(api, { device: started.input.device, modules: 7, profile: "netconf-generic" });
    expect(await added).toMatchObject({ code: 0, err: expect.stringContaining("contacting r1") as unknown });
    expect((await added).out).toContain("7 modules");
  });

  test("--yang sends the module texts of a folder; a folder without any is a usage error", async () => {
    const api = await openTestApi();
    const folder = testFolder();
    const args = [
      "device",
      "add",
      "r1",
      "--address",
      "192.0.2.1",
      "--credentials",
      "env:R1",
      "--no-wait",
      "--yang",
      folder,
      "--json",
    ];
    expect(await api.cli(...args)).toMatchObject({ code: 2 });
    writeFileSync(join(folder, "lab.yang"), "module lab {}");
    writeFileSync(join(folder, "README"), "no module");
    const added = await api.cli(...args);
    expect(added.code).toBe(0);
    expect(json(added)).toMatchObject({ name: "r1", run: expect.stringMatching(/^device\/d-/) as unknown });
    const [started] = api.temporal.started;
    const modules = started?.workflow === "addDevice" ? started.input.modules : undefined;
    expect(JSON.parse(await api.store.documents.getText(modules ?? ""))).toMatchObject({
      files: [{ name: "lab", text: digestOf("module lab {}") }],
    });
  });

  test.each([
    ["device", "r1", { kind: "device", id: R1.id }, ["FullyManaged", "Rekeyed", "Seen", "Taught"]],
    ["service", "mtu", { kind: "service", name: "mtu" }, ["Retried"]],
  ] as const)("%s show lists internal conditions only with --json", async (noun, name, subject, internal) => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    await putMtuService(api.store, R1.id);
    const record = (type: string) =>
      api.store.recordCondition({ subject, type, status: "true", reason: "Test", message: "test" });
    for (const type of internal) await record(type);
    expect((await api.cli(noun, "show", name)).out).not.toContain("CONDITION");

    await record("Reachable");
    expect((await api.cli(noun, "show", name)).out).toMatch(/\nCONDITION .*\nReachable .*\n$/);
    const { conditions } = json(await api.cli(noun, "show", name, "--json"));
    expect(
      conditions
        .filter((each) => each.internal)
        .map(({ type }) => type)
        .sort(),
    ).toEqual(internal);
  });

  test("list, show, status, pause and remove", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    await putMtuService(api.store, R1.id);
    expect((await api.cli("device", "list")).out).toMatch(
      /^NAME +ID .*\nr1 +d-aaaaaaaa +d-aaaaaaaa\.invalid:830 .*unknown for revision 2 +unknown\n$/,
    );
    expect((await api.cli("device", "show", "r1")).out).toMatch(/services +mtu\n/);
    expect((await api.cli("device", "pause", "r1")).out).toBe("device r1 is paused\n");
    expect((await api.cli("status")).out).toMatch(/r1 +paused +unknown for revision 2/);
    const refused = await api.cli("device", "remove", "r1");
    expect(refused).toMatchObject({ code: 1, out: "" });
    expect(refused.err).toMatch(/^error: device r1 is targeted by mtu\ntry: /);
    expect(await api.cli("device", "show", "r2", "--json")).toMatchObject({ code: 1, out: "" });
  });
});

describe("import and drift", () => {
  const outcome = { device: R1.id, revision: 1 };

  test.each([
    ["in sync", [{ kind: "in-sync", ...outcome }], 0],
    ["drift", [{ kind: "drift", ...outcome, operations: 2, section: "a".repeat(64) }], 3],
    ["a device that failed", [{ kind: "failed", device: R1.id, code: "Unreachable", message: "no route" }], 1],
    [
      "drift beside a failure",
      [
        { kind: "failed", device: "d-b", code: "Unreachable", message: "no route" },
        { kind: "drift", ...outcome, operations: 2, section: "a" },
      ],
      3,
    ],
  ])("drift: %s", async (_name, outcomes, code) => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    const found = api.cli("drift", "--all", "--json");
    await endRun(api, { outcomes });
    expect((await found).code).toBe(code);
    expect(json(await found)).toMatchObject({ outcomes });
    expect((await found).err).toBe("");
  });

  test("import tells each device apart", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    const mtu = "/net:interfaces/interface[name='e1']/mtu";
    const note = "/net:interfaces/interface[name='e1']/note";
    const value = { kind: "plain", type: "uint16", text: "9000" };
    const item = { kind: "leaf", path: mtu, value, origin: "set" };
    const report = await api.store.documents.put(
      canonicalJson({
        format: "tenure-import/1",
        device: R1.id,
        totals: { added: 0, changed: 2, removed: 1, retyped: 0, unfit: 0 },
        changes: [{ kind: "removed", path: mtu, before: item }],
        evidence: [
          {
            device: R1.id,
            path: mtu,
            kind: "disappeared",
            expected: value,
            observation: "o",
            services: ["mtu", "lan"],
          },
          { device: R1.id, path: note, kind: "not-deployed", observation: "o", services: [] },
        ],
        services: [{ service: "mtu", status: "inconsistent" }],
      }),
    );
    const found = api.cli("import", "r1", "--allow-empty", "--preview");
    await endRun(api, {
      outcomes: [
        {
          ...{ kind: "imported", ...outcome, items: 9, changed: 2, removed: 1, retyped: 0, unfit: 0 },
          ...{ affectedServices: ["mtu"], evidence: 1, report },
        },
        { kind: "failed", device: "d-zzzzzzzz", code: "AuthenticationFailed", message: "wrong password" },
      ],
    });
    expect(await found).toMatchObject({ code: 1 });
    expect((await found).out).toMatch(
      /wrong password \[AuthenticationFailed\]\nr1 +not recorded +9 nodes, 2 changed, 1 removed; affects mtu\n/,
    );
    expect((await found).out).toContain(
      [
        "r1: changes to desired state",
        "    interfaces",
        "      interface e1",
        "  -     mtu 9000",
        "",
        "  and 2 more; --json gives the digest of the full report",
        "r1: deleted nodes that no service requires",
        "    interfaces",
        "      interface e1",
        "  -     note                                          (not-deployed)",
        "r1: unmet service requirements",
        "  Service mtu, lan requires interfaces interface e1 mtu 9000, finds nothing (disappeared)",
        "r1: services",
        "  Service mtu becomes inconsistent",
      ].join("\n"),
    );
    expect(api.temporal.started).toMatchObject([{ input: { devices: [R1.id], mode: "preview", empty: "allow" } }]);

    // Once it is recorded, what is gone and whom that concerns is told again, the ordinary changes are not.
    const recorded = api.cli("import", "r1");
    await expect.poll(() => api.temporal.started.length).toBe(2);
    await endRun(api, {
      outcomes: [
        {
          ...{ kind: "imported", ...outcome, items: 9, changed: 2, removed: 1, retyped: 0, unfit: 0 },
          ...{ affectedServices: ["mtu"], evidence: 1, report },
        },
      ],
    });
    expect(await recorded).toMatchObject({ code: 0 });
    expect((await recorded).out).toMatch(/r1 +revision 1 +9 nodes/);
    expect((await recorded).out).toContain(
      "r1: unmet service requirements\n  Service mtu, lan requires interfaces interface e1 mtu 9000, finds nothing",
    );
    expect((await recorded).out).not.toContain("changes to desired state");
  });
});

describe("services", () => {
  test("put prints plan id and digest once the plan stands", async () => {
    const api = await openTestApi();
    const file = join(testFolder(), "mtu.yaml");
    writeFileSync(file, "kind: service\nname: mtu\ndefinition: port-mtu\ntargets: [r1]\n");
    const put = api.cli("service", "put", file, "--policy", "per-device", "--json");
    await expect.poll(() => api.temporal.started.length).toBe(1);
    const [started] = api.temporal.started;
    if (started?.workflow !== "changeService") throw new Error("a change is started");
    expect(started.input.options).toEqual({
      policy: "per-device",
      includeDrift: "leave",
      unrelated: "refuse",
      stateCheck: "run",
    });
    const { plan } = started.input;
    const moduleSet = await importDevice(api.store, R1);
    const digest = await putPlan(api.store, { id: plan, device: R1, moduleSet, state: States.waiting });
    expect(json(await put)).toMatchObject({ plan, digest, state: "waiting" });
    expect((await put).code).toBe(0);
  });

  test("an error in a file is told with file:line:column and exit code 1; a file that is not there by its name", async () => {
    const api = await openTestApi();
    const file = join(testFolder(), "mtu.yaml");
    writeFileSync(file, "kind: service\nname: mtu\nname: mtu\n");
    const refused = await api.cli("service", "put", file);
    expect(refused).toMatchObject({ code: 1, out: "" });
    expect(refused.err).toContain(`${file}:3:1`);
    expect((await api.cli("service", "put", `${file}.no`)).err).toContain(`${file}.no cannot be read`);
    writeFileSync(file, Buffer.from([0x6b, 0xff, 0xfe]));
    expect((await api.cli("service", "put", file)).code).toBe(1);
    expect(api.temporal.started).toEqual([]);
  });

  test("a preview shows what would change, go and stay; a record that came too late is stale", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    await putMtuService(api.store, R1.id);
    const proposal = await api.store.documents.put(
      JSON.stringify({
        format: "tenure-proposal/1",
        kind: "remove",
        services: [{ name: "mtu", effect: "removed" }],
        definitions: [],
        explanations: [
          {
            kind: "kept",
            device: R1.id,
            path: MTU_PATH,
            service: "mtu",
            reason: "linked",
            keepers: [{ service: "other", relation: "depends", path: MTU_PATH }],
            referrers: [],
            value: { kind: "plain", type: "uint16", text: "9000" },
            setBy: { kind: "service", service: "mtu" },
          },
        ],
        wishes: [{ device: R1.id, name: "r1", wish: "a" }],
        statuses: [],
        body: "b".repeat(64),
      }),
    );
    const preview = api.cli("service", "remove", "mtu", "--preview");
    await endRun(api, { proposal });
    expect((await preview).out).toMatch(
      /\nr1 .*\n {2}Kept: .* mtu 9000 \(required by service other\), set by service mtu\n/u,
    );
    const record = api.cli("service", "remove", "mtu", "--record", "--json");
    await expect.poll(() => api.temporal.started.length).toBe(2);
    const failure = {
      code: "Stale",
      message: "desired state changed meanwhile: r1 was imported",
      details: { diagnostics: [], omitted: 0 },
    };
    api.temporal.states.set(api.temporal.started[1]?.id ?? "", { kind: "failed", failure });
    expect(await record).toMatchObject({ code: 4, out: "" });
    expect(error(await record)).toMatchObject({ code: "Stale" });

    const again = api.cli("service", "remove", "mtu", "--record");
    await expect.poll(() => api.temporal.started.length).toBe(3);
    await endRun(api, { proposal });
    expect(await again).toMatchObject({
      code: 0,
      out: "No changes. Desired state already matches; nothing was recorded.\n",
    });
  });
});

test("show gives the goal byte by byte, history and blame and diff tables, check a verdict", async () => {
  const api = await openTestApi();
  await importDevice(api.store, R1);
  await putMtuService(api.store, R1.id);
  expect((await api.cli("show", "r1", "--revision", "1")).out).toBe(renderGoal(labTree(BEFORE)));
  expect(json(await api.cli("show", "r1", "/lab:dns", "--json"))).toMatchObject({
    device: "r1",
    content: { "lab:dns": BEFORE["lab:dns"] },
  });
  expect((await api.cli("history", "r1", MTU_PATH)).out).toMatch(
    /^REVISION.*\n2 .*alice +9000 +service mtu +change plan p-aaaaaaaa\n1 .*1500 +import +import import d-aaaaaaaa\n$/,
  );
  expect((await api.cli("history")).out).toMatch(/change plan p-aaaaaaaa/);
  expect((await api.cli("blame", "r1", MTU_PATH)).out).toMatch(/9000 +service mtu +2 +mtu +alice\n$/);
  expect((await api.cli("diff", "1", "2")).out).toMatch(
    /\+ definition port-mtu 1 .*\n {2}\+ service mtu\n[^]*\+ {3}targets r1\n[^]*\nr1\n +ports port a\/1\n {2}~ +mtu 1500 -> 9000\n\n {2}Service mtu now owns ports port a\/1 mtu 9000\n$/u,
  );
  expect(await api.cli("check")).toMatchObject({ code: 0, out: "all invariants hold\n" });
  expect((await api.cli("service", "list")).out).toMatch(/mtu +port-mtu 1 +r1 +consistent +2\n$/);
  expect((await api.cli("service", "show", "mtu", "--full")).out).toContain(MTU_PATH);
  expect((await api.cli("definition", "list")).out).toContain("port-mtu");
  expect((await api.cli("show", "r1", "/lab:prots")).err).toContain("/lab:prots");
});

test("maintenance programs are refused while the folder is owned, and do their work afterwards", async () => {
  const api = await openTestApi();
  await importDevice(api.store, R1);
  const owned = await runProgram("verify-journal", api.folder);
  expect(owned.code).toBe(1);
  expect(JSON.parse(owned.err)).toMatchObject({ code: "already-open" });
  await api.close();
  await api.store.close();
  const verified = await runProgram("verify-journal", api.folder);
  expect(verified.code).toBe(0);
  expect(JSON.parse(verified.out)).toMatchObject({ records: { first: 1, last: 2 }, findings: [] });
  const rebuilt = await runProgram("rebuild-graph", api.folder);
  expect(JSON.parse(rebuilt.out)).toMatchObject({ records: { first: 1, last: 2 }, revision: 1, findings: [] });
});

/** From the sources, so that the test needs no build. */
function runProgram(name: string, folder: string): Promise<CliOutcome> {
  return new Promise((resolve, reject) => {
    const file = builtProgram(`worker/${name}.ts`);
    const child = spawn(process.execPath, [file, "--json"], {
      env: { ...process.env, TENURE_HOME: folder },
    });
    let out = "";
    let err = "";
    child.stdout.on("data", (chunk) => (out += String(chunk)));
    child.stderr.on("data", (chunk) => (err += String(chunk)));
    child.once("error", reject);
    child.once("close", (code) => {
      resolve({ code: code ?? -1, out, err });
    });
  });
}
