/** Secrets in documents, and those that were stored before a rule covered them. The tests run in order. */
import { mkdtemp, readdir, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { StatusView } from "../../contract/api/system/views.ts";
import { routes } from "../../contract/api/routes.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { send } from "../support/identity/api-with-users.ts";
import { type Site, failureOf, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";
import { storedBytes } from "../support/stored-bytes.ts";

/** Every secret of this file has one of these. No parameter is named like a secret. */
const SECRET = /kestrel|0x7E57AB|8279979/u;
const IN_CONTEXT = new RegExp(`.{0,120}(?:${SECRET.source}).{0,20}`, "u");
const MODULE = `module box { yang-version 1.1; namespace "urn:box"; prefix b;
  container box { list user { key name; leaf name { type string; } leaf note { type string; }
    leaf password { type string { length "1..30"; } } leaf strict { type string; } }
    leaf api-password { type string; } leaf archive { type string; } leaf-list token { type string; ordered-by user; }
    list site { key url; leaf url { type string; } leaf rank { type uint8; } } } }`;
const IMPORTED = `<api-password>kestrel-api</api-password><archive>ftp://a:kestrel-url@b</archive>
  <token>kestrel-z</token><token>kestrel-y</token><site><url>ftp://a:kestrel-key@b</url><rank>1</rank></site>`;
const PROFILE = `kind: device-profile
name: box
announces: ["module=box"]
secrets: [{ path: /box:box/user/strict, returned: stable }]
`;

const WITHOUT_RULES = PROFILE.replace(/secrets:.*/u, 'secrets: [{ leaf: "*", returned: clear }]');

const literalFiles = (
  name: string,
  word: string,
  { leaf = "password", value = "${params.word}", device = "r1" } = {},
) => `kind: definition
name: ${name}
version: "1"
parameters: { properties: { word: { default: kestrel-default }, note: { type: string } } }
rules:
  - { path: "/box:box/user[name='${name}']/${leaf}", value: "${value}" }
  - { path: "/box:box/user[name='${name}-fixed']/password", value: kestrel-fixed }
---
kind: service
name: ${name}
definition: ${name}
parameters: { word: ${word}, note: ${"long".repeat(1500)} }
targets: [${device}]
`;

/** Only the service has a literal. */
const files = (...given: Parameters<typeof literalFiles>) =>
  literalFiles(...given)
    .replace(/.*-fixed.*\n/u, "")
    .replace("default: kestrel-default", "title: Word");

const nesting = (value: string) =>
  `${files("inner", "x", { value })
    .replace("definition: inner", "definition: outer")
    .replace(/^parameters: \{ word.*\n/mu, "")}---
kind: definition
name: outer
version: "1"
definitions: [{ definition: inner, parameters: { word: kestrel-nested } }]
`;

const unused = (rule: string) => `{ kind: definition, name: unused, version: "1", rules: [{ ${rule} }] }`;

const keyed = (name: string, rank: number) => `kind: definition
name: ${name}
version: "1"
rules: [{ path: "/box:box/site[url='ftp://a:kestrel-site@b']/rank", value: ${rank} }]
---
{ kind: service, name: ${name}, definition: ${name}, targets: [r1] }
`;

let site: Site;
let folder: string;
let r1: Simulator;
let r2: Simulator;
const submissions: string[] = [];
const tokens: Record<string, string> = {};

async function start() {
  await writeFile(join(folder, "box.yaml"), PROFILE);
  site = await startSite({ config: { profiles: [join(folder, "box.yaml")] } });
  [r1, r2] = await site.imported(["r1", "r2"], {
    modules: [{ name: "box.yang", text: MODULE }],
    initialConfigXml: `<box xmlns="urn:box"><user><name>first</name></user>${IMPORTED}</box>`,
  });
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-literals-"));
  await start();
});
afterAll(async () => {
  await site.stop();
  await rm(folder, { recursive: true });
});

const cli = (...argv: string[]) => runInProcess(argv, { TENURE_HOME: site.folder });
const as = async (user: string, endpoint: string, body?: object) => {
  const { address, token } = (await readApiAccess(site.folder))!;
  return send(address, endpoint, { token: tokens[user] ?? token, body });
};
async function submit(text: string, mode: "plan" | "preview" = "plan") {
  const started = await site.startPut(text, { mode });
  submissions.push(started.submission);
  return site.submitted(started);
}
async function storedFiles(below = "") {
  const entries = await readdir(join(site.folder, below), { recursive: true, withFileTypes: true });
  return entries.filter((each) => each.isFile()).map((each) => join(each.parentPath, each.name));
}

async function reference(secret: string) {
  await writeFile(join(folder, "secret"), secret, { mode: 0o600 });
  return `{ secretRef: "file:${join(folder, "secret")}" }`;
}
async function restartWith(profile: string) {
  await site.worker().shutDown();
  await writeFile(join(folder, "box.yaml"), profile);
  await site.restart();
}
const alerts = async () => {
  const status = await site.api.get<StatusView>("/status");
  return Object.fromEntries(status.alerts?.map(({ code, message }) => [code, message]) ?? []);
};

test("a literal is refused in every kind of document, and leaves nothing readable", async () => {
  const [template = ""] = literalFiles("unused", "x").split("---");
  const literals = [
    failureOf(await submit(files("previewed", "kestrel-1"), "preview")),
    failureOf(await submit(literalFiles("default", "x").replace(/.*-fixed.*\n/u, ""))),
    failureOf(await submit(template.replace("default: kestrel-default", "title: Word"))),
    failureOf(await submit(unused('lines: "snmp-server community kestrel-line ro"'))),
    failureOf(await submit(unused("path: /other:login/password, value: kestrel-unknown"))),
  ];
  for (const each of literals) expect.soft(JSON.stringify(each)).toContain("{ secretRef: env:NAME }");
  const refusals = [
    ...literals,
    failureOf(await submit(files("strict", "kestrel-3", { leaf: "strict" }))),
    failureOf(await submit(files("long", "kestrel".repeat(9)))),
    failureOf(await submit(files("lookup", "kestrel-4", { value: "${{'a': 'b'}[params.word]}" }))),
    failureOf(await submit(files("address", "kestrel-5", { value: "${int(params.word)}" }))),
    failureOf(await submit(files("inline", "x", { value: "${'kestrel-a' + params.missing}" }))),
    failureOf(await submit(files("listed", "x").replace("title: Word", "enum: [kestrel-b]"))),
    failureOf(await submit(nesting("${{'a': 'b'}[params.word]}"))),
    failureOf(await submit(`kind: User\nname: u\ntargets: [r1]\nspec: { name: u, passwordHash: "\${'kestrel-c'}" }`)),
    await site.refusal(site.startPut(files("syntax", '"kestrel-6'))),
    await site.refusal(site.startPut(files("alias", "*kestrel-7"))),
    await site.refusal(site.startPut("word: |kestrel\n")),
    await site.refusal(site.startPut(files("tag", "!kestrel-8"))),
    await site.refusal(site.startPut("kind: User\nname: u\ntargets: [r1]\nspec: { name: u, passwordHash: kestrel-9 }")),
  ];
  expect.soft(JSON.stringify(refusals)).not.toMatch(SECRET);
  expect((await storedFiles()).filter((path) => SECRET.test(storedBytes(path).toString("latin1")))).toEqual([]);
});

test("secrets from before their rule are encrypted, are no drift, and are named until they change", async () => {
  await restartWith(WITHOUT_RULES);
  await site.importOf("r1");
  await site.apply(await site.put(literalFiles("login", "kestrel-10")));
  await site.apply(await site.put(literalFiles("login", "0x7E57AB")));
  await site.apply(await site.put(literalFiles("former", "kestrel-12", { device: "r2" })));
  expect(await site.goal("r1")).toMatch(/kestrel-api/u);
  const { revision } = await site.api.get<{ revision: number }>("/health");
  await restartWith(PROFILE);
  await expect.poll(async () => (await site.api.get("/health")).revision).toBe(revision + 2);
  expect(await alerts()).toMatchObject({
    "secrets-exposed": expect.stringMatching(/r1 \(.*api-password/u),
    "secrets-in-documents": expect.stringMatching(/definition login.*service login/u),
  });
  expect(await site.goal("r1")).not.toMatch(SECRET);
  expect(await site.drift(["r1", "r2"])).toMatchObject([{ kind: "in-sync" }, { kind: "in-sync" }]);
  expect((await site.service("login")).status.kind).toBe("consistent");
  expect((await cli("diff", String(revision - 2), String(revision - 1))).out).toMatch(/\(secret 1\).*\(secret 2\)/u);

  r1.edit('<box xmlns="urn:box"><api-password>kestrel-new</api-password></box>');
  await site.importOf("r1");
  await expect.poll(async () => (await alerts())["secrets-exposed"]).not.toMatch(/r1 \([^)]*api-/u);
  expect((await cli("check")).code).toBe(0);
});

test("a stored document keeps its literal, also on another device, but gets no new one", async () => {
  expect(failureOf(await submit(literalFiles("login", "kestrel-11"))).diagnostics).toMatchObject([
    { code: "rule-secret-literal" },
  ]);
  const another = "{ kind: service, name: another, definition: login, targets: [r2] }";
  expect(JSON.stringify(failureOf(await submit(another)))).toContain("rule-secret-literal");
  const first = await site.put(literalFiles("login", "0x7E57AB", { device: "r1, r2" }));
  await site.apply(await site.planOf(await site.api.post(`/plans/${first.plan}/refresh`, {})));
  expect(r2.configXml("running")).toContain("0x7E57AB");
  await site.apply(await site.put(literalFiles("login", "0x7E57AB")));
});

test("a parameter that is only named like a secret stays in replies", async () => {
  const text = files("ring", "x", { leaf: "note", value: "${params.token}" })
    .replace("note: { type", "token: { type")
    .replace(/note: long\w+/u, "token: blue");
  await site.apply(await site.put(text));
  const { parameters, revision } = (await as("local", "GET /v1/services/ring")).body;
  expect(parameters.token).toBe("blue");
  const { services } = (await as("local", `GET /v1/diff?from=${revision - 1}&to=${revision}`)).body;
  expect(services[0].after.parameters).toEqual(parameters);
});

test("without the key, a waiting plan writes nothing and can be ended", async () => {
  const withSecret = await site.put(files("locked", await reference("kestrel-11")));
  const plain = await site.put(files("plain", "x", { leaf: "note" }));
  const keys = join(site.folder, "secret-keys");
  await rename(keys, join(folder, "keys"));
  try {
    expect((await site.apply(plain)).state).toBe("stale");
    expect(await cli("check")).toMatchObject({ code: 1, out: expect.stringContaining("key-missing") });
    for (const argv of [
      ["status"],
      ["device", "show", "r1"],
      ["definition", "show", "login"],
      ["plan", "reject", withSecret.plan, "--comment", "no"],
    ])
      expect.soft(await cli(...argv), argv.join()).toMatchObject({ code: 0 });
  } finally {
    await rm(keys, { recursive: true, force: true });
    await rename(join(folder, "keys"), keys);
  }
  expect(r1.configXml("running")).not.toMatch(/plain|locked/u);
});

test("case 384: no GET route shows a viewer a secret", async () => {
  await site.apply(await site.removeService("former"));
  expect(await cli("device", "decommission", "r2")).toMatchObject({ code: 0 });
  await site.put(files("waiting", await reference("kestrel-13")));
  const { snapshot } = JSON.parse((await cli("state", "snapshot", "r1", "--json")).out);
  // As releases before 0.7 stored it.
  const old = { format: "tenure-submission/1", files: [{ name: "a.yaml", text: files("old", "kestrel-14") }] };
  expect(
    (await as("local", "POST /internal/v1/documents", { contents: [JSON.stringify(old)] })).body.digests,
  ).toHaveLength(1);
  const edit = { kind: "set", path: "/box:box/user[name='first']/password", value: "kestrel-77" };
  const previewed = await site.api.post<StartedSubmission>("/edits", {
    devices: ["r1"],
    edit,
    mode: "preview",
    review: true,
  });
  await site.submitted(previewed);
  submissions.push(previewed.submission);
  for (const [name, roles] of Object.entries({
    viewer: { roles: ["viewer"] },
    operator: { roles: ["operator"] },
    elsewhere: { roles: ["approver"], scopedRoles: [{ role: "operator", selector: "site=other" }] },
  })) {
    await site.api.post("/users", { name, ...roles });
    tokens[name] = (await site.api.post<{ token: string }>("/tokens", { user: name })).token;
  }
  const digests = (await storedFiles("documents")).map((path) => path.slice(-65).replace("/", ""));
  const values: Record<string, readonly string[]> = {
    digest: digests,
    snapshot: [snapshot, ...digests],
    plan: (await site.api.get<{ plan: string }[]>("/plans")).map(({ plan }) => plan),
    submission: submissions,
    device: ["r1"],
    service: ["login", "former"],
    definition: ["login", "former"],
    form: ["netconf", "restconf", "gnmi"],
  };
  const path = ["path=/box:box/user[name='login']/password"];
  const revisions = [3, 4, 5, 6, 7, 8];
  const queries: Record<string, readonly string[]> = {
    "/v1/diff": revisions.map((to) => `from=${to - 1}&to=${to}`),
    "/v1/state-diffs": [`from=${snapshot}&to=${snapshot}`],
    "/v1/services/:service": revisions.map((each) => `revision=${each}`),
    "/v1/service-form": ["service=login", "definition=login"],
    "/v1/devices/:device/config": revisions.map((each) => `revision=${each}`),
    "/v1/devices/:device/history": [...path, "path=/box:box&subtree=true"],
    "/v1/devices/:device/blame": [...path, "revision=5"],
    "/v1/devices/:device/impact": path,
    "/v1/query": ["selector=r1&path=/box:box/user"],
    "/v1/calendar": ["from=2030-01-01T00:00:00Z&until=2030-01-15T00:00:00Z"],
    "/v1/change-report": ["since=-7d"],
    "/v1/change-report/file": ["since=-7d&as=csv", "since=-7d&as=html"],
    "/v1/compliance/file": ["as=html"],
    "/v1/search": ["text=estrel", "text=login", "text=word"],
  };
  const expand = (url: string): readonly string[] => {
    const name = /:(\w+)/u.exec(url)?.[1];
    return name === undefined
      ? [url]
      : (values[name] ?? ["none"]).flatMap((each) => expand(url.replace(`:${name}`, each)));
  };
  const unanswered: string[] = [];
  const leaks: string[] = [];
  for (const url of Object.keys(routes).flatMap((each) => /^GET (.*)/u.exec(each)?.[1] ?? [])) {
    const statuses: number[] = [];
    for (const each of expand(url))
      for (const query of ["", ...(queries[url] ?? [])]) {
        const { status, body } = await as("viewer", `GET ${each}?${query}`);
        leaks.push(
          ...(JSON.stringify(body).match(IN_CONTEXT) ?? []).slice(0, 1).map((text) => `${each}?${query}: ${text}`),
        );
        statuses.push(status);
      }
    if (!statuses.includes(200) && !expand(url)[0]!.includes("none") && url.startsWith("/v1")) unanswered.push(url);
  }
  expect(leaks).toEqual([]);
  // They need another role, or a feature that is off. Give any other route its values above.
  expect(unanswered).toMatchInlineSnapshot(`
    [
      "/v1/webhooks",
      "/v1/plans/:plan/walk-report",
      "/v1/devices/:device/trace",
      "/v1/device-options",
      "/v1/inbox",
      "/v1/check",
      "/v1/oidc/login",
      "/v1/oidc/callback",
      "/v1/users",
    ]
  `);
});

test("an operator's export and form put back unchanged, and a redacted copy is refused", async () => {
  const put = (text: string) =>
    as("operator", "POST /v1/services", { mode: "plan", files: [{ name: "a.yaml", text }] });
  const form = async (user: string) => (await as(user, "GET /v1/service-form?service=login")).body.instance;
  const exported = (user: string) => as(user, "POST /v1/service-exports", { services: ["login"] });
  const own = await form("operator");
  expect((await exported("operator")).body.files).toContainEqual({ path: "services/login.yaml", text: own.text });
  expect((await site.planOf((await put(own.text)).body)).operations).toBe(0);
  for (const user of ["viewer", "elsewhere"]) {
    expect((await exported(user)).status).toBe(403);
    const { text, digest } = await form(user);
    expect(digest).not.toBe(own.digest);
    const { content } = (await as(user, "GET /v1/definitions/login")).body;
    for (const copy of [text, JSON.stringify(content), files("copied", "(redacted)")])
      expect((await put(copy)).body.diagnostics).toMatchObject([{ code: "redacted-value" }]);
  }
});

test("an import undoes a guess, and after a new guess a keyed service compiles and a waiting plan is approved", async () => {
  // Without the users of the tests above.
  await site.stop();
  await start();
  await restartWith(WITHOUT_RULES);
  expect(await site.drift(["r1"])).toMatchObject([{ kind: "drift" }]);
  expect(await cli("import", "r1", "--overwrite-desired")).toMatchObject({ code: 0 });
  expect(await site.drift(["r1"])).toMatchObject([{ kind: "in-sync" }]);

  await site.apply(await site.put(keyed("keyed", 1)));
  const waiting = await site.put(files("pending", "kestrel-15"));
  await restartWith(PROFILE);
  expect.soft(await submit(keyed("keyed", 1), "preview")).toMatchObject({ kind: "compiled" });
  const refused = failureOf(await submit(keyed("another", 1), "preview"));
  expect.soft(refused.diagnostics).toMatchObject([{ code: "rule-secret-literal" }]);

  await site.api.post("/users", { name: "approver", roles: ["approver"] });
  const { token } = await site.api.post<{ token: string }>("/tokens", { user: "approver" });
  const { address } = (await readApiAccess(site.folder))!;
  expect((await send(address, `GET /v1/documents/${waiting.digest}`, { token })).status).toBe(403);
  const asApprover = (...argv: string[]) => runInProcess(argv, { TENURE_HOME: site.folder, TENURE_TOKEN: token });
  const shown = await asApprover("plan", "show", waiting.plan);
  expect
    .soft(shown)
    .toMatchObject({ code: 0, out: expect.stringMatching(/pending.*redacted review.*tenure approve/su) });
  expect.soft(shown.out).not.toMatch(SECRET);
  const approved = await asApprover("approve", waiting.plan, "--digest", waiting.digest);
  expect(approved).toMatchObject({ code: 0, out: expect.stringContaining("is applied") });
});
