/** An approval covers the effects of a change, whatever words its plan has for them. */
import { expect, onTestFinished, test } from "vitest";
import { defaultState } from "../../../../analysis/health/plan-state.ts";
import { SMALL_MODULES } from "../../../../bench/plan/small-modules.ts";
import { coded } from "../../../../model/coded-text.ts";
import { storedNotes } from "../../../../plan/documents/cli-notes.ts";
import { headerDocument, sectionDocument } from "../../../../plan/documents/plan-document.ts";
import { revisionBody } from "../../../../server/base/stored/stored-plan.ts";
import { changeParts } from "../../../../server/delivery/plans/carry/change-parts.ts";
import { requestedCheck } from "../../../../server/delivery/plans/carry/check-terms.ts";
import { explainedDifferences } from "../../../../server/delivery/plans/carry/explain-differences.ts";
import { unreadEffects } from "../../../../server/delivery/plans/planning/unread-effects.ts";
import { changeDigest, differencesFromShown, shownChange } from "../../../../server/integrations/ci/change-digest.ts";
import { serverContext } from "../../../../server/inventory/server-context.ts";
import { jsonTree } from "../../../support/json-tree.ts";
import { DEVICE, PlanningLab } from "../../../support/planning-lab.ts";
import { resource } from "../../../support/resources/lab.ts";

const config = { name: "eth0", type: "ethernetCsmacd", enabled: "true" };
const yaml = JSON.stringify(resource("Interface", "port", { name: "eth0", enabled: false }));

async function shutPort() {
  const lab = await PlanningLab.open({ modules: SMALL_MODULES }, (schema) =>
    jsonTree(schema, { "openconfig-interfaces:interfaces": { interface: [{ name: "eth0", config }] } }),
  );
  onTestFinished(() => lab.close());
  const context = serverContext({ store: lab.store, registry: lab.registry });
  return { lab, context, ...(await lab.plan({ kind: "put", yaml })) };
}

/** Stores variants of the plan, whose sections have other members. */
async function variants() {
  const { lab, context, header, section } = await shutPort();
  const { documents } = lab.store;
  const planWith = async (members: object, terms: object = {}) => {
    const sections = { [DEVICE]: await documents.put(sectionDocument({ ...section, ...members })) };
    return { header: await documents.put(headerDocument({ ...header, ...terms, sections })) };
  };
  const partsOf = ({ header: digest, contents }) => changeParts(context, { digest, contents });
  const differences = async (approved, now) =>
    explainedDifferences(context, await partsOf(approved), await partsOf(now));
  const covers = async (approved: object, now: object = {}) =>
    (await differences(await planWith(approved), await planWith(now))).length === 0;
  const effectWith = (members: object) => ({ effects: section.effects.map((each) => ({ ...each, ...members })) });
  return { context, header, section, planWith, differences, covers, effectWith };
}

const REWORDED = { message: "eth0 goes down" };

test("other words for an effect or a warning keep the change digest and the approval, and other values do not", async () => {
  const { context, section, planWith, differences, effectWith } = await variants();
  expect(section.effects).toMatchObject([{ code: "shut-down", values: ["eth0"], message: "eth0 is shut down" }]);
  // The change digest covers a section only if desired state does not predict its operations.
  const unpredicted = { revisionBody: undefined };
  const noteWith = (list: string, members: object) => {
    const note = { ...coded("shadowed-entry", ["20", "10"], "20 can never match"), ...members };
    return { cli: { commands: [], ...storedNotes({ unsure: [], warnings: [], [list]: [note] }) } };
  };
  for (const variant of [effectWith, (each) => noteWith("warnings", each), (each) => noteWith("unsure", each)]) {
    const approved = await planWith(variant({}), unpredicted);
    const outcomes = [];
    for (const members of [REWORDED, { values: ["eth1"] }, { code: "other" }]) {
      const now = await planWith(variant(members), unpredicted);
      outcomes.push({
        digest: (await changeDigest(context, approved, "")) === (await changeDigest(context, now, "")),
        approval: (await differences(approved, now)).length === 0,
      });
    }
    expect(outcomes).toEqual([true, false, false].map((isKept) => ({ digest: isKept, approval: isKept })));
  }
});

test("the approval of an unread device covers other words for its effects, and no other values", async () => {
  const { context, header, section, planWith, differences, effectWith } = await variants();
  const { documents } = context.store;
  const body = await revisionBody(context.store, header.revisionBody);
  const { changes: unreadChanges } = await unreadEffects(context, [{ device: DEVICE }], body);
  const approved = {
    header: await documents.put(headerDocument({ ...header, sections: {}, unread: [section.name] })),
    contents: await documents.put(JSON.stringify({ options: { stateCheck: "off" }, unreadChanges })),
  };
  expect(await differences(approved, await planWith(effectWith(REWORDED)))).toEqual([]);
  expect(await differences(approved, await planWith(effectWith({ values: ["eth1"] })))).toEqual([
    `${section.name}: the read shows further effects: eth0 is shut down`,
  ]);
});

test("an approval covers a weaker class or a warning less, but no stronger class and no further effect", async () => {
  const { section, covers } = await variants();
  const stronger = { operations: section.operations.map((each) => ({ ...each, impact: "session-reset" })) };
  const cliWith = (...warnings) => ({ cli: { commands: [], ...storedNotes({ unsure: [], warnings }) } });
  expect({
    weakerNow: await covers(stronger),
    strongerNow: await covers({}, stronger),
    warningLess: await covers(cliWith(coded("emptied-list", ["A"], "A is empty")), cliWith()),
    furtherEffect: await covers({ effects: [] }),
  }).toEqual({ weakerNow: true, strongerNow: false, warningLess: true, furtherEffect: false });
});

test("an approval of release 0.30 covers the same effects, although its plan has only sentences or missed one", async () => {
  const { context, section, covers, effectWith } = await variants();
  const { effects, operations } = section;
  const released = (members: object) => ({ hasCodes: undefined, ...members });
  const sentences = effectWith({ ...REWORDED, code: undefined, values: undefined });
  const unchanged = JSON.parse(await context.read(section.observation)).content;
  const warning = coded("emptied-list", ["A"], "A is empty");
  const warned = { cli: { commands: [], ...storedNotes({ unsure: [], warnings: [warning] }) } };
  const oldWarning = (text: string) => released({ ...sentences, cli: { commands: [], unsure: [], warnings: [text] } });

  expect({
    reworded: await covers(released(sentences)),
    notFoundThen: await covers(released({ effects: [], impact: { ordinary: operations.length } })),
    otherEffects: await covers(released({ effects: [], expectedState: unchanged })),
    newGap: await covers(released(sentences), { effects: [...effects, { kind: "gap", ...warning, operations: [] }] }),
    sameWarning: await covers(oldWarning("A is empty"), warned),
    otherWarning: await covers(oldWarning("B is empty"), warned),
  }).toEqual({
    reworded: true,
    notFoundThen: true,
    otherEffects: false,
    newGap: false,
    sameWarning: true,
    otherWarning: false,
  });
});

test("the approval of a procedure covers other words in its steps, but no other steps or effects", async () => {
  const { lab, context, header, section } = await shutPort();
  const { documents } = lab.store;
  const procedureWith = async (members: object, label = "shut") => {
    const sections = { [DEVICE]: await documents.put(sectionDocument({ ...section, ...members })) };
    const steps = [{ kind: "change", label, plan: await documents.put(headerDocument({ ...header, sections })) }];
    const procedure = { name: "drain", onFailure: "stop", revertSeconds: 0, rounds: [{ steps }] };
    return changeParts(context, {
      digest: await documents.put(headerDocument({ ...header, sections: {}, procedure })),
    });
  };
  const now = await procedureWith({});
  const differences = async (members: object, label?: string) =>
    explainedDifferences(context, await procedureWith(members, label), now);
  const reworded = { effects: section.effects.map((each) => ({ ...each, message: "eth0 goes down" })) };
  const unchanged = JSON.parse(await context.read(section.observation)).content;

  expect((await procedureWith(reworded)).common).toEqual(now.common);
  expect(await differences({ hasCodes: undefined, effects: [] })).toEqual([]);
  expect(await differences({ effects: [] })).toEqual(["it has other steps"]);
  expect(await differences(reworded, "other")).toEqual(["it has other steps"]);
  expect(await differences({ hasCodes: undefined, effects: [], expectedState: unchanged })).toEqual([
    "it has other steps",
  ]);
});

test("the review of a pull request covers no further expected loss, unless release 0.30 showed the plan", async () => {
  const { lab, context, header, section } = await shutPort();
  const planWith = async (severs?: readonly string[]) => {
    const { documents } = lab.store;
    const state = severs && { ...defaultState([], []), reach: { ports: [], cuts: [], filters: [], severs } };
    const { state: _state, ...others } = section;
    const sections = { [DEVICE]: await documents.put(sectionDocument({ ...others, ...(state && { state }) })) };
    const plan = { header: await documents.put(headerDocument({ ...header, sections })) };
    return { ...plan, digest: await changeDigest(context, plan, "") };
  };
  const differences = async (reviewed: readonly string[] | undefined, now: readonly string[]) => {
    const plan = await planWith(reviewed);
    const showing = { digest: plan.digest, change: await shownChange(context, plan, {}) };
    return differencesFromShown(context, showing, {}, await planWith(now));
  };
  expect(await differences([], ["192.0.2.1"])).toEqual([`it expects further losses: 192.0.2.1 on ${section.name}`]);
  expect(await differences(["192.0.2.1"], [])).toEqual([]);
  expect(await differences(undefined, ["192.0.2.1"])).toEqual([]);
});

test("the times that a request gives the default check are terms of the change", () => {
  const bgp = { kind: "bgp", delaySeconds: 10, settleSeconds: 90, holdSeconds: 45 };
  const terms = (timing: object, checks?: readonly object[]) => {
    const state = { ...defaultState([], [], timing), ...("hold" in timing && { fixedHold: true }) };
    return JSON.stringify(requestedCheck({ state, checks }));
  };
  const timings = [{}, { settle: "5s" }, { delay: "5s" }, { hold: "5s" }, { hold: "0s" }];
  for (const checks of [undefined, [bgp]])
    expect(new Set(timings.map((timing) => terms(timing, checks))).size).toBe(timings.length);
  // A plan of release 0.30 has this time in its check of BGP alone.
  expect(terms({ settle: "90s" }, [bgp])).toBeUndefined();
});
