/** Consent and scopes for changes that reach a service indirectly, compiled on a real store. */
import { expect, onTestFinished, test } from "vitest";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import type { CompiledProposal } from "../../../contract/activities/plan.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { storeEdit } from "../../../server/base/stored/stored-edit.ts";
import { checkApproval } from "../../../server/delivery/plans/decisions/approval-rules.ts";
import { touchedServices } from "../../../server/delivery/plans/consent/touched-teams.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { waitingDevices } from "../../../services/resources/conditions.ts";
import { teamOf } from "../../../services/teams/touched-services.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { PLAN_DOCUMENTS, body, commit, planRecord, writesOf } from "../../support/graph-bodies.ts";
import { documents } from "../../support/pool-documents.ts";
import { ServiceLab } from "../../support/service-lab.ts";

/** `ams1` and `fra1` take resources; `r1` has the module `lab`. */
async function openLab() {
  const lab = await ServiceLab.open();
  const { store } = lab;
  onTestFinished(() => store.close());
  const modules = [];
  for (const { name, text } of SMALL_MODULES)
    modules.push({ name: name.slice(0, -5), role: "implement", features: [], text: await store.documents.put(text) });
  const moduleSet = await store.documents.put(canonicalJson({ format: "tenure-module-set/1", modules }));
  for (const site of ["ams", "fra"]) {
    await lab.set(`${site}1`, { moduleSet, labels: { site } });
    await store.commitRevision(commit(body({ devices: [writesOf(`d-${site}1`, { moduleSet })] }), site));
  }
  await lab.add("r1");
  const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  const touched = async (proposal: CompiledProposal) => {
    const written = JSON.parse(await store.documents.getText(proposal.body));
    const all = await touchedServices(context, { sections: [], body: written, isOwnershipOnly: false });
    return [...new Set(all.map(({ team, service, change }) => `${team} ${service} ${change}`))];
  };
  return { lab, store, touched };
}

const port = (spec: object, more: object = {}) =>
  documents({
    kind: "Interface",
    name: "eth1",
    targets: ["ams1", "fra1"],
    spec: { name: "eth1", ...spec },
    wait: true,
    ...more,
  });
const vrf = documents({ kind: "VRF", name: "blue", targets: ["ams1"], spec: { name: "blue" } });

test("a resource keeps its team through a retry and a refresh, and losing it needs consent", async () => {
  const { lab, store, touched } = await openLab();
  await lab.record(port({ vrf: "blue" }));
  const withoutTeam = await store.currentRevision();
  await lab.record(port({ vrf: "blue" }, { team: "storage" }));
  const freeing = await lab.compile(vrf);
  expect(await touched(freeing)).toContain("storage eth1 service-changed");
  await lab.commit(freeing);
  await lab.record({ refresh: ["eth1"] });
  expect(teamOf(await store.service("eth1"))).toBe("storage");
  expect(await touched(await lab.compile(port({ vrf: "blue" })))).toEqual(["storage eth1 service-team"]);
  expect(await touched(await lab.submit({ kind: "rollback", to: withoutTeam, devices: "all" }))).toContain(
    "storage eth1 service-team",
  );
});

test("a scoped operator's put leaves out a waiting service that also has other targets", async () => {
  const { lab, store } = await openLab();
  await lab.record(port({ vrf: "blue" }));
  const document = await store.documents.put(
    canonicalJson({ format: "tenure-submission/1", files: [{ name: "s.yaml", text: vrf }] }),
  );
  const put = (selector: string) =>
    lab.submit({ kind: "put", document }, { actor: "u1", scope: [{ role: "operator", selector }] });
  expect((await put("site in (ams,fra)")).services).toEqual(["blue", "eth1"]);
  const own = await put("site=ams");
  expect(own.services).toEqual(["blue"]);
  await lab.commit(own);
  await lab.record({ retry: ["eth1"] });
  expect(waitingDevices((await store.service("eth1"))!)).toEqual(["d-fra1"]);
});

test("a change that makes a service inconsistent without touching its node needs consent", async () => {
  const { lab, store, touched } = await openLab();
  await lab.record(
    documents(
      { kind: "definition", name: "dns", version: "1", rules: [{ path: "/lab:dns[.='a']", insert: "first" }] },
      { kind: "service", name: "resolver", definition: "dns", team: "core", targets: ["r1"] },
    ),
  );
  const edit = { kind: "set", path: "/lab:dns[.='b']", insert: { where: "first" } } as const;
  const document = await storeEdit(store, ["d-r1"], edit);
  expect(await touched(await lab.submit({ kind: "edit", document }))).toContain("core resolver inconsistent");
});

test.for([
  { submitter: "san1", opener: undefined, consenting: ["san2"] },
  { submitter: "ci", opener: "san1", consenting: ["san2"] },
  { submitter: "ci", opener: "outsider", consenting: [] },
  { submitter: "ci", opener: undefined, consenting: [] },
])("naming the whole team as commit authors gives no member its consent: %j", async (change) => {
  const { store } = await openLab();
  const groups = { storage: ["san1", "san2"] };
  const approvalPolicy = { name: "p", author: "may-not-approve", groups, rules: [{ owners: 1 }] } as const;
  const link = { id: "c1", pullRequest: { author: change.opener } };
  const submission = { kind: "put", commit: { link, authors: groups.storage } };
  const contents = await store.documents.put(canonicalJson({ sections: [], unreachable: [], submission }));
  const approval = { policy: "p", approvals: 1, author: "may-not-approve", teams: { storage: 1 } } as const;
  const plan = planRecord("p-1", { author: change.submitter, direction: "change", contents, approval });
  const verdict = (approver: string) =>
    checkApproval({ store, approvalPolicy }, { plan, state: "waiting" } as never, { approver, isUser: true });
  const consent = { as: { groups: ["storage"], teamsOnly: true }, leadsTo: "waiting" };
  for (const member of groups.storage)
    expect(await verdict(member)).toMatchObject(change.consenting.includes(member) ? consent : { code: "author" });
  const { message } = (await verdict("san1")) as { message: string };
  expect(message.includes("Let one member open the pull request again")).toBe(change.consenting.length === 0);
});

test("the journal counts teams as before after the graph is rebuilt", async () => {
  const { store } = await openLab();
  for (const text of PLAN_DOCUMENTS) await store.documents.put(text);
  const approval = { policy: "p", approvals: 1, author: "may-not-approve", teams: { storage: 1, voice: 1 } } as const;
  const plan = planRecord("p-1", { approval });
  await store.putPlan({ plan, state: "waiting" });
  const approve = async (approver: string, more: object) => {
    const entry = { plan: "p-1", digest: plan.digest, comment: undefined, expires: undefined, hold: "start" } as const;
    await store.recordApproval({ ...entry, approver, key: approver, ...more });
    return (await store.plan("p-1"))?.state;
  };
  expect(await approve("author1", { groups: ["voice"], teamsOnly: true })).toBe("waiting");
  await store.rebuild();
  expect(await approve("author2", { groups: ["storage"], teamsOnly: true })).toBe("waiting");
  expect(await approve("other1", {})).toBe("applying");
});
