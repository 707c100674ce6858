/** A saved plan says what was saved, or nothing. */
import { createHash } from "node:crypto";
import { beforeAll, describe, expect, test } from "vitest";
import { CliError } from "../../../client/cli-error.ts";
import { type SavedPlan, planFileText, readPlanFile } from "../../../client/cli/plans/plan-file.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { headerDocument, planHeader, planSection, sectionDocument } from "../../../plan/documents/plan-document.ts";
import { orderOperations } from "../../../plan/order/order.ts";
import { operationsFor, schema } from "./plan-model.ts";

const sha256 = (text: string): string => createHash("sha256").update(text, "utf8").digest("hex");
const none = sha256("");

const section = sectionDocument(
  planSection({
    ...{ device: "d-1", name: "r1", datastore: "running", defaultsMode: "explicit", completeness: "complete" },
    ...{ goalBefore: none, goalAfter: none, observation: none, expectedState: none, moduleSet: none, profile: none },
    operations: orderOperations(schema, operationsFor({ hostname: "grün" }, { hostname: "a\nb" })).operations,
    services: [],
    findings: [],
  }),
);
const header = headerDocument(
  planHeader({
    ...{ direction: "enforce", policy: "per-device", allowUnrelated: false, includeDrift: false },
    scope: { kind: "devices", devices: ["r1"], paths: [] },
    approval: { policy: "p", approvals: 1, author: "may-approve" },
    sections: { r1: sha256(section) },
  }),
);
const plan = { plan: "p-abcdefgh", digest: sha256(header), author: "alice", opened: "2026-01-01T00:00:00.000Z" };
const text = planFileText(plan, { [sha256(header)]: header, [sha256(section)]: section });

describe("a plan file", () => {
  let saved: SavedPlan;
  beforeAll(async () => {
    saved = await readPlanFile(text, "r1.plan");
  });

  test("holds the documents that the digest stands for, and who made the plan when", () => {
    expect(saved).toMatchObject({ ...plan, header: { direction: "enforce" }, sections: [{ name: "r1" }] });
  });

  test("with any byte changed it is refused with a reason, or shows the same", async () => {
    const bytes = Buffer.from(text, "utf8");
    const codes = new Map<string, number>();
    for (const at of bytes.keys()) {
      for (const other of [bytes[at]! ^ 1, 0x20, 0x22]) {
        if (other === bytes[at]) continue;
        const changed = Buffer.from(bytes);
        changed[at] = other;
        const code = await readPlanFile(changed.toString("utf8"), "r1.plan").then(
          (shown) => {
            expect(shown, `byte ${String(at)}`).toEqual(saved);
            return "same";
          },
          (error: unknown) => {
            if (!(error instanceof CliError)) throw error;
            expect(error.body.message).toMatch(/^r1\.plan: ./u);
            expect(error.body.remedy).toBeTruthy();
            return error.body.code;
          },
        );
        codes.set(code, (codes.get(code) ?? 0) + 1);
      }
    }
    expect([...codes.keys()].sort()).toEqual(["document-digest", "document-form", "document-syntax", "same"]);
    // White space between members alone.
    expect(codes.get("same")).toBeLessThan(3 * (text.match(/\s/gu) ?? []).length);
  });

  test("from a newer release it is refused, and the error names the unknown field", async () => {
    const readNewer = (fields: object): Promise<SavedPlan> => {
      const known = JSON.parse(section);
      const part = canonicalJson({ ...known, operations: [{ ...known.operations[0], ...fields }] });
      const head = canonicalJson({ ...JSON.parse(header), sections: { r1: sha256(part) } });
      const documents = { [sha256(head)]: head, [sha256(part)]: part };
      return readPlanFile(planFileText({ ...plan, digest: sha256(head) }, documents), "r1.plan");
    };
    // A large section is checked by a compiled schema.
    for (const hint of ["", "x".repeat(2_000_000)])
      await expect(readNewer({ hint })).rejects.toMatchObject({
        body: {
          message: "r1.plan: invalid plan file, or one from a newer version",
          diagnostics: [{ places: [{ path: "/operations/0/hint" }] }],
        },
      });
    await expect(readNewer({ op: "swap" })).rejects.toMatchObject({ body: { code: "document-form" } });
  });

  test("cut anywhere it is refused", async () => {
    for (let length = 0; length < text.trimEnd().length; length += 7)
      await expect(readPlanFile(text.slice(0, length), "r1.plan")).rejects.toThrow(CliError);
  });

  test("whoever makes the file's own digest anew still cannot change what the plan's digest stands for", async () => {
    const forged = planFileText(plan, { [sha256(header)]: header, [sha256(section)]: section.replace("grün", "rot") });
    await expect(readPlanFile(forged, "r1.plan")).rejects.toMatchObject({ body: { code: "document-digest" } });
    const lacking = planFileText(plan, { [sha256(header)]: header });
    await expect(readPlanFile(lacking, "r1.plan")).rejects.toMatchObject({ body: { code: "document-missing" } });
  });
});
