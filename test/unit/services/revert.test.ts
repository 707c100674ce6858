import { expect, test } from "vitest";
import type { Result } from "../../../model/diagnostic.ts";
import type { DesiredState } from "../../../services/desired-state.ts";
import { withoutChange } from "../../../services/ownership/revert.ts";
import { rollback } from "../../../services/ownership/rollback.ts";
import { at, network } from "../../support/ownership-network.ts";
import type { OwnershipStory } from "../../support/ownership-story.ts";
import { diagnosticsOf, valueOf } from "../../support/results.ts";
import { RollbackStory, picture } from "../../support/rollback-story.ts";

type Step = (story: OwnershipStory) => void;

const mtu = at.mtu("e1");
const setMtu =
  (service: string, value: string): Step =>
  (story) =>
    story.putOne(service, { path: mtu, value });
const createE2: Step = (story) => story.putOne("a", { path: at.interface("e2") });

/** Revision 1 is an import, revision 2 the change to revert. */
function history(...steps: readonly Step[]): RollbackStory {
  const imported = new RollbackStory().then((story) =>
    story.import("r1", { set: [[at.interface("e1")], [mtu, "1500"]] }),
  );
  return steps.reduce((told, step) => told.then(step), imported);
}

function target(told: RollbackStory): Result<DesiredState> {
  return withoutChange({ before: told.at(1), after: told.at(2), now: told.story.state }, "p-1");
}

function revert(told: RollbackStory): OwnershipStory {
  const request = { now: told.story.state, then: valueOf(target(told)), schemas: new Map([["id-r1", network]]) };
  expect(told.story.commit(valueOf(rollback({ ...request, devices: "all" })))).toEqual([]);
  return told.story;
}

test("reverting the latest change restores values, ownership, instances and definitions", () => {
  const told = history(setMtu("a", "9000"));
  expect(picture(revert(told).state)).toEqual(picture(told.at(1)));
});

test("later changes to other paths are kept", () => {
  const later: Step = (story) => story.putOne("b", { path: at.description("e1"), value: "uplink" });
  expect(picture(revert(history(setMtu("a", "9000"), later)).state)).toEqual(picture(history(later).story.state));
});

test("a second revert has nothing to undo", () => {
  const told = history(setMtu("a", "9000"));
  const reverted = picture(revert(told).state);
  expect(picture(valueOf(target(told)))).toEqual(reverted);
});

test("the revert of a manual change overrides a service that has only taken it over", () => {
  const told = history((story) => story.import("r1", { set: [[mtu, "9000"]] }), setMtu("a", "9000"));
  expect(revert(told).state.services.get("a")?.status).toMatchObject({
    kind: "inconsistent",
    because: [{ path: mtu }],
  });
});

test.each<[string, Step, Step, string]>([
  [
    "a service that builds on a manual change",
    (story) => story.import("r1", { set: [[at.vlan("7")]] }),
    (story) => story.putOne("b", { path: at.vlan("7"), relation: "depends" }, { path: mtu, value: "4000" }),
    "is now also used by service b",
  ],
  ["a newer value", setMtu("a", "9000"), setMtu("b", "4000"), `r1: ${mtu} was changed in revision 3 by service b`],
  ["a new owner of the value", setMtu("a", "9000"), setMtu("b", "9000"), `r1: ${mtu} is now also used by service b`],
  [
    "a newer version of the service",
    setMtu("a", "9000"),
    (story) => story.putOne("a", { path: at.vlan("7") }),
    "service a has changed since",
  ],
  [
    "a newer node in a created entry",
    createE2,
    (story) => story.import("r1", { set: [[at.mtu("e2"), "1400"]] }),
    `r1: ${at.mtu("e2")} was changed in revision 3`,
  ],
  [
    "a new dependant of a created entry",
    createE2,
    (story) => story.putOne("b", { path: at.interface("e2"), relation: "depends" }),
    "is now also used by service b",
  ],
  [
    "a deleted parent of a node to restore",
    (story) => story.import("r1", { remove: [mtu] }),
    (story) => story.import("r1", { remove: [at.interface("e1")] }),
    `r1: ${at.interface("e1")} was deleted since`,
  ],
])("%s refuses the revert", (_, change, later, message) => {
  const conflicts = diagnosticsOf(target(history(change, later)));
  expect(conflicts.map((each) => each.message).join("\n")).toContain(message);
});
