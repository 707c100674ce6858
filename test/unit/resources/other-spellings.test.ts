import { expect, test } from "vitest";
import { mayMean } from "../../../resources/references/other-spellings.ts";

test.each([
  ["Gi1/0/5", "GigabitEthernet1/0/5"],
  ["gigabitethernet 1/0/5", "GigabitEthernet1/0/5"],
  ["1/0/5", "GigabitEthernet1/0/5"],
  ["ge-*", "ge-0/0/1"],
  ["irb", "irb.60"],
  ["ge-0/0/1.5", "ge-0/0/1"],
  ["Gi1/0/5.10", "GigabitEthernet1/0/5"],
  ["irb.50,irb.60", "irb.60"],
])("%s may mean %s", (value, name) => {
  expect(mayMean(value, name)).toBe(true);
});

test.each([
  ["irb.61", "irb.60"],
  ["irb.601", "irb.60"],
  ["Gi1/0/50", "GigabitEthernet1/0/5"],
  ["Te1/0/5", "GigabitEthernet1/0/5"],
  ["5", "Ethernet5"],
  ["accept", "Ethernet5"],
])("%s does not mean %s", (value, name) => {
  expect(mayMean(value, name)).toBe(false);
});
