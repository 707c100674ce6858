import { expect, test } from "vitest";
import { obstacles, unreadBecause } from "../../../resources/mapping/whole-objects.ts";

test("an obstacle stays whole if a name in it has a semicolon", () => {
  const ofTerm = ["term a; b has two actions", "term a; b calls several policies"];
  const all = obstacles(false, obstacles(...ofTerm), ofTerm[0], "it is inactive");
  expect(unreadBecause(all).obstacles).toEqual([...ofTerm, "it is inactive"]);
});
