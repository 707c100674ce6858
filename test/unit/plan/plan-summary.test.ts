/** The text that a person signs. */
import { describe, expect, it } from "vitest";
import type { Finding } from "../../../plan/finding.ts";
import type { OperationDocument } from "../../../plan/documents/operation-json.ts";
import { operationLines } from "../../../plan/text/operation-text.ts";
import {
  type PlanHeader,
  type PlanSection,
  type SectionService,
  planHeader,
} from "../../../plan/documents/plan-document.ts";
import { summarisePlan } from "../../../plan/text/summarise-plan.ts";
import { lineDiff } from "../../../plan/text/value-text.ts";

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
  it("keeps an overview of hundreds of like operations, and lists every one of them", () => {
    const operations = Array.from({ length: 300 }, (_, port) => mtu(port));
    operations.push({ ...mtu(0), op: "create", path: "/if:interfaces/interface[name='lo']", after: { name: "lo" } });
    const lines = summarisePlan(header(), [section({ operations })]).split("\n");
    expect(lines.slice(3, 9)).toEqual([
      "device r1: 301 operations: 301 ordinary",
      "  because of service web",
      "    300 x ~ /if:interfaces/interface/mtu: 1500 -> 9000",
      "      1 x + /if:interfaces/interface",
      "    all of them:",
      "    ~ /if:interfaces/interface[name='eth0']/mtu: 1500 -> 9000",
    ]);
    expect(lines.filter((line) => line.startsWith("    ~ "))).toHaveLength(300);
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
    const lines = summarisePlan(header(), [section({ operations, findings })]).split("\n");
    expect(lines.slice(lines.indexOf("  findings") + 1, -1)).toEqual([
      `    drift that this plan overwrites: ${gone}/description: expected nothing, found "by hand"`,
      `    the device has it already: /if:interfaces/interface[name='eth2']/description: "by hand"`,
      "    the device lacks it already: /if:interfaces/interface[name='eth3']/description",
    ]);
  });

  it("begins with all devices, those that were not read too, and what holds for the whole plan", () => {
    const scope = { kind: "devices", devices: ["r1", "r2", "r3"], paths: ["/if:interfaces"] } as const;
    const plan = header({
      ...{ direction: "enforce", scope, allowUnrelated: true, unread: ["r3"] },
      sections: { r1: none, r2: none },
    });
    expect(summarisePlan(plan, [section({ name: "r2", operations: [mtu(1)] }), section({ name: "r1" })])).toBe(
      `drift: the device gets the desired configuration, all-or-nothing
only at and below /if:interfaces
applies even if unrelated configuration changes until then
r3 could not be read: nothing is planned for it
needs 1 approval, not by its author (policy another-person)

r1: no operations
r2: 1 operation: 1 ordinary

device r1: no operations

device r2: 1 operation: 1 ordinary
  because of service web
    ~ /if:interfaces/interface[name='eth1']/mtu: 1500 -> 9000
`,
    );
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
    expect(summarisePlan(header(), [section({ operations: [mtu(0)], services })])).toContain(`
  because of service web
    ~ ${path}: 1500 -> 9000
    overrides old: ${path}: 1500 -> 9000
  removal of service gone: no operation for it alone
    goes: /if:a, existed before the service since revision 3 with value "x"
    stays: ${path} at 9000, set by service web: web owns it
    stays: /if:b, set by import: referred to by /if:c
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
    expect(summarisePlan(header({ direction: "accept" }), [section({ findings })])).toContain(`
device r1: 4 changes of desired state
  desired state before -> after
    - /if:a: 1
    + /if:l[k='2']
        v: true
    ~ /if:c: 3 -> 4
    > /if:d[k='1']
  findings
    unrelated drift, left alone: /if:e: expected 5, found 6
`);
  });
});

describe("an operation", () => {
  it("lists what an entry brings, level by level, without its keys", () => {
    const after = {
      name: "e0",
      address: ["::1", "::2"],
      ipv4: { on: true, neighbor: [{ ip: "a", mac: "b" }, { ip: "c" }] },
      motd: "one\ntwo\n",
      secret: { keyId: "k1", hmac: "0123456789abcdef" },
    };
    expect(operationLines({ op: "create", path: "/if:l[name='e0']", after })).toEqual([
      "+ /if:l[name='e0']",
      '    address: ["::1","::2"]',
      "    ipv4",
      "      on: true",
      "      neighbor",
      '        ip: "a"',
      '        mac: "b"',
      "      neighbor",
      '        ip: "c"',
      "    motd:",
      "      one",
      "      two",
      "    secret: secret k1:0123456789ab",
    ]);
  });

  it("case 36: a value or key can hide nothing and start no line of its own", () => {
    const shown = operationLines({
      op: "replace",
      path: "/if:l[k='a\n+ /if:x']/v",
      before: "\u202eabc",
      after: "a\u001b[2J",
    });
    expect(shown).toEqual(['~ /if:l[k=\'a\\n+ /if:x\']/v: "\\u{202e}abc" -> "a\\u001b[2J"']);
    const lines = operationLines({ op: "replace", path: "/if:v", before: "a\nb", after: "a\n\u001b[1Ab\r\n" });
    expect(lines.join("|")).toBe("~ /if:v|      a|    - b (no newline at the end)|    + \\u{1b}[1Ab\\r");
  });

  it("shows opaque content by its lines", () => {
    const opaque = (content: string): object => ({ encoding: "xml", content });
    const operation = { op: "replace", path: "/if:x", before: opaque("<a>\n 1\n</a>"), after: opaque("<a>\n 2\n</a>") };
    expect(operationLines(operation as OperationDocument)).toEqual([
      "~ /if:x",
      "      <a>",
      "    -  1",
      "    +  2",
      "      </a>",
    ]);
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
    expect(lineDiff(`a\n${many}`, `${many}b\n`).filter((line) => line.startsWith("-"))).toHaveLength(10_001);
  });
});
