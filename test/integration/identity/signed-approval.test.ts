/** A real server with users, used through the remote CLI and through Temporal clients with and without the payload key. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Client, Connection } from "@temporalio/client";
import { defaultPayloadConverter } from "@temporalio/common";
import { afterAll, beforeAll, expect, test } from "vitest";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { decryptedHistory } from "../../support/decrypted-history.ts";
import { codecOf, keyedClient } from "../../support/keyed-client.ts";
import { eventually } from "../../support/eventually.ts";
import { type Receiver, startReceiver } from "../../support/identity/webhook-receiver.ts";
import { type Site, interfaceXml, mtuOn, mtuService, startSite, writesTo } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";

let site: Site;
let temporal: Client;
let plain: Client;
let receiver: Receiver;
let r1: Simulator;
let r2: Simulator;
let ams1: Simulator;
let fra1: Simulator;
let planFromBeforeUsers: { plan: string; digest: string };
const tokens: Record<string, string> = {};

const service = (device: string, mtu: number) =>
  mtuService({ name: device, definition: `mtu-${device}`, mtu, targets: [device] });

beforeAll(async () => {
  receiver = await startReceiver();
  const events = receiver.settings.events.filter((event) => event !== "device.changed");
  site = await startSite({ engine: "temporal", config: { webhooks: [{ ...receiver.settings, events }] } });
  const connection = await Connection.connect({ address: site.temporal.address });
  site.atEnd(() => connection.close());
  plain = new Client({ connection });
  temporal = keyedClient(site);
  [r1, r2, ams1, fra1] = await site.imported(["r1", "r2", "ams1", "fra1"]);
  planFromBeforeUsers = await site.put(service("r2", 2000));
  for (const [name, roles] of Object.entries({ engineer1: ["operator", "approver"], approver1: ["approver"] })) {
    await site.api.post("/users", { name, roles });
    tokens[name] = (await site.api.post<{ token: string }>("/tokens", { user: name })).token;
  }
});
afterAll(async () => {
  await site.stop();
  await receiver.stop();
});

async function as(user: string, ...argv: string[]) {
  const { out, err } = await runInProcess([...argv, "--json"], {
    TENURE_URL: (await readApiAccess(site.folder))!.address,
    TENURE_TOKEN: tokens[user]!,
    TENURE_HOME: join(site.folder, "absent"),
    TENURE_ACTOR: "someone-else",
  });
  return JSON.parse(out || err);
}

async function submit(yaml: string) {
  const file = join(site.folder, "service.yaml");
  await writeFile(file, yaml);
  return as("engineer1", "service", "put", file);
}

async function newPlan(yaml: string) {
  const answer = await submit(yaml);
  return site.plan(answer.plan.plan ?? answer.plan);
}

test("a plan is authored and approved under authenticated names, by two people; webhooks report it", async () => {
  const { plan, digest, author } = await newPlan(service("r1", 9000));
  expect(author).toBe("engineer1");
  expect(await as("engineer1", "plan", "approve", plan, "--digest", digest)).toMatchObject({ code: "author" });
  expect(await site.refusal(site.approve({ plan, digest }))).toMatchObject({ code: "forbidden" });
  await as("approver1", "plan", "approve", plan, "--digest", digest);
  expect(mtuOn(r1)).toBe("9000");
  expect(await as("approver1", "audit", "--plan", plan, "--action", "plan")).toMatchObject([
    { action: "plan.waiting", actor: "engineer1", digest },
    { action: "plan.approve", actor: "engineer1", result: "refused", code: "author" },
    { action: "plan.approve", actor: "(local)", result: "refused", code: "forbidden" },
    { action: "plan.approve", actor: "approver1", result: "ok", digest },
    { action: "plan.applied" },
  ]);

  r1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await as("engineer1", "drift", "r1");
  expect((await receiver.accepted(4)).slice(1)).toMatchObject([
    { type: "plan.waiting", data: { plan, digest, author } },
    { type: "plan.applied", data: { plan } },
    { type: "device.drift", data: { device: "r1" } },
  ]);
});

test("an unsigned signal or update does not approve, even a plan from before the first user", async () => {
  const { plan, digest } = planFromBeforeUsers;
  const handle = temporal.workflow.getHandle(`plan/${plan}`);
  const approval = { digest, approver: "approver1", hold: "start" };
  await handle.signal("approve", approval);
  await site.planWhen(plan, ({ approvals }) => approvals.length === 1);
  for (const args of [approval, { ...approval, signature: "wrong.0" }])
    expect(await handle.executeUpdate("approve", { args: [args] })).toMatchObject({ code: "unsigned" });
  expect(await site.plan(plan)).toMatchObject({
    state: "waiting",
    approvals: Array(3).fill({ kind: "refusal", actor: "(unverified)" }),
  });
  expect(writesTo(r2)).toEqual([]);
});

test("a user approves with a signal, whose proof is for that person and digest", async () => {
  const { plan, digest } = await newPlan(service("r1", 5000));
  const { address } = (await readApiAccess(site.folder))!;
  const signalOf = async (user: string) => {
    const headers = { authorization: `Bearer ${tokens[user]}`, "content-type": "application/json" };
    const request = { method: "POST", headers, body: JSON.stringify({ digest }) };
    return (await fetch(`${address}/v1/plans/${plan}/approval-signal`, request)).json();
  };
  const [own, { workflowId: id, input }] = [await signalOf("engineer1"), await signalOf("approver1")];
  const refusals = [own.input, { ...own.input, approver: "approver1" }];
  for (const [index, signal] of refusals.entries()) {
    await plain.workflow.getHandle(id).signal("approve", signal);
    await site.planWhen(plan, ({ approvals }) => approvals.length > index);
  }
  await plain.workflow.getHandle(id).signal("approve", input);
  expect(await site.waitForPlan(plan)).toMatchObject({
    state: "applied",
    approvals: [
      { kind: "refusal", actor: "engineer1" },
      { kind: "refusal", actor: "(unverified)" },
      { kind: "approval", actor: "approver1", credential: { kind: "token" } },
    ],
  });
});

test("other decisions need a signature too, and a refresh still withdraws the plan that it replaces", async () => {
  const { plan, digest } = await newPlan(service("r2", 3000));
  await as("approver1", "plan", "approve", plan, "--digest", digest, "--hold");
  const handle = temporal.workflow.getHandle(`plan/${plan}`);
  await handle.signal("withdraw", { actor: "engineer1" });
  for (const name of ["apply", "reject", "withdraw", "cancel"])
    expect(await handle.executeUpdate(name, { args: [{ actor: "approver1" }] })).toMatchObject({ code: "unsigned" });
  await eventually(
    "five refusals",
    async () => (await as("approver1", "audit", "--plan", plan, "--result", "refused"))[4],
  );
  expect((await site.plan(plan)).state).toBe("held");

  const refreshed = await as("engineer1", "plan", "refresh", plan);
  expect((await site.waitForPlan(plan)).state).toBe("withdrawn");
  expect(
    await as("approver1", "plan", "reject", refreshed.plan.plan ?? refreshed.plan, "--comment", "no"),
  ).toMatchObject({ state: "rejected" });
});

test("a workflow started directly runs nothing, even with the signature of another request", async () => {
  const { plan } = await newPlan(service("r2", 4000));
  const inputOf = async (id: string) => {
    const { events } = decryptedHistory(codecOf(site.folder), id, await plain.workflow.getHandle(id).fetchHistory());
    return defaultPayloadConverter.fromPayload<object>(
      events![0]!.workflowExecutionStartedEventAttributes!.input!.payloads![0]!,
    );
  };
  const change = await inputOf(workflowId.changeService(plan.replace("p-", "s-")));
  expect(change).toHaveProperty("signature");
  const falseAuthor = { plan: "p-direct", actor: "someone-else" };
  const starts = [
    ["changeService", { ...change, ...falseAuthor }],
    ["changeService", { ...change, mode: "record" }],
    ["planAndApply", { ...(await inputOf(`plan/${plan}`)), ...falseAuthor }],
    ["addDevice", await inputOf(workflowId.addDevice((await site.show("r2")).id))],
  ] as const;
  for (const [index, [type, input]] of starts.entries()) {
    const handle = await temporal.workflow.start(type, {
      workflowId: `direct-${index}`,
      taskQueue: TaskQueue.workflows,
      args: [input],
    });
    await expect(handle.result()).rejects.toMatchObject({ cause: { message: expect.stringContaining("signature") } });
    const { events } = await handle.fetchHistory();
    expect(events!.flatMap((event) => event.activityTaskScheduledEventAttributes?.activityType?.name ?? [])).toEqual([
      "admitStart",
    ]);
  }
  expect(await as("approver1", "audit", "--action", "workflow.start")).toHaveLength(starts.length);
});

test("a refresh by somebody else does not let the original author approve", async () => {
  await site.api.post("/users", { name: "operator2", roles: ["operator"] });
  tokens["operator2"] = (await site.api.post("/tokens", { user: "operator2" })).token;
  const first = await newPlan(service("r1", 4000));
  const { plan, digest, cautions } = await as("operator2", "plan", "refresh", first.plan, "--skip-service-checks");
  expect(cautions).toEqual(["the health checks of services are skipped"]);
  expect(await as("engineer1", "plan", "approve", plan, "--digest", digest)).toMatchObject({ code: "author" });
});

test("scoped roles plan and approve a change on their device, and no other device is contacted", async () => {
  for (const role of ["operator", "approver"]) {
    const name = `ams-${role}`;
    await site.api.post("/users", { name, roles: ["viewer"], scopedRoles: [{ role, selector: "ams*" }] });
    tokens[name] = (await site.api.post<{ token: string }>("/tokens", { user: name })).token;
  }
  const { plan, digest } = await newPlan(`${service("ams1", 2000)}---\n${service("fra1", 2000)}`);
  expect(await as("ams-approver", "plan", "approve", plan, "--digest", digest)).toMatchObject({ code: "forbidden" });
  await as("approver1", "plan", "approve", plan, "--digest", digest);

  const file = join(site.folder, "scoped.yaml");
  const requests = fra1.rpcs().length;
  await writeFile(
    file,
    mtuService({ name: "ams1", definition: "mtu-ams1", mtu: 3000, port: "eth1", targets: ["ams1", "fra1"] }),
  );
  expect(await as("ams-operator", "service", "put", file)).toMatchObject({ diagnostics: [{ code: "out-of-scope" }] });

  // The other site's service is in the file, unchanged.
  await writeFile(file, `${service("ams1", 3000)}---\n${service("fra1", 2000)}`);
  const answer = await as("ams-operator", "service", "put", file);
  const own = await site.plan(answer.plan.plan ?? answer.plan);
  await as("ams-approver", "plan", "approve", own.plan, "--digest", own.digest);
  expect(mtuOn(ams1)).toBe("3000");
  expect(fra1.rpcs().length).toBe(requests);
});
