/** `service remove --keep`: the nodes stay, also when other services are removed later. */
import { expect, test } from "vitest";
import { at } from "../../../support/ownership-network.ts";
import { e1, mtu, mtuIs, needs, withInterface } from "../../../support/ownership-rules.ts";
import { OwnershipStory } from "../../../support/ownership-story.ts";
import { valueOf } from "../../../support/results.ts";

const description = { path: at.description("e1"), value: "uplink" };

test("case 231: the nodes stay without an owner", () => {
  const story = new OwnershipStory().putOne("a", mtuIs("9000")).release("a");
  expect([...story.state.services.keys()]).toEqual([]);
  expect([story.item(e1), story.item(mtu)]).toEqual(["entry, set by a, since 1", "9000, set by a, since 1"]);
});

test.each([
  ["created for it", [description]],
  ["owned as a subtree", [{ path: e1, scope: "subtree" as const }, description]],
])("they outlive another service whose entry was %s, even if it is put again", (_, rules) => {
  const story = new OwnershipStory().putOne("b", ...rules).putOne("a", mtuIs("9000"));
  story
    .release("a")
    .putOne("b", ...rules)
    .remove("b");
  expect(story.paths()).toEqual([e1, mtu]);
  expect(story.item(e1)).not.toContain("retained");
});

test("a shared node keeps its other owner, and stays when that is removed", () => {
  const story = withInterface().putOne("a", mtuIs("9000")).putOne("b", mtuIs("9000"), description).release("a");
  expect(story.item(mtu)).toBe("9000, set by a, since 2, owned by b");
  expect(story.remove("b").paths()).toEqual([e1, mtu]);
});

test("a node that was retained for it is no longer deleted with its last dependant", () => {
  const story = withInterface().putOne("owner", mtuIs("9000")).putOne("a", needs(mtu)).putOne("b", needs(mtu));
  expect(story.remove("owner").item(mtu)).toContain("retained");
  expect(story.release("a").remove("b").paths()).toEqual([e1, mtu]);
});

test("a node that it only depended on is still deleted with its owner", () => {
  const story = withInterface().putOne("b", mtuIs("9000")).putOne("a", needs(mtu));
  expect(story.release("a").remove("b").paths()).toEqual([e1]);
});

test("an earlier plan to remove the other service becomes stale", () => {
  const story = new OwnershipStory().putOne("b", description).putOne("a", mtuIs("9000"));
  const removal = valueOf(story.proposeRemoval("b"));
  expect(story.release("a").staleness(removal)).not.toEqual([]);
});
