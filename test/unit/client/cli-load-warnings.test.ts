import { createHash } from "node:crypto";
import canonicalJson from "canonicalize";
import { expect, test } from "vitest";
import { followChange } from "../../../client/cli/changes/change.ts";
import type { Session } from "../../../client/cli/session.ts";
import { planHeader } from "../../../plan/documents/plan-document.ts";

const finding = { name: "r1", path: "/m:arp[ip='a']", severity: "warning", message: "not loaded" };
const proposal = { kind: "edit", findings: ["volatile-entry", "must"].map((code) => ({ ...finding, code })) };

const approval = { policy: "default", approvals: 1, author: "may-approve" };
const terms = { direction: "change", policy: "all-or-nothing", scope: { kind: "proposal" }, approval };
const header = canonicalJson(planHeader({ ...terms, allowUnrelated: false, includeDrift: false, sections: {} }));
const digest = createHash("sha256").update(header).digest("hex");
const text = (_route, { params }) => Promise.resolve(params.digest === digest ? header : JSON.stringify(proposal));

test.each([
  { kind: "planned", plan: { state: "waiting", proposal: "p", digest } },
  { kind: "compiled", proposal: "p" },
])("load warns of each skipped entry when the submission is $kind", async (view) => {
  const remarks: string[] = [];
  const session = {
    api: { call: (route) => Promise.resolve(route.endsWith("/review") ? { warnings: [] } : view), text },
    form: "json",
    progress: { show: () => undefined, clear: () => undefined },
    seen: {},
    result: () => undefined,
    warn: (text: string) => remarks.push(text),
  } as unknown as Session;
  await followChange(session, { submission: "s", plan: "p" }, { wait: true }, { isLoad: true });
  expect(remarks).toEqual(["warning: device r1 /m:arp[ip='a']: not loaded [volatile-entry]"]);
});
