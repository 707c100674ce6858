import { expect, test } from "vitest";
import { apiRequest } from "../../../contract/api/client.ts";

test("parameters and query values stay inside their part of the URL", () => {
  const input = { params: { device: "a/b?c#:d" }, query: { path: "/x[k='&= +']", revision: 0, at: undefined } };
  const { method, path, body } = apiRequest("GET /v1/devices/:device/config", input);
  const url = new URL(path, "http://localhost");
  expect([method, body]).toEqual(["GET", undefined]);
  expect(url.pathname.split("/").map(decodeURIComponent)).toEqual(["", "v1", "devices", "a/b?c#:d", "config"]);
  expect(Object.fromEntries(url.searchParams)).toEqual({ path: "/x[k='&= +']", revision: "0" });
});
