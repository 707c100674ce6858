/** Whether a later commit has a held commit's service as that commit does. */
import { expect, test } from "vitest";
import { documentDigests, keepsDocuments } from "../../../server/delivery/commits/separate/document-digests.ts";

const SERVICE = { kind: "service", name: "uplink", definition: "size", targets: ["r1"] };
const digests = (name: string, more = {}) => documentDigests([{ name, text: JSON.stringify({ ...SERVICE, ...more }) }]);

test.each([
  [{}, true],
  [{ targets: ["r2"] }, false],
  [{ renamedFrom: "old" }, false],
  [{ adopt: true }, false],
])("a moved file with %j keeps the service: %s", async (more, isKept) => {
  const earlier = await digests("a.yaml");
  const later = await digests("site/b.yaml", more);
  expect(later.isComplete).toBe(true);
  expect(keepsDocuments(earlier, later, { services: ["uplink"], definitions: [] })).toBe(isKept);
});
