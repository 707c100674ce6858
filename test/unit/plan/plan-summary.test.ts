/** The text that a person signs. */
import { describe, expect, it } from "vitest";
import type { Finding } from "../../../plan/finding.ts";
import type { OperationDocument } from "../../../plan/documents/operation-json.ts";
import { linesText } from "../../../client/cli/output/terminal-text.ts";
import { nestedDiff } from "../../../plan/review/nested-diff.ts";
import { diffText } from "../../../plan/review/review-text.ts";
import {
  type PlanHeader,
  type PlanSection,
  type SectionService,
  planHeader,
} from "../../../plan/documents/plan-document.ts";
import { planText } from "../../support/plan-text.ts";
import { lineDiff } from "../../../plan/text/line-diff.ts";
import { cliDiff } from "../../../plan/review/cli-diff.ts";

const none = "0".repeat(64);

function header(change: Partial<PlanHeader> = {}): PlanHeader {
  return planHeader({
    direction: "change",
    policy: "all-or-nothing",
    scope: { kind: "proposal" },
    allowUnrelated: false,
    includeDrift: false,
    approval: { policy: "another-person", approvals: 1, author: "may-not-approve" },
    sections: { r1: none },
    ...change,
  });
}

interface Device {
  readonly name?: string;
  readonly operations?: readonly OperationDocument[];
  readonly services?: readonly SectionService[];
  readonly findings?: readonly Finding[];
}

function section({ name = "r1", operations = [], services = [], findings = [] }: Device): PlanSection {
  const digests = { goalBefore: none, goalAfter: none, observation: none, expectedState: none, moduleSet: none };
  return {
    ...digests,
    format: "tenure-plan-section/1",
    device: `id-${name}`,
    name,
    profile: none,
    datastore: "running",
    defaultsMode: "explicit",
    completeness: "complete",
    operations,
    services,
    impact: { ordinary: operations.length },
    findings,
  };
}

const web = [{ kind: "service-put", service: "web" }] as const;
const mtu = (port: number): OperationDocument => ({
  op: "replace",
  path: `/if:interfaces/interface[name='eth${String(port)}']/mtu`,
  before: 1500,
  after: 9000,
  causes: web,
  impact: "ordinary",
});

describe("the text of a plan", () => {
  it("lists every one of hundreds of operations", () => {
    const operations = Array.from({ length: 300 }, (_, port) => mtu(port));
    operations.push({ ...mtu(0), op: "create", path: "/if:interfaces/interface[name='lo']", after: { name: "lo" } });
    const lines = planText(header(), [section({ operations })]).split("\n");
    expect(lines.at(-2)).toBe("301 changes on 1 device.");
    expect(lines.filter((line) => line.startsWith("  ~ "))).toHaveLength(300);
  });

  it("tells drift that is overwritten, with what goes above it too, from what the device has or lacks already", () => {
    const drift = (op: "delete" | "create", path: string): Finding => ({
      ...{ kind: "drift", scope: "touched", op, path },
      ...(op === "delete" ? { found: "by hand" } : { expected: "x" }),
    });
    const gone = "/if:interfaces/interface[name='eth1']";
    const operations: readonly OperationDocument[] = [
      { op: "delete", path: gone, before: { name: "eth1" }, causes: web, impact: "delete" },
    ];
    const findings = [
      drift("delete", `${gone}/description`),
      drift("delete", "/if:interfaces/interface[name='eth2']/description"),
      drift("create", "/if:interfaces/interface[name='eth3']/description"),
    ];
    const lines = planText(header(), [section({ operations, findings })]).split("\n");
    expect(lines.filter((line) => line.includes("description"))).toMatchInlineSnapshot(`
      [
        "  Already on the device: interfaces interface eth2 description "by hand"",
        "  Already absent from the device: interfaces interface eth3 description",
        "Warning: r1: overwrites an out-of-band change: interfaces interface eth1 description: desired nothing, running "by hand"",
      ]
    `);
  });

  it("names all devices, unread ones too, and the terms of the plan", () => {
    const scope = { kind: "devices", devices: ["r1", "r2", "r3"], paths: ["/if:interfaces"] } as const;
    const plan = header({
      ...{ direction: "enforce", scope, allowUnrelated: true, unread: ["r3"] },
      sections: { r1: none, r2: none },
    });
    expect(
      planText(plan, [section({ name: "r2", operations: [mtu(1)] }), section({ name: "r1" })]),
    ).toMatchInlineSnapshot(`
      "All-or-nothing: if one device fails, the others are rolled back.
      Limited to /if:interfaces.
      Applies even if unrelated configuration changes first.
      Needs 1 approval, not from its author (policy another-person).

      r1 (no changes)

      r2                                                    service web
          interfaces
            interface eth1
        ~     mtu 1500 -> 9000

      Warning: r3: could not be read. Nothing is planned.

      1 change on 1 device.
      "
    `);
  });

  it("tells of each service what it does, what of it goes or stays, and why", () => {
    const path = "/if:interfaces/interface[name='eth0']/mtu";
    const services: readonly SectionService[] = [
      {
        service: "web",
        effect: "put",
        lines: [{ kind: "overrides", path, overridden: "old", before: 1500, after: 9000 }],
      },
      {
        service: "gone",
        effect: "removed",
        lines: [
          { kind: "removed", path: "/if:a", existedSince: 3, existedValue: "x" },
          {
            kind: "kept",
            path,
            value: 9000,
            setBy: "service web",
            reason: "owned",
            keptBy: [{ service: "web", relation: "owns" }],
          },
          { kind: "kept", path: "/if:b", setBy: "import", reason: "referenced", keptBy: [], heldBy: ["/if:c"] },
        ],
      },
    ];
    expect(planText(header(), [section({ operations: [mtu(0)], services })])).toMatchInlineSnapshot(`
      "All-or-nothing: if one device fails, the others are rolled back.
      Needs 1 approval, not from its author (policy another-person).

      r1                                                    service web
          interfaces
            interface eth0
        ~     mtu 1500 -> 9000

        Kept: b (referenced by c)
        Kept: interfaces interface eth0 mtu 9000 (also owned by service web)

      Warning: r1: deletes a, which was "x" before service gone. To get earlier values back, use onRemove: restore.
      Warning: r1: overrides interfaces interface eth0 mtu 1500 of service old.

      1 change on 1 device.
      "
    `);
  });

  it("shows accepted drift as the change of desired state that it is", () => {
    const drift = { kind: "drift", scope: "touched" } as const;
    const findings: readonly Finding[] = [
      { ...drift, op: "create", path: "/if:a", expected: 1 },
      { ...drift, op: "delete", path: "/if:l[k='2']", found: { k: "2", v: true } },
      { ...drift, op: "replace", path: "/if:c", expected: 3, found: 4 },
      { ...drift, op: "move", path: "/if:d[k='1']" },
      { ...drift, scope: "unrelated", op: "replace", path: "/if:e", expected: 5, found: 6 },
    ];
    expect(planText(header({ direction: "accept" }), [section({ findings })])).toMatchInlineSnapshot(`
      "Updates desired state only. Nothing is sent to devices.
      Needs 1 approval, not from its author (policy another-person).

      r1                                                    accepted drift
        - a 1
        + l 2
        +   v true
        ~ c 3 -> 4
        > d 1

        Out-of-band change, not corrected by this plan: e: desired 5, running 6

      4 changes in the desired configuration of 1 device (1 deletion).
      "
    `);
  });
});

describe("an operation", () => {
  const operationLines = (operation) => linesText(diffText(nestedDiff([operation])));

  it("does not repeat the keyword secret before a fingerprint", () => {
    const change = { context: [], before: [], after: ["enable secret secret k1:0123456789ab"], isMove: false };
    expect(cliDiff([change])).toMatchObject([{ text: "enable secret k1:0123456789ab" }]);
  });

  it("lists what an entry brings, level by level, without its keys", () => {
    const after = {
      name: "e0",
      address: ["::1", "::2"],
      ipv4: { on: true, neighbor: [{ ip: "a", mac: "b" }, { ip: "c" }] },
      motd: "one\ntwo\n",
      secret: { keyId: "k1", hmac: "0123456789abcdef" },
    };
    expect(operationLines({ op: "create", path: "/if:l[name='e0']", after })).toMatchInlineSnapshot(`
      "  + l e0
        +   secret secret k1:0123456789ab
        +   address "::1"
        +   address "::2"
        +   ipv4
        +     on true
        +     neighbor
        +       ip "a"
        +       mac "b"
        +     neighbor
        +       ip "c"
        +   motd
        +     | one
        +     | two
      "
    `);
  });

  it("case 36: a value or key can hide nothing and start no line of its own", () => {
    const shown = operationLines({
      op: "replace",
      path: "/if:l[k='a\n+ /if:x']/v",
      before: "\u202eabc",
      after: "a\u001b[2J",
    });
    expect(shown).toMatchInlineSnapshot(`
      "    l "a\\n+ /if:x"
        ~   v "\\u{202e}abc" -> "a\\u001b[2J"
      "
    `);
    const lines = operationLines({ op: "replace", path: "/if:v", before: "a\nb", after: "a\n\u001b[1Ab\r\n" });
    expect(lines).toMatchInlineSnapshot(`
      "  ~ v
            | a
        -   | b (no newline at the end)
        +   | \\u{1b}[1Ab\\r
      "
    `);
  });

  it("shows opaque content by its lines", () => {
    const opaque = (content: string): object => ({ encoding: "xml", content });
    const operation = { op: "replace", path: "/if:x", before: opaque("<a>\n 1\n</a>"), after: opaque("<a>\n 2\n</a>") };
    expect(operationLines(operation as OperationDocument)).toMatchInlineSnapshot(`
      "  ~ x
            | <a>
        -   |  1
        +   |  2
            | </a>
      "
    `);
  });
});

describe("a line diff", () => {
  const text = (...lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("");

  it("shows each change by itself, with a line around it", () => {
    const before = text("a", "b", "c", "d", "e", "f", "g", "h");
    const after = text("a", "B", "c", "d", "e", "f", "h", "i");
    const expected = ["  a", "- b", "+ B", "  c", "  (2 more as before)", "  f", "- g", "  h", "+ i"];
    expect(lineDiff(before, after)).toEqual(expected);
  });

  it("shows blanks at the end of a line, and a text that comes or goes", () => {
    expect(lineDiff(text("a"), text("a "))).toEqual(["- a", "+ a\\u{20}"]);
    expect([lineDiff("", text("a")), lineDiff("a", ""), lineDiff("a", "a\n")]).toEqual([
      ["+ a"],
      ["- a"],
      ["- a (no newline at the end)", "+ a"],
    ]);
  });

  it("takes texts of ten thousand equal lines", () => {
    const many = "x\n".repeat(10_000);
    expect(lineDiff(many, `${many}y\n`)).toEqual(["  (9999 more as before)", "  x", "+ y"]);
    expect(lineDiff(`a\n${many}`, `${many}b\n`)).toEqual(["- a", "  x", "  (9998 more as before)", "  x", "+ b"]);
  });

  it("shows a part with thousands of edits as replaced", () => {
    const lines = lineDiff(`same\n${"a\n".repeat(1001)}`, `same\n${"b\n".repeat(1001)}`);
    expect([lines.length, lines[0], lines[1001], lines[1002]]).toEqual([2003, "  same", "- a", "+ b"]);
  });
});
