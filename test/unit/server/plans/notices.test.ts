/** Which warnings belong to a change, in plans that have their data and in those of earlier releases. */
import { describe, expect, test } from "vitest";
import { headerDocument, planHeader } from "../../../../plan/documents/plan-document.ts";
import { Caches } from "../../../../server/base/caches.ts";
import { asNotices, storedNotices } from "../../../../server/base/stored/notices.ts";
import { changeDigest } from "../../../../server/integrations/ci/change-digest.ts";
import { jsonDigest } from "../../../../server/base/json-digest.ts";
import { changeParts, readPart } from "../../../../server/delivery/plans/carry/change-parts.ts";
import { changeDifferences } from "../../../../server/delivery/plans/carry/compare-changes.ts";
import { parseUnreadChanges } from "../../../../server/base/stored/notices/released-notices.ts";
import { changesShownFor, firstChanges, unreadNotices } from "../../../../server/base/stored/notices/unread-changes.ts";

/** As releases up to 0.26 stored them. */
const RELEASED = {
  request: "r1: VLAN 10 stays with its settings",
  held: "not in this plan: commit 1a2b3c4 (pull request 3), which plan p-7k2m4xqa holds for calendar core. It changes service mtu on r1",
  missedCommit:
    "not in this plan: commit 1a2b3c4, whose plan p-7k2m4xqa is expired. It changes service mtu. To apply it, run: tenure plan refresh p-7k2m4xqa",
  missedLine: 'r1..r3: line 1: "no ntp server 192.0.2.8": it matches no line; the nearest is "ntp server 192.0.2.9".',
  moreLines: "12 more typed lines miss in the same way.",
  missedPlan:
    "r1..r3, sw1: missed plan p-7k2m4xqa, and this plan does not send that change to system contact. To send it, run: tenure plan refresh p-7k2m4xqa",
  latePlan:
    "r1: missed plan p-7k2m4xqa, and this plan does not send that change to system contact. Tenure sends it to r1 automatically. See: tenure plan show p-7k2m4xqa",
  unread: "r1..r3, sw7, in desired state: VLAN 10 is removed.",
  moreChanges: "1,500 more changes not shown; a smaller change shows them.",
  moreEffects: "1 more effect not shown; a smaller change shows them.",
};

const texts = new Map<string, string>();
const context = {
  caches: new Caches(1e6),
  store: {
    documents: { getText: async (digest: string) => texts.get(digest) },
    device: async () => ({ name: "r2" }),
  },
};

function put(document: object | string): string {
  const digest = jsonDigest([document]);
  texts.set(digest, typeof document === "string" ? document : JSON.stringify(document));
  return digest;
}

const WRITES = { device: "d2", put: [], remove: ["/example:vlans"], putLinks: [], removeLinks: [] };

/** A plan for r2, which has no section. `added` are the warnings that planning adds to those of the proposal. */
function stored({ proposal = {}, added = [], contents = undefined, unread = undefined } = {}) {
  const notices = [...(proposal.notices ?? []), ...added];
  const header = planHeader({
    direction: "change",
    policy: "per-device",
    scope: { kind: "proposal" },
    allowUnrelated: false,
    includeDrift: false,
    approval: { policy: "default", approvals: 1, author: "may-approve" },
    sections: {},
    proposal: put(proposal),
    revisionBody: put({ services: [], statuses: [], devices: [WRITES] }),
    ...(unread && { unread }),
    ...(notices.length > 0 && { notices }),
  });
  return { digest: put(headerDocument(header)), contents: contents && put({ options: {}, ...contents }) };
}

const withKind = (kind: string, text: string) => stored({ proposal: storedNotices(asNotices(kind, [text])) });

async function differences(approved, now) {
  return changeDifferences(await changeParts(context, approved), await changeParts(context, now));
}

describe("the warnings of a change", () => {
  test.each(["left-out-commit", "held-plan", "missed-line"])(
    "exclude one of the kind %s, in any wording",
    async (kind) => {
      expect(await differences(stored(), withKind(kind, "reworded"))).toEqual([]);
    },
  );

  test("exclude those that planning adds, in any wording", async () => {
    const added = [RELEASED.missedPlan, RELEASED.latePlan, "reworded"];
    expect(await differences(stored(), stored({ added }))).toEqual([]);
  });

  test.each([RELEASED.request, RELEASED.held])("include one about the request: %s", async (text) => {
    expect(await differences(stored(), withKind("request", text))).toEqual(["it has other warnings"]);
  });

  test("are the same in a plan of an earlier release and in its replacement", async () => {
    const { held, missedCommit, request, missedLine, moreLines, missedPlan } = RELEASED;
    const notices = [held, missedCommit, request, missedLine, moreLines];
    const earlier = stored({ proposal: { notices }, added: [missedPlan] });
    const replacement = withKind("request", request);
    expect(await differences(earlier, replacement)).toEqual([]);
    expect(await differences(earlier, stored())).toEqual(["it has other warnings"]);
    const digestOf = ({ digest }) => changeDigest(context, { header: digest }, "");
    expect(await digestOf(earlier)).toBe(await digestOf(replacement));
  });
});

describe("the changes shown for an unread device", () => {
  const partOf = async (plan) => (await changeParts(context, stored({ unread: ["r2"], ...plan }))).devices.get("d2");
  const unreadChanges = firstChanges([
    { text: "VLAN 10 is removed", devices: ["d1", "d2"] },
    { text: "VLAN 20 is removed", devices: ["d1"] },
  ]);
  const SHOWN = { isPredicted: true, risks: [{ message: "VLAN 10 is removed" }] };

  test("come from the plan's contents, whatever its warnings say", async () => {
    expect(await partOf({ added: ["reworded"], contents: { unreadChanges } })).toMatchObject(SHOWN);
  });

  test.each([{}, undefined])("come from the warnings of an earlier release, with the contents %j", async (contents) => {
    expect(await partOf({ added: [RELEASED.unread], contents })).toMatchObject(SHOWN);
  });

  test("are parsed only for the devices that a released warning names", () => {
    const shown = ["r2", "sw7", "r4", "r2a"].map((name) => parseUnreadChanges([RELEASED.unread], name)?.length);
    expect(shown).toEqual([1, 1, 0, 0]);
  });

  test.each([RELEASED.moreChanges, RELEASED.moreEffects])("are unknown after: %s", async (more) => {
    expect(await partOf({ added: [RELEASED.unread, more] })).toMatchObject({ isPredicted: false, risks: [] });
  });

  test("are unknown if the header has no room for all", () => {
    const many = firstChanges(
      Array.from({ length: 2000 }, (_, vlan) => ({ text: `create vlan ${vlan}`, devices: ["d1"] })),
    );
    expect(changesShownFor(many, "d1")).toBeUndefined();
    const notices = unreadNotices(many, new Map([["d1", "r1"]]));
    expect([notices.length, notices[0]]).toEqual([501, "r1, in desired state: create vlan 0."]);
  });
});

test("a note that effects are not computed is no part of the change", async () => {
  const section = { name: "r2", operations: [], checks: [{ kind: "state" }], services: [], findings: [], impact: {} };
  const digestWith = async (kind) => {
    const effects = kind && [{ kind, message: "text", operations: [] }];
    return (await readPart({ schemaOf: async () => undefined }, { ...section, effects }, undefined)).read;
  };
  expect(await digestWith("unknown")).toBe(await digestWith(undefined));
  expect(await digestWith("VLAN")).not.toBe(await digestWith(undefined));
});
