/** Roles by selector. every-route.test.ts tries each route inside and outside the scope. */
import { expect, test } from "vitest";
import { onePersonPolicy } from "../../../plan/approval/approval-policy.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { checkApproval } from "../../../server/delivery/plans/decisions/approval-rules.ts";
import { planRecord } from "../../support/graph-bodies.ts";
import { mtuDefinition, openScopedLab, scopedService } from "../../support/identity/scoped-lab.ts";

const files = (text: string, more: object = {}) => ({ files: [{ name: "s.yaml", text }], mode: "plan", ...more });

test("user add, set, list and whoami show scopes, and `roles` never has a scoped role", async () => {
  const { api } = await openScopedLab();
  const user = (...argv: string[]) => api.remote("admin", "user", ...argv);
  const added = await user("add", "u1", "--role", "operator,approver:site in (ams,fra),role=leaf");
  expect(added.out).toContain(
    "viewer; operator on site in (ams,fra),role=leaf; approver on site in (ams,fra),role=leaf",
  );
  expect(added.err).toContain("matches no device");
  await user("set", "u1", "--role", "approver", "--role", "operator on site=fra");
  expect(JSON.parse((await user("list", "--json")).out)).toContainEqual({
    name: "u1",
    roles: ["approver"],
    scopedRoles: [{ role: "operator", selector: "site=fra" }],
    source: "local",
  });
  expect((await api.remote("ams-operator", "whoami")).out).toBe("ams-operator: viewer; operator on site=ams\n");
  expect((await api.as("ams-operator", "GET /v1/session")).body.user.roles).toEqual(["viewer"]);
  for (const [role, error] of [
    ["admin:site=ams", "only operator and approver"],
    ["viewer:site=ams", "only operator and approver"],
    ["operator:", "expected a selector"],
    ["operator:site=ams,approver", "invalid selector"],
  ] as const)
    expect((await user("set", "u1", "--role", role)).err).toContain(error);
  expect((await user("set", "u1", "--role", "admin", "--role", "operator:site=ams")).err).toContain("limit nothing");
  for (const scoped of [
    { role: "admin", selector: "site=ams" },
    { role: "operator", selector: " " },
  ]) {
    const body = { roles: ["viewer"], scopedRoles: [scoped] };
    expect((await api.as("admin", "POST /v1/users/u1/roles", body)).status).toBe(400);
  }
});

test("a change counts with old targets, pruned services and shared documents, unless they are unchanged", async () => {
  const { services, attempt, imported } = await openScopedLab({ recordRole: "operator" });
  const put = (body: object) => attempt("ams-operator", "POST /v1/services", body);
  const inDirectory = (text: string) => ({
    files: [{ name: "net/s.yaml", text, directory: "net" }],
    directories: ["net"],
  });
  await services.record(inDirectory(`${scopedService("a", "ams1")}---\n${scopedService("f", "fra1")}`));
  await services.record(scopedService("wide", "ams1, fra1"));

  for (const mode of ["plan", "record"])
    expect
      .soft(await put(files(`${mtuDefinition("2")}---\n${scopedService("a", "ams1", 2000)}`, { mode })))
      .toMatchObject({ status: 202 });
  for (const body of [
    files(scopedService("fra", "ams1")),
    files(scopedService("wide", "ams1")),
    files(scopedService("new", "fra1"), { mode: "record" }),
    files(scopedService("new", "fra1"), { mode: "preview" }),
    { ...inDirectory(scopedService("a", "ams1")), prune: true, mode: "plan" },
  ])
    expect.soft(await put(body)).toMatchObject({ status: 403, message: expect.stringContaining("not cover fra1") });
  expect((await put(files(mtuDefinition("3")))).message).toContain("needed for the shared document mtu");
  for (const [path, body] of [
    ["/v1/rollbacks", { to: imported, mode: "plan" }],
    ["/v1/decommissions", { devices: ["ams1"] }],
    ["/v1/services/wide/removal", { mode: "plan", keep: true }],
  ] as const)
    expect.soft((await attempt("ams-operator", `POST ${path}`, body)).message).toContain("not cover fra1");
});

test("a request for all devices is refused, and a watch cannot grow beyond the scope or replace another", async () => {
  const { api, attempt } = await openScopedLab();
  const post = (path: string, body: object) => attempt("ams-operator", `POST /v1/${path}`, body);
  expect((await api.remote("ams-operator", "drift", "--all")).err).toMatch(/for all devices.*selector site=ams/s);
  for (const [path, body] of [
    ["drift-checks", { devices: [] }],
    ["imports", { mode: "preview", empty: "refuse" }],
    ["imports", { mode: "record", empty: "refuse", devices: ["ams1"] }],
    ["plans", { direction: "accept" }],
    ["state-reads", { service: "fra" }],
    ["service-exports", {}],
    ["devices/*1/pause", {}],
    ["drift-watches", {}],
    ["drift-watches", { devices: ["ams*"] }],
    ["drift-watches", { name: "fra", devices: ["ams1"] }],
  ] as const)
    expect.soft(await post(path, body), path).toMatchObject({ status: 403, effects: [] });
  expect((await post("state-reads", { service: "ams" })).status).toBe(202);
  expect((await post("drift-watches", { devices: ["ams*, site = ams", "ams1"] })).status).toBe(200);
});

test("the inbox, a plan's actions and the approval agree, also where only desired state changes", async () => {
  const { api, services } = await openScopedLab();
  const { store } = api;
  const contents = await store.documents.put(
    canonicalJson({ format: "tenure-plan-contents/1", sections: [], unreachable: [], paths: [], options: {} }),
  );
  const { digest } = (await store.plan("p-amsaaaaa"))!.plan;
  for (const [plan, { body }] of [
    ["p-document", await services.compile(mtuDefinition("3"))],
    ["p-leavingx", await services.submit({ kind: "decommission", devices: ["d-fra1"] })],
  ] as const)
    await store.putPlan({ plan: planRecord(plan, { digest, contents, body }), state: "waiting" });

  expect((await api.as("ams-approver", "GET /v1/inbox")).body).toMatchObject([{ plan: "p-amsaaaaa" }]);
  for (const plan of ["p-fraaaaaa", "p-document", "p-leavingx"]) {
    const { status, body } = await api.as("ams-approver", `POST /v1/plans/${plan}/approve`, { digest });
    expect(status).toBe(403);
    const actions = (await api.as("ams-approver", `GET /v1/plans/${plan}/actions`)).body;
    for (const name of ["approve", "reject", "apply", "cancel", "retry"])
      expect(actions[name]).toEqual({ allowed: false, code: "forbidden", reason: body.message });
    // As for a forge's review, which comes through no route.
    const approver = { approver: "ams-approver", isUser: true };
    expect(await checkApproval({ store, approvalPolicy: undefined }, (await store.plan(plan))!, approver)).toEqual({
      kind: "refused",
      code: "forbidden",
      message: body.message,
    });
  }
});

test("labels of scopes and of the policy need an admin, and leaving a compliance rule needs the unscoped role", async () => {
  const approvalPolicy = { ...onePersonPolicy("may-not-approve"), rules: [{ devices: ["tier=core"], approvals: 2 }] };
  const scopedRoles = [{ role: "approver", selector: "team!=edge", groups: ["core"] }];
  const oidc = { issuer: "http://127.0.0.1/unused", clientId: "tenure", roles: {}, scopedRoles };
  const { services, attempt } = await openScopedLab({ oidc }, { approval: approvalPolicy as never });
  await services.set("ams1", { labels: { site: "ams", tier: "core", role: "leaf" } });
  await services.set("fra1", { labels: { site: "fra", lab: "yes" } });
  await services.record(`kind: compliance
name: jumbo
devices: role=leaf
path: /lab:ports/port/mtu
condition: value >= 1500
waivers: [{devices: lab=yes, reason: test, expires: 2099-01-01}]
`);
  const set = (caller: string, body: object) => attempt(caller, "POST /v1/devices/ams1/metadata", body);
  const changes = [{ labels: { site: "fra" } }, { removeLabels: ["tier"] }, { labels: { team: "edge" } }];
  for (const caller of ["operator", "ams-operator"]) {
    for (const body of changes)
      expect(await set(caller, body)).toMatchObject({ message: expect.stringContaining("role admin"), effects: [] });
    expect((await set(caller, { labels: { site: "ams", rack: caller } })).status).toBe(200);
  }
  for (const body of [{ labels: { lab: "yes" } }, { labels: { role: "spine" } }]) {
    expect((await set("ams-operator", body)).message).toContain("compliance rule");
    expect((await set("operator", body)).status).toBe(200);
  }
  for (const body of changes) expect((await set("admin", body)).effects).toEqual(["state"]);
  expect((await attempt("ams-operator", "POST /v1/devices/ams1/pause")).status).toBe(403);
});

test("only an admin refreshes or reverts a plan that switches credentials", async () => {
  const { api } = await openScopedLab();
  const { store } = api;
  const { plan } = (await store.plan("p-amsaaaaa"))!;
  const stored = JSON.parse(await store.documents.getText(plan.contents));
  await api.remote("admin", "user", "set", "admin1", "--role", "admin,operator");
  for (const [id, action, state, switching] of [
    ["p-rotation", "refresh", "waiting", { nextCredentials: "env:NEW" }],
    ["p-switched", "revert", "applied", { nextCredentials: "env:NEW" }],
    ["p-reversal", "refresh", "waiting", { revertsCredentialsOf: "p-switched" }],
  ] as const) {
    const options = { ...stored.options, ...switching };
    const contents = await store.documents.put(canonicalJson({ ...stored, options }));
    await store.putPlan({ plan: { ...plan, plan: id, contents, operations: 0 }, state });
    for (const [role, status] of Object.entries({ "ams-operator": 403, operator: 403, admin: 202 })) {
      expect((await api.as(role, `GET /v1/plans/${id}/actions`)).body[action].allowed).toBe(status === 202);
      expect((await api.as(role, `POST /v1/plans/${id}/${action}`, {})).status).toBe(status);
    }
  }
});

test("with a scope, only its author can cancel a submission that has no plan yet", async () => {
  const { api } = await openScopedLab();
  for (const [actor, status] of [
    ["ams-operator", 200],
    ["operator", 404],
  ] as const) {
    api.temporal.origin = () => Promise.resolve({ actor, since: "2030-01-31T12:00:00.000Z" });
    expect((await api.as("ams-operator", "POST /v1/plans/p-newnewne/cancel", {})).status).toBe(status);
  }
});

test("a plan concerns its author, and the operators of any of its devices, also of those that its summary omits", async () => {
  const { api } = await openScopedLab();
  const { store } = api;
  const { plan: model } = (await store.plan("p-fraaaaaa"))!;
  const header = JSON.parse(await store.documents.getText(model.digest));
  const others = Array.from({ length: 25 }, (_, index) => `aa${index}`);
  for (const [plan, unread, author] of [
    ["p-foreignx", others, "tester"],
    ["p-lastonex", [...others, "ams1"], "tester"],
    ["p-authored", others, "ams-operator"],
  ] as const) {
    const digest = await store.documents.put(canonicalJson({ ...header, unread }));
    await store.putPlan({ plan: { ...model, plan, digest, author }, state: "waiting" });
  }
  const concerning = async (user: string, query = "&state=unfinished") =>
    (await api.as(user, `GET /v1/plans?concerns=me${query}`)).body.map(({ plan }) => plan).sort();
  expect(await concerning("ams-operator")).toEqual(["p-amsaaaaa", "p-authored", "p-lastonex"]);
  expect(await concerning("ams-operator", "")).toEqual(await concerning("ams-operator"));
  expect(await concerning("ams-approver")).toEqual([]);
  expect(await concerning("operator")).toHaveLength(5);
});
