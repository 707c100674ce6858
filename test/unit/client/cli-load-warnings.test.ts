import { expect, test } from "vitest";
import { followChange } from "../../../client/cli/changes/change.ts";
import type { Session } from "../../../client/cli/session.ts";

const finding = { name: "r1", path: "/m:arp[ip='a']", severity: "warning", message: "not loaded" };
const proposal = { kind: "edit", findings: ["volatile-entry", "must"].map((code) => ({ ...finding, code })) };

test.each([
  { kind: "planned", plan: { state: "waiting", proposal: "p" } },
  { kind: "compiled", proposal: "p" },
])("load warns of each skipped entry when the submission is $kind", async (view) => {
  const remarks: string[] = [];
  const session = {
    api: { call: () => Promise.resolve(view), text: () => Promise.resolve(JSON.stringify(proposal)) },
    progress: { show: () => undefined, clear: () => undefined },
    seen: {},
    result: () => undefined,
    remark: (text: string) => remarks.push(text),
  } as unknown as Session;
  await followChange(session, { submission: "s", plan: "p" }, { wait: true }, { isLoad: true });
  expect(remarks).toEqual(["warning: device r1 /m:arp[ip='a']: not loaded [volatile-entry]"]);
});
