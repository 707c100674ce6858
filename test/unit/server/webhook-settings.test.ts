import { expect, test } from "vitest";
import { WEBHOOK_EVENTS } from "../../../contract/api/system/webhooks.ts";
import { webhooksSchema } from "../../../server/integrations/webhooks/settings.ts";

const read = (fields: object) => webhooksSchema.safeParse([{ name: "a", url: "https://example.net/a", ...fields }]);

test("only a chat may omit the secret", () => {
  expect(read({ format: "slack" }).success).toBe(true);
  expect(read({}).error.issues).toMatchObject([{ path: [0, "secret"], message: expect.stringContaining("required") }]);
  expect(read({ format: "irc" }).error.issues).toMatchObject([{ path: [0, "format"] }]);
});

test("a chat gets the versions of devices only if it lists them, and another receiver gets all events", () => {
  const eventsOf = (fields: object) => read(fields).data[0].events;
  expect(eventsOf({ format: "teams" })).not.toContain("device.changed");
  expect(eventsOf({ format: "teams", events: ["device.changed"] })).toEqual(["device.changed"]);
  expect(eventsOf({ secret: "env:SECRET" })).toEqual(WEBHOOK_EVENTS);
});
