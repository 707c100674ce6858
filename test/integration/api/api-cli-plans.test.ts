import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { ApproveArgs } from "../../../contract/messages.ts";
import { type PlanState, PlanState as States } from "../../../contract/plan-state.ts";
import { BEFORE, importDevice, putPlan, sha256 } from "../../support/api-lab.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import type { CliOutcome } from "../../support/run-cli.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const R1 = { id: "d-aaaaaaaa", name: "r1" };
const PLAN = "p-bbbbbbbb";
const json = (outcome: CliOutcome) => JSON.parse(outcome.out) as unknown;
const error = (outcome: CliOutcome) => JSON.parse(outcome.err) as unknown;

async function waitingPlan(api: TestApi): Promise<string> {
  const moduleSet = await importDevice(api.store, R1);
  return putPlan(api.store, { id: PLAN, device: R1, moduleSet, state: States.waiting });
}

describe("plans", () => {
  test("show proves the documents against the digest and prints operations and digest", async () => {
    const api = await openTestApi();
    const digest = await waitingPlan(api);
    const { code, out } = await api.cli("plan", "show", PLAN);
    expect(code).toBe(0);
    expect(out).toContain(`digest ${digest}`);
    expect(out).toContain("port a/1\n  ~     mtu 1500 -> 9000");
    expect(out).toContain("-   port b");
    expect(json(await api.cli("plan", "show", PLAN, "--json"))).toMatchObject({
      plan: PLAN,
      digest,
      state: "waiting",
      header: { format: "tenure-plan/1" },
      sectionDocuments: [{ device: R1.id }],
    });
    const netconf = await api.cli("plan", "show", PLAN, "--as", "netconf");
    expect(netconf.out).toMatch(/^<!-- r1 -->\n<config /);
    expect(netconf.err).toContain("as NETCONF requests, for reading only");
    const patch = await api.cli("plan", "show", PLAN, "--as", "restconf");
    expect(JSON.parse(patch.out)).toMatchObject({ "ietf-yang-patch:yang-patch": { "patch-id": `${PLAN}/r1` } });
    expect(json(await api.cli("plan", "show", PLAN, "--as", "gnmi", "--json"))).toMatchObject([{ name: "r1" }]);
    expect((await api.cli("plan", "show", PLAN, "--observation", "r1")).out).toContain('"hostname": "r1"');
    expect((await api.cli("plan", "list")).out).toContain(PLAN);
  });

  test("a saved plan is read without a server, and refused when one character differs", async () => {
    const api = await openTestApi();
    const digest = await waitingPlan(api);
    const file = join(testFolder(), "r1.plan");
    expect((await api.cli("plan", "show", PLAN, "--out", file)).code).toBe(0);
    expect((await api.cli("plan", "show", PLAN, "--out", file)).err).toContain("cannot be written");
    await api.close();
    const shown = await api.cli("plan", "show", file);
    expect(shown.out).toContain(`digest ${digest}`);
    expect(shown.out).toContain("port a/1\n  ~     mtu 1500 -> 9000");
    expect(error(await api.cli("plan", "show", file, "--as", "gnmi", "--json"))).toMatchObject({
      code: "needs-owner",
      remedy: `tenure plan show ${PLAN} --as gnmi`,
    });
    writeFileSync(file, readFileSync(file, "utf8").replace("9000", "9001"));
    expect(await api.cli("plan", "show", file, "--json")).toMatchObject({ code: 1, out: "" });
    expect(error(await api.cli("plan", "show", file, "--json"))).toMatchObject({ code: "document-digest" });
  });

  test.each([
    [States.applied, 0],
    [States.partial, 1],
    [States.aborted, 1],
    [States.failed, 1],
    [States.stale, 4],
  ] as const)("approve waits for the outcome: %s", async (state, code) => {
    const api = await openTestApi();
    const digest = await waitingPlan(api);
    const move = (to: PlanState) =>
      api.store.recordPlanState({
        plan: PLAN,
        state: to,
        actor: undefined,
        comment: undefined,
        reason: "so it went",
        revision: undefined,
      });
    api.temporal.answer = async () => {
      await move(States.applying);
      return { kind: "answered", answer: { kind: "accepted", state: States.applying } };
    };
    api.temporal.queries.set(`apply/${PLAN}/${R1.id}`, { devices: [{ device: R1.id, phase: "preparing" }] });
    const approved = api.cli("plan", "approve", PLAN, "--digest", digest);
    await expect.poll(() => api.store.plan(PLAN).then((plan) => plan?.state)).toBe("applying");
    const kind = state === States.applied ? "applied" : "rolled-back";
    await api.store.recordOutcome({
      plan: PLAN,
      transaction: undefined,
      device: R1.id,
      outcome: { kind, message: undefined, observation: undefined, differences: [] },
      key: "o",
    });
    await move(state);
    const ended = await approved;
    expect(ended.code).toBe(code);
    expect(ended.out).toContain(
      `Change ${PLAN} ${state === States.applied ? "is applied" : `needs attention: its plan is ${state}`}`,
    );
    expect(ended.out).toContain(`device r1: ${kind}`);
    expect(ended.err).toContain("author-may-approve");
  });

  test("approve --hold and --no-wait return at once; a refused digest is exit code 1 with the way to the right one", async () => {
    const api = await openTestApi();
    const digest = await waitingPlan(api);
    api.temporal.answer = ({ args }) => ({
      kind: "answered",
      answer: { kind: "accepted", state: "hold" in args && args.hold === "hold" ? States.held : States.applying },
    });
    expect(await api.cli("plan", "approve", PLAN, "--digest", digest, "--hold", "--json")).toMatchObject({
      code: 0,
      err: "",
    });
    expect(await api.cli("plan", "approve", PLAN, "--digest", digest, "--no-wait")).toMatchObject({ code: 0 });
    api.temporal.answer = () => ({ kind: "rejected", code: "wrong-digest", message: "another digest" });
    const refused = await api.cli("plan", "approve", PLAN, "--digest", sha256("x"));
    expect(refused).toMatchObject({ code: 1, out: "" });
    expect(refused.err).toBe(`error: another digest\ntry: review the plan and its digest: tenure plan show ${PLAN}\n`);
  });

  test("a plan that needs several people says who has approved and who is still needed, wherever it is shown", async () => {
    const api = await openTestApi();
    const moduleSet = await importDevice(api.store, R1);
    const approval = { policy: "site", approvals: 2, author: "may-not-approve", groups: { core: 1 } } as const;
    const plan = { id: PLAN, device: R1, moduleSet, state: States.waiting, author: "requester", approval };
    const digest = await putPlan(api.store, plan);
    const shown = async (): Promise<readonly string[]> => {
      const texts = await Promise.all(
        [["status"], ["plan", "list"], ["plan", "show", PLAN]].map((each) => api.cli(...each)),
      );
      return texts.map(({ out }) => /\d (of \d )?approvals[^,.\n]*/.exec(out)?.[0].trim() ?? out);
    };
    const needs = "2 approvals: 1 of group core";
    expect(await shown()).toEqual([needs, needs, needs]);
    expect((await api.cli("plan", "show", PLAN)).out).toContain(`It needs ${needs}.`);
    expect((await api.cli("plan", "show", PLAN, "--full")).out).toContain(
      `Needs ${needs}, not from its author (policy site)`,
    );

    api.temporal.answer = async ({ args }) => {
      const { approver } = args as ApproveArgs;
      const given = { plan: PLAN, digest, approver, comment: undefined, expires: undefined, hold: "start" } as const;
      await api.store.recordApproval({ ...given, key: approver });
      return { kind: "answered", answer: { kind: "accepted", state: States.waiting } };
    };
    const progress = "1 of 2 approvals (tester); still needed: 1 of group core";
    expect(await api.cli("plan", "approve", PLAN, "--digest", digest)).toMatchObject({
      code: 0,
      out: expect.stringContaining(`Change ${PLAN} needs approval: ${progress}.\n`),
    });
    expect(await shown()).toEqual([progress, progress, progress]);
    expect((await api.cli("plan", "show", PLAN)).out).toMatch(/^Approved by tester, /m);
  });

  test("apply of a stale plan is exit code 4", async () => {
    const api = await openTestApi();
    const digest = await waitingPlan(api);
    await api.store.recordPlanState({
      plan: PLAN,
      state: States.stale,
      actor: undefined,
      comment: undefined,
      reason: undefined,
      revision: undefined,
    });
    expect((await api.cli("plan", "approve", PLAN, "--digest", digest, "--json")).code).toBe(4);
    expect((await api.cli("plan", "apply", PLAN)).code).toBe(4);
    expect((await api.cli("plan", "watch", PLAN)).code).toBe(4);
  });

  test("who watches a plan is told what fails again and again, once for each reason", async () => {
    const api = await openTestApi();
    await waitingPlan(api);
    const moveTo = (state: PlanState) =>
      api.store.recordPlanState({
        ...{ plan: PLAN, state, actor: undefined, comment: undefined, reason: undefined, revision: undefined },
      });
    await moveTo(States.applying);
    let looks = 0;
    api.temporal.retrying = async () => {
      looks += 1;
      if (looks === 3) await moveTo(States.failed);
      return [{ step: "commitRevision", message: `only ${String(looks)} bytes are free` }];
    };
    const watched = await api.cli("plan", "watch", PLAN);
    expect(looks).toBe(3);
    expect(watched.err.match(/commitRevision failed, retrying: only 1 bytes are free\n/gu)).toHaveLength(1);
  });

  test("create makes a drift plan and can save it", async () => {
    const api = await openTestApi();
    const moduleSet = await importDevice(api.store, R1);
    const file = join(testFolder(), "r1.plan");
    const created = api.cli(
      "plan",
      "create",
      "--device",
      "r1",
      "--direction",
      "enforce",
      "--path",
      "/lab:ports",
      "--path",
      "/lab:dns",
      "--out",
      file,
    );
    await expect.poll(() => api.temporal.started.length).toBe(1);
    const [started] = api.temporal.started;
    if (started?.workflow !== "planAndApply") throw new Error("a plan is started");
    expect(started.input.source).toMatchObject({
      direction: "enforce",
      devices: [R1.id],
      paths: ["/lab:dns", "/lab:ports"],
    });
    const digest = await putPlan(api.store, { id: started.input.plan, device: R1, moduleSet, state: States.waiting });
    expect((await created).out).toContain(`tenure approve ${started.input.plan} --digest ${digest}`);
    expect(existsSync(file)).toBe(true);
  });
});

test("cases 242 and 251: plan show orders entries by the schema, and --max-length limits its Markdown", async () => {
  const api = await openTestApi();
  const moduleSet = await importDevice(api.store, R1);
  const added = Array.from({ length: 200 }, (_, index) => ({ name: `e${index + 1}`, mtu: 1500 }));
  const after = { ...BEFORE, "lab:ports": { port: [...BEFORE["lab:ports"].port, ...added] }, "lab:dns": ["z", "y"] };
  const digest = await putPlan(api.store, { id: PLAN, device: R1, moduleSet, state: States.waiting, after });
  expect((await api.get(`/v1/plans/${PLAN}/list-orders`)).body).toEqual({
    [moduleSet]: {
      "/lab:ports/port": { orderedBy: "system", keys: ["name"] },
      "/lab:dns": { orderedBy: "user", keys: [] },
    },
  });
  const show = (...flags: string[]) => api.cli("plan", "show", PLAN, ...flags);
  expect((await show()).out.match(/(?<=port )e\d+/gu)).toEqual(added.map(({ name }) => name));

  const { out } = await show("--as", "markdown", "--max-length", "2000");
  expect(out.length).toBeLessThanOrEqual(2000);
  for (const part of ["port e1 mtu 1500\n", "**Shortened.**", "204 changes", digest]) expect(out).toContain(part);
  expect(await show("--max-length", "2000")).toMatchObject({ code: 2, out: "" });
  for (const limit of ["1999", "2e3", ""])
    expect(await show("--as", "markdown", "--max-length", limit)).toMatchObject({ code: 2, out: "" });
});
