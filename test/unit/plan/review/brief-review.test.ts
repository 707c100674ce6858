import { expect, test } from "vitest";
import { linesText } from "../../../../client/cli/output/terminal-text.ts";
import { briefReview } from "../../../../plan/review/brief/brief-review.ts";
import { reasonsByCause } from "../../../../plan/review/brief/stale-reasons.ts";
import { defaultTitle, editTitle } from "../../../../plan/review/plan-title.ts";
import { notCorrectedBlocks } from "../../../../plan/review/services/difference-text.ts";
import { pulledOverrides } from "../../../../plan/review/brief/pulled-overrides.ts";
import { reviewPlan } from "../../../../plan/review/review-plan.ts";
import { reviewText } from "../../../../plan/review/review-text.ts";
import { clipped } from "../../../../plan/text/value-text.ts";
import { previewReport } from "../../../../server/integrations/ci/report-text.ts";
import { deviceReason, reasonMessages } from "../../../../plan/review/reason.ts";

const TERMS = { direction: "change", policy: "all-or-nothing", scope: { kind: "proposal" } };
const upTo = (count) => Array.from({ length: count }, (_, index) => index + 1);
const leaf = (port, name = "mtu") => `/net:ports/port[name='e${port}']/${name}`;
const lines = (port, more) => ["mtu", "speed", "vlan", "name"].map((name) => ({ path: leaf(port, name), ...more }));
const change = (service, more) => ({
  ...{ op: "replace", path: leaf(1), before: 1500, after: 9000, impact: "ordinary" },
  ...{ causes: [{ kind: "service-put", service }], ...more },
});

/** Twelve devices with eight new services each. `first` replaces fields of the first section. */
function adoption(first = {}, header = {}) {
  const sections = upTo(12).map((n) => ({
    ...{ name: `r${n}`, operations: [], findings: [], impact: {}, completeness: "complete" },
    services: upTo(8).map((port) => ({ service: `r${n}-e${port}`, lines: lines(port, { kind: "taken" }) })),
    ...(n === 1 && first),
  }));
  const instances = sections.flatMap(({ name }) =>
    upTo(8).map((port) => ({
      service: `${name}-e${port}`,
      after: { definition: "port 1", parameters: { port, exclusive: port < 3 }, targets: [name] },
      fields: port === 1 ? [{ name: "team", after: "core" }] : [],
    })),
  );
  const approval = { policy: "default", approvals: 1, author: "may-approve" };
  return reviewPlan({ ...TERMS, approval, revisionBody: "b", instances, ...header }, sections);
}

const brief = (review) => linesText(reviewText(briefReview(review, "--full")));

test("case 370: the comment of an adoption opens with its verdict and fits in 40 lines", () => {
  const { text } = previewReport(
    { id: "j-1", directory: "net", commit: { id: "a".repeat(40) } },
    { review: adoption(), digest: "d", limit: 65_000 },
    { outdated: [], blockers: [], moves: [], changes: [], verdict: { description: "Waiting", notes: [] } },
  );
  expect(text.split("\n").length).toBeLessThan(40);
  expect(text).toMatch(/^## .*\n\n\*\*No device changes\./u);
  for (const part of ["96 services on r1..r12", "team core (12 services)", "384 nodes in 96 objects", "ci show j-1"])
    expect(text).toContain(part);
  expect(text).toContain("exclusive true (24 services)");
  expect(linesText(reviewText(adoption())).match(/takes ownership/gu)).toHaveLength(384);
});

test("services that only move to another origin are counted, and one with another change is listed", () => {
  const state = (port) => ({ definition: "port 1", parameters: { port }, targets: ["r1"] });
  const fields = [{ name: "origin", before: `"/${"long/".repeat(30)}"`, after: '"lab/net"' }];
  const instances = upTo(6).map((n) => ({ service: `s${n}`, before: state(n), after: state(Math.max(n, 2)), fields }));
  const text = brief(adoption({}, { instances }));
  expect(text).toMatch(/~ service s1\n.*port 1 -> 2\n.*origin.*\n.*~ 5 services\n.*origin .* -> "lab\/net"/u);
  expect(text).not.toContain("service s2");
});

test("a service that writes, or may write, is not counted as adopted", () => {
  const operations = [change("r1-e1")];
  expect(brief(adoption({ operations }))).toMatch(/\+ service r1-e1\n[^]*\+ 95 services[^]*mtu 1500 -> 9000/u);
  expect(brief(adoption({ operations, services: [] }))).toContain("88 services on r2..r12");
  expect(brief(adoption({}, { unread: ["r1"] }))).toMatch(/88 services on r2\.\.r12[^]*r1: could not be read/u);
});

test("kept nodes are counted; deletions and overrides are not", () => {
  const kept = lines(1, { kind: "kept", reason: "owned", keptBy: [{ service: "new", relation: "owns" }] });
  const lost = [...lines(2, { kind: "removed", unowned: true }), ...lines(3, { kind: "overrides", overridden: "x" })];
  const text = brief(adoption({ services: [{ service: "old", lines: [...kept, ...lost] }] }));
  expect(text).toContain("r1: Kept for service new: 4 nodes in 1 object (port e1)");
  expect(text.match(/^Warning: r1: (also deletes|overrides)/gmu)).toHaveLength(5);
  expect(text).toMatch(/also deletes ports port e2 mtu, .* name, .* speed, .* vlan, which no service owns/u);
});

test("a missing rollback timer is a warning only beside a change that may cut management access", () => {
  const write = { protocol: "restconf", commitClass: "direct", saving: "saved" };
  const shown = (impact) => brief(adoption({ write, operations: [change("r1-e1", { impact })] }));
  expect(shown("ordinary")).toContain("\nr1: no automatic rollback.");
  expect(shown("ordinary")).not.toContain("Warning");
  for (const impact of ["management-path", "whole-device", "session-reset"])
    expect(shown(impact)).toContain("Warning: r1: no automatic rollback");
  const operations = [change("r1-e1", { op: "delete", after: undefined })];
  expect(brief(adoption({ write, operations }))).not.toContain("Warning");
  const findings = [{ kind: "management-path-unknown", path: "/", missing: ["address"] }];
  expect(brief(adoption({ write, operations, findings })).match(/^Warning: r1: \w+ \w+/gmu)).toEqual([
    "Warning: r1: cannot identify",
    "Warning: r1: no automatic",
  ]);
});

test("a node that cannot be compared is stated if the plan writes it", () => {
  const findings = [1, 2].map((port) => ({ kind: "unverifiable", path: leaf(port), reason: "secret-text" }));
  const review = adoption({ operations: [change("r1-e1")], findings });
  expect(brief(review).match(/Not compared: \S+ \S+ \S+/gu)).toEqual(["Not compared: ports port e1"]);
  expect(linesText(reviewText(review)).match(/Not compared/gu)).toHaveLength(2);
});

test.each([
  [{ kind: "unverifiable", reason: "opaque-encoding" }, "Not compared"],
  [{ kind: "left-alone", reason: "reserved" }, "reserved by the device"],
])("a desired node that is not sent stays in the brief form: %j", (finding, text) => {
  const review = adoption({ operations: [change("r1-e1")], findings: [{ ...finding, path: leaf(2) }] });
  expect(brief(review)).toContain(text);
});

test.each([
  [leaf(1, "enabled"), false, "set ports port e1 enabled false"],
  [leaf(1, "description"), "desk 4", 'set ports port e1 description "desk 4"'],
  [leaf(1, "password"), "word", "set ports port e1 password"],
  [leaf(1, "log"), "ftp://noc:word@192.0.2.1/", "set ports port e1 log"],
  ["/net:archive/site[url='ftp://noc:word@192.0.2.1/']/daily", true, "set archive site daily true"],
  [leaf(1, "key"), { secret: "k:abababababab" }, "set ports port e1 key"],
  ["/net:snmp/community[name='word']/access", "ro", 'set snmp community access "ro"'],
  ["/net:snmp/community[index='word']/access", "ro", 'set snmp community access "ro"'],
])("the title of an edit of %s has its value, unless that may be a secret", (path, after, title) => {
  expect(editTitle([change("s", { path, after })])).toBe(title);
});

test("the title of many edits has every key of a long entry", () => {
  const port = "/net:settings/interface-configuration[active='act'][interface-name='HundredGigE0/0/1/0.200']";
  const edits = ["a", "b", "c", "d"].map((name) => change("s", { path: `${port}/${name}`, after: "a" }));
  expect(editTitle(edits)).toBe("change interface-configuration act HundredGigE0/0/1/0.200");
});

test("the title of many edits names their objects, and never the root of the configuration", () => {
  const paths = ["system/host-name", "policy[name='p']/term", "policy[name='p']/then", "snmp/contact"];
  const edits = paths.map((path) => change("s", { path: `/net:configuration/${path}`, after: "a" }));
  expect(editTitle(edits)).toBe("change system host-name, policy p and 1 more");
  expect(editTitle(edits.slice(0, 2))).toBe('set system host-name "a"; set policy p term "a"');
});

test.each([
  [undefined, { servers: [{ address: "192.0.2.1" }] }, 'create service s (servers "192.0.2.1")'],
  [undefined, { source: { vrf: "oob" }, servers: [] }, 'create service s (source.vrf "oob")'],
  [{ vlans: [10] }, { vlans: [10, 20] }, 'update service s (vlans "10" -> "10, 20")'],
  [undefined, { users: [{ password: 1234 }] }, "create service s"],
  [undefined, { code: { keyId: "k", hmac: "ab".repeat(32) } }, "create service s"],
])("the title of a service that goes from %j to %j has values, and no JSON or secret", (from, to, title) => {
  const state = (parameters) => parameters && { definition: "NTP 1", targets: ["r1"], parameters };
  const instances = [{ service: "s", before: state(from), after: state(to) }];
  expect(defaultTitle({ scope: { kind: "proposal" }, direction: "change", instances })).toBe(title);
});

test.each([
  [{ path: leaf(1, "shutdown"), requirement: "absent" }, "ports port e1 is shut down, but its file says enabled"],
  [{ path: leaf(1, "enabled"), required: true, found: false }, "ports port e1 is shut down, but its file says enabled"],
  [{ path: leaf(1, "shutdown"), requirement: "present" }, "ports port e1 is enabled, but its file says shut down"],
  [{ path: leaf(1), required: 9000 }, "ports port e1 mtu is not set, but its file says 9000"],
  [{ path: leaf(1, "lldp"), requirement: "absent" }, "ports port e1 lldp is configured, but its file rules it out"],
])("an override is stated as a fact about the network: %j", (fields, text) => {
  const [{ notes }] = notCorrectedBlocks({
    notCorrected: [{ service: "s", reason: "override", devices: ["r1"], ...fields }],
  });
  expect(notes[0]).toContain(`service s on r1: ${text},`);
});

test.each([
  [["net/network"], "tenure pull network"],
  [["/srv/net/ams", "/srv/net/fra"], "tenure pull /srv/net/ams; tenure pull /srv/net/fra"],
])("an override comes with the pull of the directories %j", (directories, command) => {
  const notCorrected = [{ service: "s", reason: "override", path: leaf(1), required: 9000 }];
  const [{ notes }] = notCorrectedBlocks({ notCorrected, directories });
  expect(notes).toContain(`To keep the present state, write it into the files: ${command}`);
});

test("an adoption shows the text of unrelated documents, and of a rule that may replace another", () => {
  const put = (name) => ({ name, version: "1", effect: "put", diff: [`+text of ${name}`] });
  const shown = (...definitions) => brief(adoption({}, { definitions })).match(/(?<=text of ).*/gu);
  const unrelated = ["definition.other", "config.fast", "pool.vlans"];
  expect(shown(...["definition.port", "compliance.ntp", ...unrelated].map(put))).toEqual(unrelated);
  expect(shown(put("compliance.ntp"), { name: "compliance.old", effect: "removed" })).toEqual(["compliance.ntp"]);
});

test("undone reverts share a warning, and undone overrides do not", () => {
  const undone = (reason) => upTo(6).map((n) => ({ service: `s${n}`, reason, path: leaf(n) }));
  expect(adoption({}, { undone: undone("revert") }).foldedWarnings).toHaveLength(1);
  expect(adoption({}, { undone: undone("override") }).foldedWarnings).toHaveLength(6);
});

test("a clipped name does not read as another name", () => {
  expect(clipped("delete eth10 and eth11", 11)).toBe("delete eth1...");
  expect(clipped("delete eth10", 11)).toBe("delete eth10");
});

test("stale reasons are stated by cause, and a reason without a known cause stays", () => {
  const nodes = ["r1", "r2"].map((name) => deviceReason("desired-changed", name, "in any words"));
  const others = [
    deviceReason("running-changed", "r1", "r1 differs at /x"),
    { code: "stale", message: "the desired configuration of r1 changed; and 3 more" },
  ];
  const later = [
    { label: "plan p-1", devices: ["r1", "r2"], isSent: false },
    { label: "plan p-2", devices: ["r3"], isSent: true },
  ];
  expect(reasonsByCause([...nodes, ...others], later)).toEqual([
    "plan p-1 changed the desired state of r1, r2",
    ...reasonMessages(others),
  ]);
  expect(reasonsByCause([...nodes, { code: "omitted", message: "and 3 more" }])).toEqual([
    "the desired state of r1, r2 changed",
    "and 3 more",
  ]);
});

test("a leaf of type empty has no value in a warning", () => {
  const path = leaf(1, "disable");
  const overrides = { kind: "overrides", path, overridden: "desk", before: [null] };
  const because = [{ device: "r2", path, reason: "overridden", required: [null] }];
  const review = adoption(
    { services: [{ service: "edit", lines: [overrides] }] },
    { affected: [{ service: "desk", status: "inconsistent", because }] },
  );
  expect(review.warnings).toEqual([
    "r1: overrides ports port e1 disable of service desk.",
    "service desk becomes inconsistent (r2: requires ports port e1 disable, finds nothing).",
  ]);
});

test("a pull corrects only overrides of services that have a file in its origin", () => {
  const broken = (service, file, reason) => ({ service, status: "inconsistent", file, because: [{ reason }] });
  const affected = [
    broken("port", "net/a/r1.yaml", "overridden"),
    broken("elsewhere", "net/ab/r1.yaml", "overridden"),
    broken("typed", undefined, "overridden"),
    broken("dependent", "net/a/r1.yaml", "missing"),
  ];
  expect(pulledOverrides({ header: { affected }, sections: [] }, ["net/a"])).toEqual(["port"]);
});
