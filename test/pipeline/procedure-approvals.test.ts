/** Who approves a procedure, on a server with users. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { mtuService, startSite } from "../support/pipeline-site.ts";
import { CONFIRM, UNDRAIN, drain, historyOf, mtu, portOf, procedureLab } from "../support/procedure-lab.ts";
import { runInProcess } from "../support/run-cli.ts";

const POLICY = `kind: approval-policy
name: teams
author: may-not-approve
groups: {storage: [san1, san2]}
rules:
  - owners: 1
  - {devices: [core], approvals: 2}
`;
const USERS = { admin1: "admin", author1: "", other1: "", san1: "", scoped1: "" };

let site, lab, folder, address, devices;
const tokens = {};
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "tenure-procedures-"));
  writeFileSync(join(folder, "approvals.yaml"), POLICY);
  site = await startSite({ config: { approval: { policy: join(folder, "approvals.yaml") } } });
  lab = procedureLab(site);
  devices = await site.imported(["edge", "core", "leaf"]);
  address = (await readApiAccess(site.folder)).address;
  for (const [name, role] of Object.entries(USERS)) {
    const scopedRoles = ["operator", "approver"].map((each) => ({ role: each, selector: "edge" }));
    const roles =
      name === "scoped1" ? { roles: ["viewer"], scopedRoles } : { roles: role ? [role] : ["operator", "approver"] };
    await site.api.post("/users", { name, ...roles });
    tokens[name] = (await site.api.post("/tokens", { user: name })).token;
  }
});
afterAll(async () => {
  await site.stop();
  rmSync(folder, { recursive: true, force: true });
});

async function as(user, line) {
  const env = { TENURE_URL: address, TENURE_TOKEN: tokens[user], TENURE_HOME: join(folder, "absent") };
  const { out, err } = await runInProcess([...line.split(" "), "--json"], env);
  return JSON.parse(out || err);
}
const create = (user, steps, files) => as(user, `plan create --procedure ${lab.write({ steps }, files)}`);
const approve = (user, { plan, digest }) => as(user, `plan approve ${plan} --digest ${digest} --no-wait`);

test("it needs all that any step needs, also a step that is reverted", async () => {
  const owned = `${mtuService({ name: "san", definition: "mtu", mtu: 1300, targets: ["leaf"] })}team: storage\n`;
  const steps = [drain("core"), { name: "san", put: "san.yaml" }, mtu("edge"), { revert: "san" }, UNDRAIN];
  const plan = await create("author1", steps, { "san.yaml": owned });
  expect(plan.waitsFor).toBe("2 approvals: 1 of team storage");
  expect(JSON.stringify(await approve("author1", plan))).toContain("another person must approve");
  expect(JSON.stringify(await approve("scoped1", plan))).toContain("out of scope");
  expect((await approve("other1", plan)).state).toBe("waiting");
  await approve("san1", plan);
  expect([(await site.waitForPlan(plan.plan)).state, devices.map(portOf)]).toEqual([
    "applied",
    ["- 9000", "- -", "- -"],
  ]);
});

test("a role by selector covers every step and witness", async () => {
  expect(JSON.stringify(await create("scoped1", [drain("edge"), mtu("leaf")]))).toContain("out of scope");
  const watched = [drain("edge"), { check: "state", witnesses: ["leaf"] }];
  expect(JSON.stringify(await create("scoped1", watched))).toContain("a witness is out of scope");
});

test("no further change is sent for an approver who was removed, but the way back is", async () => {
  const plan = await create("author1", [drain("leaf"), CONFIRM, mtu("leaf", 1400), UNDRAIN]);
  await approve("other1", plan);
  await lab.paused(plan);
  await as("admin1", "user remove other1");
  await as("author1", `plan continue ${plan.plan} --no-wait`);
  const step = await site.planWhen(plan.plan, ({ procedure }) => procedure.steps[2].state === "waiting");
  await site.planWhen(step.procedure.steps[2].plan, ({ remarks }) => remarks.join().includes("no user other1"));
  await as("author1", `plan cancel ${plan.plan}`);
  await site.waitForPlan(plan.plan);
  await as("author1", `plan continue ${plan.plan} --back`);
  expect(portOf(devices[2])).toBe("- -");
});

test("an approver who has left the group starts no procedure, but a running one still undrains", async () => {
  const usePolicy = async (members, rules = "") => {
    const policy = `kind: approval-policy\nname: ops\ngroups: {netops: [${members}]}\nrules: [${rules}]\n`;
    writeFileSync(join(folder, "approvals.yaml"), policy);
    await site.worker().shutDown();
    await site.restart();
    address = (await readApiAccess(site.folder)).address;
  };
  await usePolicy("san1, san2", "{groups: {netops: 1}}");
  const running = await create("author1", [drain("leaf"), CONFIRM, UNDRAIN]);
  await approve("san1", running);
  await lab.paused(running);
  const held = await create("author1", [drain("edge"), mtu("edge", 1400), UNDRAIN]);
  await as("san1", `plan approve ${held.plan} --digest ${held.digest} --hold`);
  const before = historyOf(devices[0]);

  // The undrain now has another requirement than its review showed.
  await usePolicy("san2", "{devices: [edge], groups: {netops: 1}}");
  await as("author1", `plan apply ${held.plan} --no-wait`);
  expect(await site.waitForPlan(held.plan)).toMatchObject({ state: "stale", reasons: [{ code: "approvals-changed" }] });
  expect(historyOf(devices[0])).toEqual(before);
  const message = expect.stringContaining("the procedure needs a new approval: san1 is no longer in group netops");
  expect((await as("author1", "status")).spoiled).toContainEqual({ plan: held.plan, message });
  await as("author1", `plan continue ${running.plan} --no-wait`);
  expect([(await site.waitForPlan(running.plan)).state, portOf(devices[2])]).toEqual(["applied", "- -"]);
});
