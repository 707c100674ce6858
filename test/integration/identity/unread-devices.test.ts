/** What the approval policy asks for a device that a plan could not read. */
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Submission } from "../../../contract/workflows.ts";
import type { ApprovalRule } from "../../../plan/approval/approval-policy.ts";
import { POLICY_CLASSES } from "../../../plan/operation.ts";
import { storeEdit } from "../../../server/base/stored/stored-edit.ts";
import { planRequirement } from "../../../server/delivery/plans/consent/plan-requirement.ts";
import { type ServerContext, serverContext } from "../../../server/inventory/server-context.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { customer, documents, portDefinition } from "../../support/pool-documents.ts";
import { ServiceLab } from "../../support/service-lab.ts";

let lab: ServiceLab;
beforeEach(async () => {
  lab = await ServiceLab.open();
  await lab.add("r1");
  await lab.add("r2");
  await lab.record(documents(portDefinition("7"), customer("a")));
});
afterEach(() => lab.store.close());

/** Each rule asks for a group of its own name. */
const RULES: readonly ApprovalRule[] = [
  ...["r1", "r2"].map((name) => ({ devices: [name], groups: { [name]: 1 } })),
  ...POLICY_CLASSES.map((each) => ({ impact: [each], groups: { [each]: 1 } })),
];

async function appliedRules(submission: Submission, stateCheck = "run"): Promise<string[]> {
  const { store } = lab;
  const server = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  const profileOf: ServerContext["profileOf"] = (device) => {
    const profile = server.profileOf(device);
    return { ...profile, quirks: { ...profile.quirks, wholeDevice: ["/lab:system/lab:hostname"] } };
  };
  const body = JSON.parse(await server.read((await lab.submit(submission)).body));
  const { approval } = await planRequirement(
    { ...server, profileOf },
    { name: "p", author: "may-approve", groups: {}, rules: RULES },
    { direction: "change", sections: [], body, isOwnershipOnly: false, stateCheck },
  );
  return Object.keys(approval?.groups ?? {}).sort();
}

const set = async (path: string, value: string): Promise<Submission> => ({
  kind: "edit",
  document: await storeEdit(lab.store, ["d-r1"], { kind: "set", path, value }),
});

test("case 300: its impact comes from the change of desired state, and management access cannot be ruled out", async () => {
  expect(await appliedRules(await set("/ports/port[name=7]/mtu", "9000"))).toEqual([
    "management-path",
    "ordinary",
    "r1",
    "unknown-effects",
  ]);
  expect(await appliedRules(await set("/system/hostname", "x"))).toEqual([
    "management-path",
    "r1",
    "unknown-effects",
    "whole-device",
  ]);
  expect(await appliedRules({ kind: "remove", service: "a" })).toEqual([
    "delete",
    "management-path",
    "r1",
    "unknown-effects",
  ]);
});

test("a change of ownership alone counts for the device, without an impact", async () => {
  expect(await appliedRules({ kind: "remove", service: "a", keep: true })).toEqual(["r1"]);
});

test("a change without the state check has a class of its own, but a way back has not", async () => {
  expect(await appliedRules(await set("/system/hostname", "x"), "skip")).toContain("no-check");
  expect(await appliedRules(await set("/system/hostname", "y"), "way-back")).not.toContain("no-check");
});
