import { describe, expect, test } from "vitest";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { resolveTargets } from "../../../services/documents/targets.ts";
import { selects } from "../../../analysis/health/assign-checks.ts";
import { OwnershipStory } from "../../support/ownership-story.ts";
import { valueOf } from "../../support/results.ts";

describe("selectors in targets", () => {
  const devices = [
    { name: "l1", labels: { role: "leaf", site: "ams" } },
    { name: "l2", labels: { role: "leaf", site: "fra" } },
    { name: "s1" },
  ];
  const position = { source: "t.yaml", line: 4, column: 11 };
  const resolve = (...names: readonly string[]) =>
    resolveTargets({ targets: names.map((name) => ({ name, position })) }, devices);

  test.each([
    [["role=leaf, site!=ams"], "l2"],
    [["site in (ams, fra),l*"], "l1 l2"],
    [["site notin (ams)"], "l2 s1"],
    [["role!=*"], "s1"],
    [["s1, l2"], "l2 s1"],
    [["l*,*2"], "l2"],
    [["l2", "role=leaf"], "l2 l1"],
  ])("%j selects %s", (targets, names) => {
    expect(
      valueOf(resolve(...targets))
        .targets.map(({ name }) => name)
        .join(" "),
    ).toBe(names);
  });

  test("a negated label still applies to a single device without it", () => {
    expect(selects("role!=leaf", { name: "s1" })).toBe(true);
  });

  test.each([
    ["role=laef", "selector-empty"],
    ["constructor=*", "selector-empty"],
    ["rol!=spine", "selector-label"],
    ["role=leaf,sit notin (ams)", "selector-label"],
    ["role=leaf,", "selector-syntax"],
    ["l1,l9", "selector-empty"],
    ["l1,", "selector-syntax"],
    ["l1,s*", "selector-syntax"],
    ["l1,l2,site=ams", "selector-syntax"],
    ["role=leaf site=ams", "selector-syntax"],
  ])("%s is one error with its location", (selector, code) => {
    expect(resolve(selector)).toMatchObject({ diagnostics: [{ code, places: [{ position }] }] });
  });

  test("an unquoted selector with a comma does not become a union", () => {
    const text = "{kind: service, name: s, definition: d, targets: [role=leaf,site=ams]}";
    const { instances } = valueOf(readSubmission([{ name: "t.yaml", text }]));
    expect(instances.map((each) => resolveTargets(each, devices))).toMatchObject([
      { diagnostics: [{ code: "selector-syntax" }] },
    ]);
  });
});

describe("case 156: common mistakes get a remedy", () => {
  const text = `kind: definition
name: d
version: 1
parameters: {properties: {up: {type: boolean}, host: {type: string}}}
rules:
  - {path: /system/hostname, value: x}
---
kind: service
name: s
definition: d
targets: [r1]
parameters: {up: true, host: h}
`;

  test.each([
    ["value: x", "value: ${params.host}", "in quotes"],
    ["value: x", "value: {{ host }}", "${..}"],
    ["/system/hostname", "/vlans/vlan[id=1]/name", "path in quotes"],
    ["{path: /system/hostname, value: x}", "path: /system/hostname\n    value: ${params.up ? 1 : 2}", "in quotes"],
    ["value: x", "value: '${\"v\" + 1}'", "string(..)"],
    ["value: x", "value: '${device.vars.x}'", "vars.NAME"],
    ["value: x", "value: x, when: '${params.up}'", "without ${..}"],
    ["value: x", "value: x, for: 'n in ${range(2)}'", "without ${..}"],
    ["value: x", "value: x, when: 'params.up and true'", "&&"],
    ["value: x", "value: x, when: 'params.host = \"a and b\"'", "=="],
    ["value: x", "value: x, when: 'params.up\u00a0== true'", "no-break"],
    ["value: x", "state: absent", "absent: true"],
    ["value: x", "value: null", "absent: true"],
    ["up: true", "up: yes", "true or false"],
    ["host: h", "host: 100", "quotes"],
    ["kind: ", "kind:\u00a0", "U+00A0"],
    ["version", "\u200bversion", "U+200B"],
    ["kind: ", "```yaml\nkind: ", "Markdown code fence"],
  ])("%s written as %s", (right, wrong, remedy) => {
    const result = new OwnershipStory().proposeText("t.yaml", text.replace(right, wrong));
    expect(result.kind === "error" && result.diagnostics.map(formatDiagnostic)).toEqual([
      expect.stringContaining(remedy),
    ]);
  });

  test("quoted Jinja is accepted with a warning", () => {
    const files = [{ name: "t.yaml", text: text.replace("value: x", 'value: "{{ params.host }}"') }];
    expect(readSubmission(files)).toMatchObject({ warnings: [{ code: "template-jinja" }] });
  });
});
