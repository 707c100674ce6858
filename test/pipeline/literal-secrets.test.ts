/** Literal secrets in submitted files: what is stored, and what a viewer can read. */
import { mkdtemp, readdir, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { routes } from "../../contract/api/routes.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { send } from "../support/identity/api-with-users.ts";
import { type Site, failureOf, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";
import { storedBytes } from "../support/stored-bytes.ts";

/** Every secret of this file has one of these. Neither leaf nor parameter is named like a secret. */
const SECRET = /kestrel|0x7E57AB|8279979/u;
const MODULE = `module box { yang-version 1.1; namespace "urn:box"; prefix b;
  container box { list user { key name; leaf name { type string; } leaf note { type string; }
    leaf word { type string { length "1..30"; } } leaf strict { type string; } } } }`;
const PROFILE = `kind: device-profile
name: box
announces: ["module=box"]
secrets: [{ leaf: word, returned: stable }, { path: /box:box/user/strict, returned: stable }]
`;

const files = (
  name: string,
  word: string,
  { leaf = "word", value = "${params.word}", device = "r1" } = {},
) => `kind: definition
name: ${name}
version: "1"
parameters: { properties: { word: { default: kestrel-default }, note: { type: string } } }
rules:
  - { path: "/box:box/user[name='${name}']/${leaf}", value: "${value}" }
  - { path: "/box:box/user[name='${name}-fixed']/word", value: kestrel-fixed }
---
kind: service
name: ${name}
definition: ${name}
parameters: { word: ${word}, note: ${"long".repeat(1500)} }
targets: [${device}]
`;

const nesting = (value: string) =>
  `${files("inner", "x", { value })
    .replace("definition: inner", "definition: outer")
    .replace(/^parameters: \{ word.*\n/mu, "")}---
kind: definition
name: outer
version: "1"
definitions: [{ definition: inner, parameters: { word: kestrel-nested } }]
`;

let site: Site;
let folder: string;
let r1: Simulator;
const submissions: string[] = [];
const tokens: Record<string, string> = {};

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-literals-"));
  await writeFile(join(folder, "box.yaml"), PROFILE);
  site = await startSite({ config: { profiles: [join(folder, "box.yaml")] } });
  [r1] = await site.imported(["r1", "r2"], {
    modules: [{ name: "box.yang", text: MODULE }],
    initialConfigXml: '<box xmlns="urn:box"><user><name>first</name></user></box>',
  });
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

test("case 384: a preview, a refusal and a rejection leave nothing readable", async () => {
  expect((await submit(files("previewed", "kestrel-1"), "preview")).kind).not.toBe("failed");
  const rejected = await site.put(files("rejected", "kestrel-2"));
  expect((await cli("plan", "reject", rejected.plan, "--comment", "no")).code).toBe(0);
  const refusals = [
    failureOf(await submit(files("strict", "kestrel-3", { leaf: "strict" }))),
    failureOf(await submit(files("long", "kestrel".repeat(9)))),
    failureOf(await submit(files("lookup", "kestrel-4", { value: "${{'a': 'b'}[params.word]}" }))),
    failureOf(await submit(files("address", "kestrel-5", { value: "${int(params.word)}" }))),
    failureOf(await submit(files("inline", "x", { value: "${'kestrel-a' + params.missing}" }))),
    failureOf(await submit(files("listed", "x").replace("default: kestrel-default", "enum: [kestrel-b]"))),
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

test("the device gets the secret, also from a refreshed plan", async () => {
  const first = await site.put(files("login", "kestrel-10"));
  await site.apply(await site.planOf(await site.api.post(`/plans/${first.plan}/refresh`, {})));
  expect(r1.configXml("running")).toContain("kestrel-10");
  await site.apply(await site.put(files("login", "0x7E57AB")));
  expect((await cli("diff", "3", "4")).out).toMatch(/\(secret 1\).*\(secret 2\)/u);
});

test("a parameter that is only named like a secret stays in replies", async () => {
  const text = files("ring", "x", { leaf: "note", value: "${params.token}" })
    .replace("kestrel-default", "unused")
    .replace("note: { type", "token: { type")
    .replace(/note: long\w+/u, "token: blue");
  await site.apply(await site.put(text));
  const { parameters, revision } = (await as("local", "GET /v1/services/ring")).body;
  expect(parameters.token).toBe("blue");
  const { services } = (await as("local", `GET /v1/diff?from=${revision - 1}&to=${revision}`)).body;
  expect(services[0].after.parameters).toEqual(parameters);
});

test("without the key, a waiting plan writes nothing and can be ended", async () => {
  const withSecret = await site.put(files("locked", "kestrel-11"));
  const plain = await site.put(
    files("plain", "x", { leaf: "note" })
      .replace(/.*-fixed.*\n/u, "")
      .replace("kestrel", ""),
  );
  const keys = join(site.folder, "secret-keys");
  await rename(keys, join(folder, "keys"));
  try {
    expect((await site.apply(plain)).state).toBe("stale");
    for (const argv of [
      ["status"],
      ["check"],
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
  await site.apply(await site.put(files("former", "kestrel-12", { device: "r2" })));
  await site.apply(await site.removeService("former"));
  expect(await cli("device", "decommission", "r2")).toMatchObject({ code: 0 });
  await site.put(files("waiting", "kestrel-13"));
  const { snapshot } = JSON.parse((await cli("state", "snapshot", "r1", "--json")).out);
  // As releases before 0.7 stored it.
  const old = { format: "tenure-submission/1", files: [{ name: "a.yaml", text: files("old", "kestrel-14") }] };
  expect(
    (await as("local", "POST /internal/v1/documents", { contents: [JSON.stringify(old)] })).body.digests,
  ).toHaveLength(1);
  const edit = { kind: "set", path: "/box:box/user[name='first']/word", value: "kestrel-77" };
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
  const path = ["path=/box:box/user[name='login']/word"];
  const revisions = [3, 4, 6];
  const queries: Record<string, readonly string[]> = {
    "/v1/diff": revisions.map((to) => `from=${to - 1}&to=${to}`),
    "/v1/state-diffs": [`from=${snapshot}&to=${snapshot}`],
    "/v1/services/:service": revisions.map((each) => `revision=${each}`),
    "/v1/service-form": ["service=login", "definition=login"],
    "/v1/devices/:device/history": path,
    "/v1/devices/:device/blame": path,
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
  for (const url of Object.keys(routes).flatMap((each) => /^GET (.*)/u.exec(each)?.[1] ?? [])) {
    const statuses: number[] = [];
    for (const each of expand(url))
      for (const query of ["", ...(queries[url] ?? [])]) {
        const { status, body } = await as("viewer", `GET ${each}?${query}`);
        expect.soft(SECRET.exec(JSON.stringify(body))?.[0], `${each}?${query}`).toBeUndefined();
        statuses.push(status);
      }
    if (!statuses.includes(200) && !expand(url)[0]!.includes("none") && url.startsWith("/v1")) unanswered.push(url);
  }
  // They need another role, or a feature that is off. Give any other route its values above.
  expect(unanswered).toMatchInlineSnapshot(`
    [
      "/v1/webhooks",
      "/v1/plans/:plan/recording",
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
