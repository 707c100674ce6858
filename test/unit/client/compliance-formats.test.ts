import { expect, test } from "vitest";
import { reportCsv } from "../../../client/cli/compliance/report-csv.ts";
import { reportHtml } from "../../../contract/api/compliance/report/html.ts";
import { reportJunit } from "../../../client/cli/compliance/report-junit.ts";
import { reportText } from "../../../client/cli/compliance/report-text.ts";
import { linesText } from "../../../client/cli/output/terminal-text.ts";
import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";

function reportWith(text: string): ComplianceReport {
  const counts = { pass: 3, fail: 1, notApplicable: 1, unknown: 1, waived: 1 };
  const waiver = { devices: ["r1"], reason: text, expires: "2030-02-01" };
  const introduced = {
    revision: 4,
    time: "2030-01-02T03:04:05.000Z",
    plan: "p-1",
    author: text,
    approvers: ["bob", "eve"],
  };
  const violations = [
    { path: text, text, message: text, owners: ["uplinks"], introduced },
    { path: "/b", text: "", message: "old", owners: [], untraced: { reason: "pruned", since: 2 }, waiver },
  ] as const;
  const results = [
    ...["r2", "r3", "r4"].map((device) => ({ device, result: "pass", violations: [] }) as const),
    { device: "r5", result: "unknown", reason: text, violations: [] },
    { device: "r6", result: "not-applicable", reason: "no ports", violations: [] },
    { device: "r1", result: "fail", violations, omitted: 2 },
  ] as const;
  const rule = {
    name: "mtu",
    description: text,
    severity: "error",
    devices: ["*"],
    condition: text,
    unique: false,
    waivers: [waiver],
  } as const;
  return {
    revision: 7,
    time: "2030-01-31T00:00:00.000Z",
    devices: 6,
    totals: counts,
    rules: [{ rule, counts, results }],
    drifted: ["r3"],
  };
}

test("the text has the worst results first, and the verdict last", () => {
  expect(linesText(reportText(reportWith("X")))).toMatchInlineSnapshot(`
    "Desired state of 6 devices at revision 7. No device was read.

    mtu (error): 1 fail, 1 unknown, 3 pass, 1 not applicable, 1 violation waived
      X
      fail            r1
        X: X
          introduced in revision 4 (2030-01-02 03:04:05Z), plan p-1, author X, approved by bob, eve; owned by uplinks
        /b: old
          present since revision 2 or earlier; older history was pruned; no owning service
          waived until 2030-02-01: X (approvers unknown)
        2 more violations not listed; select fewer devices or one rule
      unknown         r5: X
      pass            r2..r4
      not applicable  r6: no ports

    Drifted, so the running configuration differs: r3
    To check the running configuration: tenure compliance
    Not compliant (desired state only): 1 fail, 1 unknown, 3 pass, 1 not applicable, 1 violation waived.
    "
  `);
});

test("the page says what was checked, and no text becomes markup", () => {
  const page = reportHtml(reportWith('</td><script src="x">\u202e'), "UTC");
  expect(page).toContain("Desired state of 6 devices at revision 7");
  expect(page).toContain("Drifted, so the running configuration differs: r3");
  expect(page).not.toMatch(/\u202e|<script/u);
  const tags = (html: string): unknown => html.match(/<[^>]*>/gu);
  expect(tags(page)).toEqual(tags(reportHtml(reportWith("X"), "UTC")));
});

test("JUnit has a failure, an error for unknown, and a skip", () => {
  const xml = reportJunit(reportWith("<\u0000"));
  expect(xml).toContain('<testsuite name="mtu" tests="6" failures="1" errors="1" skipped="1"');
  expect(xml).toContain('<error type="unknown" message="&lt;\\u{0}"');
  expect(reportJunit({ ...reportWith("X"), rules: [] })).toContain('<error type="nothing-checked"');
});

test("CSV has a row for each violation and each other result, and no formula", () => {
  const csv = reportCsv(reportWith("=1+1"), "UTC");
  expect(csv).not.toMatch(/(?:^|,)"?=/mu);
  expect(csv).toMatchInlineSnapshot(`
    "revision,rule,severity,device,drift,result,reason,path,value,message,owners,introduced,time,plan,author,approvers,origin,waiver,waiver_expires,waiver_approvers
    7,mtu,error,r2,no,pass,,,,,,,,,,,,,,
    7,mtu,error,r3,yes,pass,,,,,,,,,,,,,,
    7,mtu,error,r4,no,pass,,,,,,,,,,,,,,
    7,mtu,error,r5,no,unknown,'=1+1,,,,,,,,,,,,,
    7,mtu,error,r6,no,not-applicable,no ports,,,,,,,,,,,,,
    7,mtu,error,r1,no,fail,,'=1+1,'=1+1,'=1+1,uplinks,4,2030-01-02T03:04:05.000Z,p-1,'=1+1,"bob, eve","introduced in revision 4 (2030-01-02 03:04:05Z), plan p-1, author =1+1, approved by bob, eve",,,
    7,mtu,error,r1,no,fail,,/b,,old,,,,,,,"present since revision 2 or earlier; older history was pruned",'=1+1,2030-02-01,
    7,mtu,error,r1,no,fail,,,,"2 more violations not listed; select fewer devices or one rule",,,,,,,,,,
    "
  `);
});

test("each form of a report on running configuration gives the reads, and the page has the rule's lines", () => {
  const readAt = "2030-01-30T00:00:00.000Z";
  const desired = reportWith("X");
  const [{ rule, counts, results }] = desired.rules;
  const report: ComplianceReport = {
    ...desired,
    drifted: [],
    reads: [{ device: "r2", version: 3, readAt, ageSeconds: 86_400, readError: "<timeout>" }, { device: "r5" }],
    rules: [
      {
        rule: { ...rule, lines: "line vty *\n transport input telnet", forbidden: true },
        counts,
        results: results.map((each) => (each.device === "r5" ? each : { ...each, version: 3, readAt })),
      },
    ],
  };
  const page = reportHtml(report, "UTC");
  expect(page).toMatch(/Forbidden lines.*line vty \*.* transport input telnet/u);
  expect(page).toContain("<td>r2</td><td>3</td><td>2030-01-30 00:00:00Z</td><td>&#60;timeout&#62;</td>");
  expect(page).toContain("<td>r5</td><td></td><td>never</td>");
  expect(page + reportJunit(report)).not.toMatch(/desired state/iu);
  expect(reportJunit(report)).toMatch(/value="running configuration, oldest read .* a later read failed on r2"/u);
  expect(reportCsv(report, "UTC")).toMatch(
    /^revision,rule,severity,device,read_at,[^]*r2,2030\S+,pass[^]*r5,,unknown/u,
  );
  expect(reportCsv(report, "UTC")).toMatch(/^revision,.*,read_error\r?$[^]*,r2,.*,<timeout>\r?$[^]*,r5,.*,\r?$/mu);
});
