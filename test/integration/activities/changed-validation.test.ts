import { expect, onTestFinished, test } from "vitest";
import { StoreError } from "../../../graph/store-error.ts";
import { emptyTree } from "../../../model/tree.ts";
import { notChecked } from "../../../server/delivery/plans/known-blockers.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { checkBase } from "../../../server/delivery/transactions/check-base.ts";
import { DEVICE, PlanningLab } from "../../support/planning-lab.ts";

const MODULE = `module box { namespace "urn:box"; prefix b; container box { leaf size { type uint8; must ". < 10"; } } }`;
const SERVICE = `{kind: definition, name: box, version: 1, rules: [{path: /box:box/size, value: 98}]}
---
{kind: service, name: box, definition: box, targets: [r1]}`;

test("preflight judges an open plan by the present validation policy, and fails if it cannot", async () => {
  const lab = await PlanningLab.open({ modules: [{ name: "box", text: MODULE }] }, emptyTree);
  onTestFinished(() => lab.close());
  await lab.plan({ kind: "put", yaml: SERVICE });
  const [{ plan }] = await lab.store.plans();
  const question = { ...plan, devices: [DEVICE], writes: [DEVICE] };
  const forbidding = (code: string) =>
    serverContext({
      store: lab.store,
      registry: lab.registry,
      approval: { author: "may-approve" },
      validationPolicy: { name: "site", rules: [{ codes: [code], severity: "error" }], exemptions: [] },
    });
  expect(await checkBase(forbidding("not-unique"), question)).toEqual({ kind: "valid" });
  expect(await checkBase(forbidding("must-false"), question)).toMatchObject({
    kind: "stale",
    causes: [{ code: "validation-changed", subject: { kind: "device", name: "r1" } }],
  });

  const schemaOf = () => Promise.reject(new StoreError("document-damaged", "a module is damaged"));
  const unanswered = checkBase({ ...forbidding("not-unique"), schemaOf }, question);
  await expect(unanswered).rejects.toThrow("a module is damaged");
  expect(await unanswered.catch(notChecked)).toMatchObject([{ code: "not-checked" }]);
});
