/** Consent of teams, and the credentials of approvals, on a server with users. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { send } from "../support/identity/api-with-users.ts";
import { type Site, interfaceXml, mtuOn, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

const POLICY = `kind: approval-policy
name: teams
groups: {storage: [san1, san2], voice: [voice1]}
rules:
  - owners: 1
  - {devices: ["tier=core"], approvals: 2}
`;

let site: Site;
let folder: string;
let address: string;
let r1: Simulator;
let r2: Simulator;
const tokens: Record<string, string> = {};

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-consent-"));
  await writeFile(join(folder, "approvals.yaml"), POLICY);
  site = await startSite({ exactApprovals: true, config: { approval: { policy: join(folder, "approvals.yaml") } } });
  [r1, r2] = await site.imported(["r1", "r2", "r3"]);
  address = (await readApiAccess(site.folder))!.address;
  for (const name of ["admin1", "other1", "san1", "voice1"]) {
    await site.api.post("/users", { name, roles: name === "admin1" ? ["admin"] : ["operator", "approver"] });
    tokens[name] = (await site.api.post<{ token: string }>("/tokens", { user: name })).token;
  }
});
afterAll(async () => {
  await site.stop();
  await rm(folder, { recursive: true, force: true });
});

async function text(user: string, ...argv: string[]) {
  const env = { TENURE_URL: address, TENURE_TOKEN: tokens[user]!, TENURE_HOME: join(folder, "absent") };
  const { out, err } = await runInProcess(argv, env);
  return out || err;
}
const as = async (user: string, ...argv: string[]) => JSON.parse(await text(user, ...argv, "--json"));
const planOf = async (user: string, ...argv: string[]) => {
  const answer = await as(user, ...argv);
  expect(answer).toHaveProperty("plan");
  return site.plan(answer.plan.plan ?? answer.plan);
};
const approve = (user: string, { plan, digest }: { plan: string; digest: string }, ...flags: string[]) =>
  as(user, "plan", "approve", plan, "--digest", digest, ...flags);

async function file(name: string, device: string, mtu: number, team?: string) {
  const path = join(folder, `${name}.yaml`);
  const yaml = mtuService({ name, definition: "mtu", mtu, targets: [device] });
  await writeFile(path, team === undefined ? yaml : `${yaml}team: ${team}\n`);
  return path;
}

test("every way to change a team's service or its node needs the team, and says why", async () => {
  expect(await text("admin1", "service", "put", await file("san", "r1", 9000, "storge"))).toContain(
    "service san has the team storge, which is not a group of the approval policy",
  );
  const created = await planOf("admin1", "service", "put", await file("san", "r1", 9000, "storage"));
  expect(created.consent).toBeUndefined();
  await approve("other1", created);
  const { state, revision } = await site.plan(created.plan);
  expect(state).toBe("applied");
  expect(await text("other1", "service", "show", "san")).toContain("\nteam storage\n");
  expect(await text("other1", "service", "list")).toMatch(/storage$/mu);
  const exported = await send(address, "POST /v1/service-exports", { token: tokens.other1, body: {} });
  expect(JSON.stringify(exported.body)).toContain("team: storage");

  const needs = async (change: string, ...argv: string[]) => {
    const plan = await planOf("admin1", ...argv);
    const because = [{ service: "san", change, device: "r1", path: mtuPath(), relation: "owns" }];
    expect(plan.consent, argv.join(" ")).toMatchObject([{ team: "storage", because }]);
    expect(plan.staleBecause).toBeUndefined();
    return plan;
  };
  await needs("service-changed", "service", "put", await file("san", "r1", 9100, "storage"));
  await needs("service-team", "service", "put", await file("san", "r1", 9000));
  await needs("service-removed", "service", "remove", "san", "--keep");
  await needs("service-removed", "rollback", "--to", String(revision! - 1));
  await needs("service-removed", "device", "decommission", "r1");
  await needs("ownership", "service", "put", await file("twin", "r1", 9000), "--adopt");
  const handover = await needs("service-team", "service", "put", await file("san", "r1", 9000, "voice"));
  expect(await text("other1", "plan", "show", handover.plan)).toContain("team storage -> voice");
  expect(await approve("voice1", handover)).toMatchObject({ code: "wrong-approver" });
  expect((await planOf("admin1", "set", "r1", "/interfaces/interface[name=eth0]/description", "x")).consent).toBe(
    undefined,
  );

  r1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await needs("replace", "plan", "create", "--device", "r1", "--direction", "accept");
  const enforce = await needs("replace", "plan", "create", "--device", "r1");
  for (const form of [[], ["--as", "markdown"]])
    expect(await text("other1", "plan", "show", enforce.plan, ...form)).toMatch(
      /Team storage must approve: the plan changes .*mtu on r1, which service san owns/u,
    );
  expect(await approve("other1", enforce)).toMatchObject({ code: "wrong-approver" });
  await approve("san1", enforce);
  expect(mtuOn(r1)).toBe("9000");
});

test("a service that takes a team later makes a plan stale; its only member consents, and another person approves", async () => {
  await as("admin1", "service", "put", await file("phones", "r2", 2000), "--record");
  const early = await planOf("admin1", "plan", "create", "--device", "r2");
  await approve("other1", early, "--hold");
  await as("admin1", "service", "put", await file("phones", "r2", 2000, "voice"), "--record");
  expect((await site.plan(early.plan)).staleBecause).toEqual([expect.stringContaining("team voice must now approve")]);
  await text("admin1", "plan", "apply", early.plan);
  expect([(await site.waitForPlan(early.plan)).state, mtuOn(r2)]).toEqual(["stale", undefined]);

  const own = await planOf("voice1", "plan", "create", "--device", "r2");
  expect(await approve("voice1", own)).toMatchObject({ state: "waiting" });
  await approve("other1", own);
  expect(await site.plan(own.plan)).toMatchObject({ state: "applied", approvals: [{ teamsOnly: ["voice"] }, {}] });
});

test("a node that the device deletes implicitly needs its team", async () => {
  const path = join(folder, "desk.yaml");
  await writeFile(
    path,
    `kind: definition
name: desk
version: "1"
rules:
  - path: /tenure-demo-vlans:vlans/vlan[id='10']
  - {path: "/tenure-demo-interfaces:interfaces/interface[name='eth1']/tenure-demo-vlans:access-vlan", value: 10}
---
{kind: service, name: desk, definition: desk, team: voice, targets: [r2]}
`,
  );
  await approve("other1", await planOf("admin1", "service", "put", path));
  const plan = await planOf("admin1", "set", "r2", "/interfaces/interface[name=eth1]/trunk-vlan[.=10]");
  expect(plan.consent).toMatchObject([{ team: "voice", because: [{ service: "desk", change: "delete" }] }]);
});

test("labels cannot lower what an open plan needs, and raising it makes the plan stale", async () => {
  const label = (body: object) => send(address, "POST /v1/devices/r3/metadata", { token: tokens.admin1, body });
  const edit = () => planOf("admin1", "set", "r3", mtuPath(), "3000");
  const before = await edit();
  await label({ labels: { tier: "core" }, variables: { community: "not-for-the-log" } });
  expect((await site.plan(before.plan)).staleBecause).toEqual([expect.stringContaining("now needs 2 approvals")]);
  const core = await edit();
  await label({ removeLabels: ["tier"] });
  expect(await approve("other1", core)).toMatchObject({ state: "waiting" });
  const details = ['label tier (none) -> "core", variable community added', 'label tier "core" -> (none)'];
  for (const action of ["device.metadata", "device.recorded"])
    expect((await as("admin1", "audit", "--subject", "r3", "--action", action)).slice(-2)).toMatchObject(
      details.map((detail) => ({ detail })),
    );
});

test("case 254: a token from the author is not another person, and a decision records its credential", async () => {
  const plan = await planOf("admin1", "set", "r3", mtuPath("eth1"), "4000");
  tokens.issued = (await as("admin1", "token", "create", "--user", "other1")).token;
  tokens.derived = (await as("issued", "token", "create")).token;
  const sessionOf = async (token: string) => ({
    cookie: (await send(address, "POST /v1/session", { body: { token } })).cookie,
  });
  const approveIn = (headers: Record<string, string>) =>
    send(address, `POST /v1/plans/${plan.plan}/approve`, { headers, body: { digest: plan.digest, hold: "hold" } });
  const refusal = { code: "issued-by-author", message: expect.stringContaining("tenure token create --user other1") };
  expect(await approve("issued", plan)).toMatchObject(refusal);
  expect((await approveIn(await sessionOf(tokens.derived!))).body).toMatchObject(refusal);
  const get = async (path: string) => (await send(address, `GET /v1${path}`, { token: tokens.derived })).body;
  expect((await get(`/plans/${plan.plan}/actions`)).approve).toMatchObject({ allowed: false, code: refusal.code });
  expect(await get("/inbox")).not.toContainEqual(expect.objectContaining({ plan: plan.plan }));

  expect((await approveIn(await sessionOf(tokens.other1!))).body).toMatchObject({ state: "held" });
  await as("san1", "plan", "reject", plan.plan, "--comment", "not now");
  const source = (kind: string, ...issuers: string[]) => ({
    credential: { kind, id: expect.stringMatching(/^t-/u), issuers },
    address: "127.0.0.1",
  });
  expect(await as("san1", "audit", "--plan", plan.plan)).toMatchObject([
    { action: "plan.waiting" },
    { result: "ok", change: plan.plan },
    { result: "refused", ...source("token", "admin1", "(local)") },
    { result: "refused", ...source("session", "other1", "admin1", "(local)") },
    { action: "plan.approve", result: "ok", ...source("session", "(local)") },
    { action: "plan.rejected", actor: "san1", ...source("token", "(local)") },
  ]);
  const shown = await text("san1", "plan", "show", plan.plan);
  expect(shown).toMatch(
    /Approved by other1, .*, with console session t-\w+ issued by the local token, from 127\.0\.0\.1/u,
  );
  expect(shown).toMatch(/Rejected by san1, .*, with token t-\w+ issued by the local token, from 127\.0\.0\.1/u);
  expect(await text("san1", "audit", "--plan", plan.plan)).toContain("issued by admin1 via the local token");
});
