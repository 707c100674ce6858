import { expect, test } from "vitest";
import { dialectOf } from "../../../../codec/cli/dialect.ts";
import { briefReview } from "../../../../plan/review/brief/brief-review.ts";
import { listOrders, listsToOrder } from "../../../../plan/review/list-orders.ts";
import { editTitle } from "../../../../plan/review/plan-title.ts";
import { reviewPlan } from "../../../../plan/review/review-plan.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

const PATTERNS = `
bgp <as>
  peer <name> %inline
    map {policy:word} <direction>
    password {secret}
    active %toggle
  vlans {numbers}
`;
const { schema } = await cliModel("test/support/cli/other-platform.yaml", [], [PATTERNS]);
const BGP = "/tenure-cli:bgp[as='1']";
const MAP = `${BGP}/peer[name='A']/map[direction='in']`;

function review(fields, header = {}) {
  const empty = { operations: [], services: [], findings: [], impact: {} };
  const section = { name: "r1", moduleSet: "m", completeness: "complete", ...empty, ...fields };
  const orders = { m: listOrders(schema, listsToOrder(section), dialectOf(schema).root) };
  const approval = { policy: "default", approvals: 1, author: "may-approve" };
  return reviewPlan(
    { direction: "change", policy: "all-or-nothing", scope: { kind: "proposal" }, approval, ...header },
    [section],
    undefined,
    orders,
  );
}

function operation(context, before, after) {
  return { op: "delete", path: MAP, causes: [], impact: "ordinary", lines: { context, before, after } };
}

test.each([
  [`${MAP}/policy`, "M", "peer A map M in"],
  [MAP, { direction: "in", policy: "M" }, "peer A map M in"],
  [`${BGP}/peer[name='A']`, undefined, "peer A"],
  [`${BGP}/peer[name='A']/active`, false, "undo peer A active"],
  [`${BGP}/peer[name='A']/password`, { keyId: "k", hmac: "h" }, "peer A password secret k:h"],
  [`${BGP}/vlans/id[.='7']`, undefined, "vlans 7"],
  [`${BGP}/line[text='fast on']`, undefined, "fast on"],
])("a note names %s as a line", (path, value, line) => {
  const lines = [{ kind: "kept", reason: "on-remove-keep", keptBy: [], path, value }];
  expect(review({ services: [{ service: "s", lines }] }).blocks[0].notes).toEqual([
    `Kept: "bgp 1 > ${line}" (onRemove: keep)`,
  ]);
});

test("the warnings about an override name the line", () => {
  const path = `${MAP}/policy`;
  const lines = [{ kind: "overrides", path, overridden: "old", before: "M" }];
  const because = [{ device: "r1", path, required: "M", found: "N" }];
  const affected = [{ service: "old", status: "inconsistent", because }];
  expect(review({ services: [{ service: "s", lines }] }, { affected }).warnings).toEqual([
    'r1: overrides "bgp 1 > peer A map M in" of service old.',
    'service old becomes inconsistent (r1: requires "bgp 1 > peer A map M in", finds "N").',
  ]);
});

test("accepted drift replaces the desired line with the running one", () => {
  const lines = { context: [], before: ["mtu 9000"], after: ["mtu 1500"] };
  const findings = [{ kind: "drift", scope: "touched", op: "replace", path: MAP, lines }];
  expect(review({ findings }, { direction: "accept" }).blocks[0].lines).toMatchObject([
    { kind: "delete", text: "mtu 1500" },
    { kind: "create", text: "mtu 9000" },
  ]);
});

test("writing line by line is a limit of the device, even beside a deletion", () => {
  const write = { protocol: "cli", commitClass: "direct", saving: "saved", sequence: "ordered" };
  const brief = briefReview(review({ write, operations: [operation([], ["ntp a"], [])] }));
  expect(brief.terms).toContain("r1: no automatic rollback; not atomic; no lock.");
  expect(brief.foldedWarnings).toEqual([]);
});

test.each([
  ["switchport access vlan 10", "switchport access vlan 40", "switchport access vlan 10 -> 40"],
  ["description to core 1", "description to core 2", "description to core 1 -> to core 2"],
  ["ip address 10.0.0.1/24", "ip address 10.0.0.1/24 secondary", "ip address 10.0.0.1/24 -> 10.0.0.1/24 secondary"],
  ["no cdp enable", "cdp enable", "no cdp enable -> cdp enable"],
])("%s and its replacement are one line", (before, after, text) => {
  const { blocks } = briefReview(review({ operations: [operation(["bgp 1", "vrf A"], [before], [after])] }));
  expect(blocks[0].lines).toMatchObject([
    { kind: "context", text: "bgp 1 > vrf A" },
    { kind: "update", text },
  ]);
});

test("the commands are left to the full review only if they say no more than the diff", () => {
  const operations = [operation(["port e1"], ["mtu 1500"], ["mtu 9000"])];
  const titles = (...commands) =>
    briefReview(review({ operations, cli: { commands, warnings: [] } })).blocks.map(({ title }) => title);
  expect(titles("port e1", " mtu 9000", " exit")).toEqual(["r1"]);
  expect(titles("port e1", " no mtu", " mtu 9000", " exit")).toEqual(["r1", "Commands for r1"]);
});

test("the title of an edit names its line, or the blocks of several", () => {
  const set = operation(["port e1"], ["mtu 1500"], ["mtu 9000"]);
  const removal = operation([], ["bgp 1", " vlans 7"], []);
  expect(editTitle([set])).toBe("set port e1 > mtu 9000");
  expect(editTitle([removal])).toBe("delete bgp 1");
  expect(editTitle([operation(["port e1"], ["shutdown"], [])])).toBe("delete shutdown from port e1");
  expect(editTitle([set, set, removal, operation([], [], ["ntp a"])])).toBe("change port e1, bgp 1 and 1 more");
  expect(editTitle([set, removal])).toBe("set port e1 > mtu 9000; delete bgp 1");
});

test.each([
  ["username noc secret secret 8383aa:0123456789ab", "username noc secret (secret)"],
  ["snmp-server community secret 8383aa:0123456789ab RO", "snmp-server community (secret)"],
  ["tacacs-server key word", "tacacs-server key (secret)"],
  ["door secret 8383aa:0123456789ab open", "door (secret)"],
])("a title has neither the secret of %j nor its fingerprint", (line, shown) => {
  const set = operation([], [], [line]);
  expect(editTitle([set])).toBe(`set ${shown}`);
  expect(editTitle([set, set, set, set])).toBe(`change ${shown}`);
  expect(editTitle([operation([line], [], ["port 49"])])).toBe(`set ${shown} > port 49`);
});
