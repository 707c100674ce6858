import { expect, test } from "vitest";
import { instanceLines } from "../../../../plan/review/header-review.ts";

test("case 368: an update without a visible difference does not guess what changed", () => {
  const remark = (parameters: object) => {
    const side = { definition: "snmp 1", parameters, targets: ["r1"] };
    return instanceLines({ service: "a", before: side, after: side })[0].remark;
  };
  expect(remark({ port: 161 })).toBe("its document changed");
  expect(remark({ users: [{ key: "(redacted)" }] })).toBe("its document changed, possibly in a secret parameter");
});
