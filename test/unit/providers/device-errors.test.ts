import { describe, expect, it } from "vitest";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { messageWithAdvice } from "../../../providers/error.ts";
import { rejectionError } from "../../../providers/netconf/client/rejection.ts";
import { checkSaveResult } from "../../../providers/save-result.ts";
import { grpcError } from "../../../providers/transport/grpc-error.ts";
import { NOTHING, box, changeOf } from "../../support/gnmi/lab.ts";
import { CAPABILITIES, answer, connect, errors, scripted } from "../../support/restconf/lab.ts";

const RULES = [
  { contains: "Still Syncing", transient: true },
  { contains: "table full", transient: false, advice: "remove an entry" },
];
const CHANGE = changeOf(NOTHING, box({ hostname: "r1" }));
const SET = {
  target: "r1",
  name: "Set",
  effect: "may-change",
  secrets: [],
  timeoutMs: 1,
  maxReplyBytes: 1,
  contentType: undefined,
  cancelled: false,
} as const;

describe("the errors of a profile", () => {
  it.each([
    ["invalid-value", ["still syncing"], "may-change", "FailedPrecondition"],
    ["invalid-value", ["still syncing", "bad MTU"], "may-change", "DeviceRejected"],
    ["invalid-value", ["still syncing"], "may-change-in-part", "OutcomeUnknown"],
    ["resource-denied", ["table full"], "may-change", "DeviceRejected"],
  ] as const)("NETCONF %s %j that %s is %s", (tag, messages, effect, code) => {
    const reports = messages.map((message) => ({ type: "rpc", tag, severity: "error", message, info: [] }) as const);
    expect(rejectionError({ target: "r1", operation: "commit", effect, errors: reports }, RULES).code).toBe(code);
  });

  it("apply to RESTCONF", async () => {
    const { port } = await scripted({ PATCH: answer(400, errors("invalid-value", "I am still syncing")) });
    const { writer } = await connect(port, { profile: { errors: RULES } });
    await expect(writer.commit(CHANGE)).rejects.toMatchObject({ code: "FailedPrecondition" });
  });

  it("apply to gNMI, and name the option for keys in JSON (case 188)", () => {
    expect(messageWithAdvice(grpcError(SET, { code: 3, details: "table full" }, RULES))).toContain("remove an entry");
    const status = { code: 13, details: "lexical error: invalid char in json text." };
    expect(grpcError(SET, status, standardProfile("gnmi").errors).message).toContain("keyQuotes=surrounding");
  });

  it("leave gNMI INTERNAL with advice for a device that is up", () => {
    expect(grpcError({ ...SET, effect: "none" }, { code: 13, details: "oops" }).remedy).toContain("check its log");
  });
});

describe("RESTCONF", () => {
  it.each([
    ['"1"', "DeviceRejected", false],
    ['"2"', "FailedPrecondition", true],
  ])("takes a 412 with the entity-tag now %s for %s (case 177)", async (etag, code, namesOption) => {
    const { port } = await scripted({
      PATCH: answer(412, errors("operation-failed")),
      HEAD: answer(200, "", { etag }),
    });
    const { writer } = await connect(port);
    await expect(writer.commit({ ...CHANGE, base: { ...CHANGE.base, entityTag: '"1"' } })).rejects.toSatisfy(
      (error: { code: string; remedy: string }) =>
        error.code === code && error.remedy.includes("ifMatch") === namesOption,
    );
  });

  it("offers ALPN (case 184)", async () => {
    const offered = new Set<unknown>();
    const { port } = await scripted({
      "GET /.well-known/host-meta": (response, call) => {
        offered.add(Reflect.get(response.socket ?? {}, "alpnProtocol"));
        return answer(404)(response, call);
      },
    });
    await connect(port);
    expect([...offered]).toEqual(["http/1.1"]);
  });

  it.each([200, 406])("names the media types if a server answers them with an empty %i (case 189)", async (status) => {
    const { port } = await scripted({ [CAPABILITIES]: answer(status), GET: answer(status) });
    await expect(connect(port)).rejects.toHaveProperty("remedy", expect.stringContaining("media types of RFC 8040"));
  });
});

it("a save RPC fails if its output lacks the text of a success", () => {
  const profile = { ...standardProfile("netconf"), save: { rpc: "m:save", namespace: "urn:m", success: "saved" } };
  const check = (output: string) => (): void => {
    const reply = parseXml(`<rpc-reply>${output}</rpc-reply>`);
    checkSaveResult("r1", profile, reply.kind === "ok" ? reply.value : undefined);
  };
  expect(check("<result>Saved</result>")).not.toThrow();
  expect(check("<ok/>")).not.toThrow();
  expect(check("<result>no space left</result>")).toThrow("m:save on r1 did not report success: no space left");
});
