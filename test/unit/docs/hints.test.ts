import { expect, test } from "vitest";
import { hasBlank, hintsIn } from "../../support/examples/hints.ts";

test.each([
  ["next: tenure drift r1; if it is new: tenure import r1", ["tenure drift r1", "tenure import r1"]],
  ["Run tenure import r1, then sync again. Or `tenure status`.", ["tenure import r1", "tenure status"]],
  [
    "try: tenure service refresh a or tenure service remove a.",
    ["tenure service refresh a", "tenure service remove a"],
  ],
  ["not applied (tenure plan show p-abcdefgh)", ["tenure plan show p-abcdefgh"]],
  ["try: tenure set r1 'a to b, c' 10.0.0.1 (on r1)", ["tenure set r1 'a to b, c' 10.0.0.1"]],
  ['{"remedy":"tenure device list"}', ["tenure device list"]],
  ["tenure 1.2.3, data directory ~/state/tenure is in use\ntenure: ready", []],
])("the hints of %j end where the sentence goes on", (text, commands) => {
  expect(hintsIn(text).map(({ command }) => command)).toEqual(commands);
});

test.each([
  ["To approve: ", []],
  ["To approve, ask one of ops1, ops2 to run: ", ["ops1", "ops2"]],
  ["In an emergency, ask an admin to run: ", ["admin"]],
])("%j is addressed to %j", (opening, people) => {
  expect(hintsIn(`${opening}tenure approve p-abcdefgh`)).toMatchObject([{ people }]);
});

test("a name is a blank, and a reason is not", () => {
  const hints = hintsIn("tenure service show NAME\ntenure plan except p-abcdefgh --reason TEXT");
  expect(hints.map(hasBlank)).toEqual([true, false]);
});
