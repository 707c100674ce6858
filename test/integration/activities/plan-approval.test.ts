/** What a plan asks for, and the record of its approvals, with the real store: who may say yes to what. */
import { MockActivityEnvironment } from "@temporalio/testing";
import { describe, expect, it, onTestFinished } from "vitest";
import { createGraphActivities } from "../../../activities/control/graph-activities.ts";
import type { ApprovalVerdict, StoredPlan } from "../../../contract/activities/plan.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { openStore } from "../../../graph/store.ts";
import { readApprovalPolicy } from "../../../plan/approval/approval-policy-document.ts";
import { type ApprovalPolicy, onePersonPolicy } from "../../../plan/approval/approval-policy.ts";
import type { ImpactClass } from "../../../plan/operation.ts";
import { planSection, sectionDocument } from "../../../plan/documents/plan-document.ts";
import { parseHeaderDocument } from "../../../plan/documents/read-document.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { deviceRecord, testFolder } from "../../support/graph-bodies.ts";
import { valueOf } from "../../support/results.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";

const policy = valueOf(
  readApprovalPolicy(
    "policy.yaml",
    `kind: approval-policy
name: site
groups: { core: [anna, ben], security: [anna, dora] }
rules:
  - { impact: [management-path], groups: { core: 1, security: 1 } }
  - { direction: [accept], approvals: 2 }
`,
  ),
);

class Owner {
  readonly store: GraphStore;
  constructor(store: GraphStore) {
    this.store = store;
  }

  static async open(): Promise<Owner> {
    const store = await openStore({ dataFolder: testFolder() });
    onTestFinished(() => store.close());
    await store.putDevice({ device: deviceRecord("d1", { name: "r1", save: false }), actor: "tester", key: "add" });
    return new Owner(store);
  }

  #run<T>(
    approval: Parameters<typeof serverContext>[0]["approval"],
    work: (activities: ReturnType<typeof createGraphActivities>) => Promise<T>,
  ): Promise<T> {
    const activities = createGraphActivities(
      serverContext({ store: this.store, registry: createRegistry(), approval }),
    );
    return new MockActivityEnvironment().run(() => work(activities));
  }

  /** A plan of ada's with one operation of this class. */
  async plan(
    by: ApprovalPolicy,
    { impact = "ordinary", direction = "enforce" }: { impact?: ImpactClass; direction?: "enforce" | "accept" } = {},
  ): Promise<StoredPlan> {
    const section = await this.store.documents.put(sectionDocument({ ...EMPTY_SECTION, impact: { [impact]: 1 } }));
    const body = direction === "accept" ? { body: await this.store.documents.put(EMPTY_BODY) } : { body: undefined };
    return this.#run(by, (activities) =>
      activities.storePlan({
        ...{ plan: "p-1", actor: "ada", direction, proposal: undefined, paths: [], unreachable: [], ...body },
        options: { policy: "per-device", includeDrift: "leave", unrelated: "refuse" },
        sections: [{ device: "d1", section, operations: 1 }],
      }),
    );
  }

  async approve(
    by: Parameters<typeof serverContext>[0]["approval"],
    approver: string,
    { digest, hold = "start" }: { digest?: string; hold?: "hold" | "start" } = {},
  ): Promise<ApprovalVerdict> {
    const stands = (await this.store.plan("p-1"))?.plan.digest ?? "";
    const approve = { digest: digest ?? stands, approver, comment: undefined, hold };
    return this.#run(by, (activities) => activities.journalApproval({ plan: "p-1", approve }));
  }

  /** As the plan's workflow does after an unexpected error. */
  fail(kind: string): Promise<void> {
    const outcomes = [{ device: "d1", kind, differences: [] }];
    return this.#run({ author: "may-approve" }, (activities) =>
      activities.recordPlanState({ plan: "p-1", state: "failed", outcomes, reason: "unexpected" }),
    );
  }

  async state(): Promise<string | undefined> {
    return (await this.store.plan("p-1"))?.state;
  }
}

const DIGEST = "0".repeat(64);
const EMPTY_SECTION = planSection({
  ...{ device: "d1", name: "r1", datastore: "running", defaultsMode: "explicit", completeness: "complete" },
  ...{ goalBefore: DIGEST, goalAfter: DIGEST, observation: DIGEST, expectedState: DIGEST },
  ...{ moduleSet: DIGEST, profile: DIGEST, operations: [], services: [], findings: [] },
});

const EMPTY_BODY = JSON.stringify({
  ...{ basis: { devices: [], services: [], definitions: [] }, devices: [], services: [], definitions: [] },
  ...{ statuses: [], evidence: [] },
});

it.each([
  ["not-applied", "failed"],
  ["unknown", "partial"],
  ["applied", "applied"],
])("a plan whose workflow fails after the outcome %s ends %s, also if that is delivered twice", async (kind, state) => {
  const owner = await Owner.open();
  await owner.plan(onePersonPolicy("may-approve"));
  await owner.approve({ author: "may-approve" }, "ada");
  await owner.fail(kind);
  await owner.fail(kind);
  expect(await owner.state()).toBe(state);
});

describe("without a policy file", () => {
  it("one person approves, the author too where the setting lets it", async () => {
    const owner = await Owner.open();
    expect(await owner.plan(onePersonPolicy("may-approve"))).not.toHaveProperty("approvals");
    expect(await owner.approve({ author: "may-approve" }, "ada")).toEqual({
      kind: "approved",
      window: expect.anything(),
      state: "applying",
    });
    expect(await owner.state()).toBe("applying");
  });

  it("the author is refused where another person has to approve, on the record, and the plan waits on for one", async () => {
    const owner = await Owner.open();
    await owner.plan(onePersonPolicy("may-not-approve"));
    // What the plan was made under counts, whatever the setting is by now.
    expect(await owner.approve({ author: "may-approve" }, "ada")).toMatchObject({ kind: "refused", code: "author" });
    expect(await owner.state()).toBe("waiting");
    expect(await owner.store.approvals("p-1")).toMatchObject([{ kind: "refusal", actor: "ada", code: "author" }]);
    expect(await owner.approve({ author: "may-approve" }, "grace")).toMatchObject({ kind: "approved" });
  });

  it.each(["may-approve", "may-not-approve"] as const)("the digest binds under %s", async (author) => {
    const owner = await Owner.open();
    await owner.plan(onePersonPolicy(author));
    const other = { digest: "c".repeat(64) };
    expect(await owner.approve({ author }, "grace", other)).toMatchObject({ kind: "refused", code: "wrong-digest" });
    expect(await owner.state()).toBe("waiting");
  });
});

describe("with an approval policy", () => {
  it("what a plan needs follows its operations and stands in its header", async () => {
    for (const [more, asked] of [
      [{}, { approvals: 1 }],
      [{ impact: "management-path" }, { approvals: 2, groups: { core: 1, security: 1 } }],
      [{ direction: "accept" }, { approvals: 2 }],
    ] as const) {
      const owner = await Owner.open();
      const { digest, approvals } = await owner.plan(policy, more);
      const header = await owner.store.documents.getText(digest);
      const { approval } = valueOf(parseHeaderDocument(header, { expected: digest, actual: digest }));
      expect(approval).toEqual({ policy: "site", author: "may-not-approve", ...asked });
      expect((await owner.store.plan("p-1"))?.plan.approval).toEqual(approval);
      expect(approvals === undefined).toBe(asked.approvals === 1);
    }
  });

  it("a plan that is stored again is told what stands, though the policy is another one by now", async () => {
    const owner = await Owner.open();
    const stored = await owner.plan(policy, { impact: "management-path" });
    expect(await owner.plan(onePersonPolicy("may-approve"), { impact: "management-path" })).toEqual(stored);
  });

  it("the plan waits until each group has approved; who is in neither is refused, on the record", async () => {
    const owner = await Owner.open();
    await owner.plan(policy, { impact: "management-path" });
    expect(await owner.approve(policy, "mallory")).toMatchObject({
      kind: "refused",
      code: "wrong-approver",
      message: "plan p-1 does not need approval from mallory: 2 approvals: 1 of group core, 1 of group security",
    });
    const counted = {
      kind: "counted",
      window: expect.anything(),
      progress: "1 of 2 approvals (anna); still needed: 1 of group security",
    };
    expect(await owner.approve(policy, "anna")).toEqual(counted);
    // A repeat, after a lost answer or out of impatience, counts once.
    expect(await owner.approve(policy, "anna")).toEqual(counted);
    expect(await owner.state()).toBe("waiting");
    // Anna makes room: she stands for security then.
    expect(await owner.approve(policy, "ben")).toEqual({
      kind: "approved",
      window: expect.anything(),
      state: "applying",
    });
    expect(await owner.store.approvals("p-1")).toMatchObject([
      { kind: "refusal", actor: "mallory", code: "wrong-approver" },
      { kind: "approval", approver: "anna", groups: ["core", "security"] },
      { kind: "approval", approver: "ben", groups: ["core"] },
    ]);
    expect(await owner.store.check()).toEqual([]);
  });

  it("one who wants it held is heard, though the last one does not", async () => {
    const owner = await Owner.open();
    await owner.plan(policy, { impact: "management-path" });
    await owner.approve(policy, "dora", { hold: "hold" });
    expect(await owner.approve(policy, "ben")).toEqual({ kind: "approved", window: expect.anything(), state: "held" });
  });

  it("who has left a group does not count any more, who approved before does", async () => {
    const owner = await Owner.open();
    await owner.plan(policy, { impact: "management-path" });
    await owner.approve(policy, "dora");
    const later = { ...policy, groups: { core: ["carla"], security: [] } };
    expect(await owner.approve(later, "ben")).toMatchObject({ kind: "refused", code: "wrong-approver" });
    expect(await owner.approve(later, "carla")).toMatchObject({ kind: "approved" });
  });

  it("a plan that somebody rejected between two approvals takes no further one", async () => {
    const owner = await Owner.open();
    await owner.plan(policy, { impact: "management-path" });
    await owner.approve(policy, "dora");
    const no = { actor: "ben", comment: "no", reason: "no", revision: undefined };
    await owner.store.recordPlanState({ plan: "p-1", state: "rejected", ...no });
    for (const person of ["ben", "dora"])
      expect(await owner.approve(policy, person)).toMatchObject({ kind: "refused", code: "wrong-state" });
  });
});
