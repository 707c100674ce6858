import { expect, test } from "vitest";
import { definitionLines, definitionWarnings } from "../../../../plan/review/services/definition-lines.ts";
import { documentDiff } from "../../../../services/review/document-diff.ts";
import { fixedSecrets, hideSecrets } from "../../../../services/review/document-secrets.ts";

const rules = (count: number, value: number): object[] =>
  Array.from({ length: count }, (_, at) => ({ path: `/p${String(at)}`, value }));

test("a change keeps its neighbours and parents, and the rest is left out", () => {
  const definition = (value: number): object => ({
    kind: "definition",
    rules: [...rules(9, 1), { path: "/mtu", value }, ...rules(9, 1)],
  });
  expect(documentDiff(definition(1500), definition(1400))).toEqual([
    " ...",
    " rules:",
    " ...",
    '   - { path: "/p7", value: 1 }',
    '   - { path: "/p8", value: 1 }',
    '-  - { path: "/mtu", value: 1500 }',
    '+  - { path: "/mtu", value: 1400 }',
    '   - { path: "/p0", value: 1 }',
    '   - { path: "/p1", value: 1 }',
    " ...",
  ]);
});

test("a terminal cuts a long difference, and says how to see all", () => {
  const diff = documentDiff({ rules: rules(1500, 1) }, { rules: rules(1500, 2) });
  expect(diff).toHaveLength(3001);
  const behind = Array.from({ length: 25 }, (_, at) => `s${String(at)}`);
  const header = { definitions: [{ name: "d", version: "1", effect: "put", replaces: "1", diff, behind }] } as const;
  const cut = { showAll: "use --full" };
  expect(definitionLines(header)).toHaveLength(3002);
  expect(definitionLines(header, cut).slice(101)).toMatchObject([{ text: "... 2901 more changed lines; use --full" }]);
  expect(definitionWarnings(header)[0]).toContain("s24");
  expect(definitionWarnings(header, cut)[0]).toContain("s19 and 5 more (use --full)");
});

test("a rule's lines are compared and shown one by one, with their indentation", () => {
  const definition = (mtu: number): object => ({ rules: [{ lines: `interface e1\n mtu ${String(mtu)}\n` }] });
  const diff = documentDiff(definition(1500), definition(9000));
  expect(diff).toEqual([" rules:", "   - lines: |", "       interface e1", "-       mtu 1500", "+       mtu 9000"]);
  const shown = definitionLines({ definitions: [{ name: "d", version: "1", effect: "put", diff }] });
  expect(shown.at(-1)).toEqual({ kind: "create", depth: 4, text: " mtu 9000" });
});

test.each(["a \nb", " a\nb", "a\n\n", "a\r\nb", "a\n\u001B[2J"])("%j stays in quotes", (lines) => {
  expect(documentDiff(undefined, { lines })).toEqual([`+lines: ${JSON.stringify(lines)}`]);
});

const isPin = (steps: readonly string[]): boolean => steps.at(-1) === "pin";
const inner = { name: "inner", rules: [{ path: "/pin", value: "${params.code}" }] };

test.each<[string, object]>([
  ["a leaf", { rules: [{ path: "/user[name='a/b']/pin", value: "hunter2" }] }],
  ["a leaf-list entry", { rules: [{ path: "/user/pin[.='hunter2']" }] }],
  ["a key", { rules: [{ path: "/snmp/community[name=hunter2]/access", value: "ro" }] }],
  ["a subtree", { rules: [{ path: "/users", value: { user: [{ name: "a", pin: "hunter2" }] } }] }],
  ["an expression", { rules: [{ path: "/pin", value: "${params.a ? 'hunter2' : params.b}" }] }],
  ["a loop", { rules: [{ path: "/user/pin", for: 'u in [{"p": "hunter2"}]', value: "${u.p}" }] }],
  ["a default", { ...inner, parameters: { properties: { code: { type: "string", default: "hunter2" } } } }],
  ["a default map", { ...inner, parameters: { properties: { user: { default: { code: "hunter2" } } } } }],
  ["a nested parameter", { definitions: [{ definition: "inner", parameters: { code: "hunter2" } }] }],
  [
    "a default that is passed on",
    {
      parameters: { properties: { word: { default: "hunter2" } } },
      definitions: [{ definition: "inner", parameters: { code: "${params.word}" } }],
    },
  ],
  ["a leaf that no device knows", { rules: [{ path: "/x:bgp/x:auth-password", value: "hunter2" }] }],
  ["a resource", { resources: [{ kind: "User", spec: { password: "hunter2" } }] }],
  ["a map in an expression", { rules: [{ path: "/user", value: '${{"password": "hunter2"}}' }] }],
  ["a hash", { rules: [{ path: "/other", value: "$6$hunter2" }] }],
])("a secret in %s is hidden, and its change is visible", (_, document) => {
  const changed: unknown = JSON.parse(JSON.stringify(document).replace("hunter2", "hunter3"));
  const [before, after] = hideSecrets([document, changed], [inner], isPin);
  const text = documentDiff(before, after).join("\n");
  expect(text).not.toContain("hunter");
  expect(text).toMatch(/^-.*\(secret 1\).*\n\+.*\(secret 2\)/mu);
});

test("references to secrets and other values stay readable", () => {
  const document = {
    parameters: { properties: { code: { type: "string", description: "The PIN" }, mtu: { default: 1500 } } },
    rules: [
      { path: "/user[name='${u}']/pin", for: "u in params.users", value: "${params.code}" },
      { path: "/pin", value: { secretRef: "env:PIN" } },
    ],
    definitions: [{ definition: "inner", parameters: { code: "${params.code}", mtu: 9000 } }],
  };
  expect(hideSecrets([document], [inner], isPin)).toEqual([document]);
});

test.each([
  ["snmp-server community kestrel ro ${params.acl}", true],
  ["username ${params.user} secret 0 kestrel role ${params.role}", true],
  ["snmp-server host 192.0.2.1 version 2c kestrel udp-port ${params.port}", true],
  ["snmp-server community ${params.word} ro ${params.acl}", false],
  ["username admin secret sha512 ${params.hash}", false],
  ["snmp-server host 192.0.2.1 vrf mgmt version 2c ${params.word}", false],
  ["neighbor 192.0.2.1 password 7 prefix-${params.word}", false],
  ["set security ike policy p pre-shared-key ascii-text ${params.psk}", false],
  ["set security ike policy p pre-shared-key ascii-text kestrel", true],
  ["set system ntp authentication-key 1 type md5 value ${params.key}", false],
  ["ntp authentication-key 1000 md5 ${params.key}", false],
  ["ntp authentication-key 1000 md5 kestrel ${params.encoding}", true],
  ["standby 1 authentication md5 key-chain ${params.chain}", false],
  ["standby 1 authentication md5 key-chain gateways", false],
  ["set system login password minimum-length ${params.n}", false],
  ["set system login password minimum-length 12", false],
])("the line %j has a literal secret: %s", (lines, expected) => {
  expect(fixedSecrets({ rules: [{ lines }] }, () => true).rules.length > 0).toBe(expected);
});
