/** Depending on an entry says that it is there: what is set in one that is not creates nothing. */
import { describe, expect, test } from "vitest";
import { at } from "../../support/ownership-network.ts";
import { OwnershipStory, type StoryService } from "../../support/ownership-story.ts";

const uplink = (name: string, port: string): StoryService => ({
  name,
  rules: [
    { path: at.interface(port), relation: "depends" },
    { path: at.mtu(port), value: "9000" },
  ],
});

function refusal(story: OwnershipStory, ...services: readonly StoryService[]): readonly string[] {
  const proposed = story.propose(...services);
  return proposed.kind === "ok"
    ? []
    : proposed.diagnostics.map(({ code, message, expected }) => `${code}: ${message}; ${expected ?? ""}`);
}

describe("a service that depends on an interface and sets something in it", () => {
  const story = (): OwnershipStory =>
    new OwnershipStory().import("r1", { set: [[at.interface("e1")], [at.interface("e2")]] });

  test("is refused where there is none of that name, and told which there are", () => {
    expect(refusal(story(), uplink("a", "e9"))).toEqual([
      `parent-missing: r1 ${at.interface("e9")} is not in desired state: a depends on it, and sets ${at.mtu("e9")} in it; ` +
        "an existing entry: interface[name='e1'], interface[name='e2']",
    ]);
    expect(refusal(story(), uplink("a", "e1"))).toEqual([]);
  });

  test("does not create it together with another that depends on it; an owner in the same submission does", () => {
    expect(refusal(story(), uplink("a", "e9"), { ...uplink("b", "e9") })).toHaveLength(2);
    expect(refusal(story(), uplink("a", "e9"), { name: "b", rules: [{ path: at.interface("e9") }] })).toEqual([]);
    expect(
      refusal(story(), uplink("a", "e9"), { name: "b", rules: [{ path: at.description("e9"), value: "x" }] }),
    ).toEqual([]);
  });

  test("takes over only what was there before the submission, not what another instance of it sets", () => {
    const both = story().put(
      ...["a", "b"].map((name) => ({
        name,
        rules: [{ path: at.mtu("e1"), value: "9000" }, { path: at.interface("e2") }],
      })),
    );
    expect(both.explanations("taken")).toEqual([
      `a taken ${at.interface("e2")} there since 1`,
      `b taken ${at.interface("e2")} there since 1`,
    ]);
  });
});
