import { addAbortSignal } from "node:stream";
import { text } from "node:stream/consumers";
import { dataToJson } from "../../codec/json/data-to-json.ts";
import { formatJson } from "../../codec/json/json-value.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";
import { replyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type { ConnectRequest, DeviceConnection, ListModules } from "../../providers/capability.ts";
import { ProviderError } from "../../providers/error.ts";
import { type ReadConfig, UNKNOWN_EXPLICITNESS, configFromJson } from "../../providers/read.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import { RpcEffect, classifyReplyFailure } from "../../providers/transport/classify-error.ts";
import { deviceText } from "../../providers/transport/device-text.ts";
import { MAX_REPLY_BYTES, remainingMs } from "../../providers/transport/limits.ts";
import { connectTls, targetOf } from "../../providers/transport/tls-connection.ts";
import type { Change, WriteConfig } from "../../providers/write.ts";

export function register(registry: ProviderRegistry): void {
  const name = "json-lines";
  registry.register({ name, defaultPorts: { tls: 7830 }, profiles: [standardProfile(name)], connect });
}

async function connect(request: ConnectRequest): Promise<DeviceConnection & ListModules & ReadConfig & WriteConfig> {
  const target = targetOf(request.endpoint);
  const context = { target, profile: request.profile, datastore: "running", ...UNKNOWN_EXPLICITNESS };
  const modules = (await ask(request, "MODULES", RpcEffect.None)).split(" ").sort();
  return {
    target,
    address: undefined,
    announcement: modules.map((name) => `module=${name}`),
    listModules: () => Promise.resolve({ modules: modules.map((name) => ({ name, role: "implement" })) }),
    readConfig: async (schema) => configFromJson(schema, await ask(request, "GET", RpcEffect.None), context),
    writer: () => ({
      check: (change) => void render(change),
      commit: async (change) => {
        await ask(request, `PUT ${render(change)}`, RpcEffect.MayChange);
        return { warnings: [] };
      },
      saving: { method: "by-commit" },
    }),
    close: () => Promise.resolve(),
  };
}

function render({ base, operations }: Change): string {
  const json = dataToJson(applyOperations(base.tree, operations));
  // PUT replaces everything, so it would delete the nodes that Tenure does not manage.
  if (json.kind === "ok" && (base.unmanaged ?? []).length === 0) return formatJson(json.value, { layout: "compact" });
  throw new ProviderError({ code: "UnsupportedField", message: "PUT cannot carry new secrets or unmanaged nodes" });
}

async function ask(request: ConnectRequest, command: string, effect: RpcEffect): Promise<string> {
  const { endpoint, profile, signal } = request;
  if (endpoint.kind !== "tls") throw new ProviderError({ code: "InvalidArgument", message: "json-lines needs TLS" });
  const target = targetOf(endpoint);
  const timeout = AbortSignal.timeout(remainingMs(target, request, replyTimeouts(profile).requestMs));
  const socket = addAbortSignal(timeout, addAbortSignal(signal, await connectTls(endpoint, request)));
  socket.on("data", () => socket.bytesRead > MAX_REPLY_BYTES && socket.destroy());
  socket.write(`${command}\n`);
  const reply = await text(socket).catch(() => "");
  const [, status, body = ""] = /^(OK|ERROR) ?(.*)\n$/su.exec(reply) ?? [];
  if (status === "OK") return body;
  throw status === "ERROR"
    ? new ProviderError({ code: "DeviceRejected", message: `${target} refused: ${deviceText(body)}` })
    : new ProviderError({ code: classifyReplyFailure("lost", effect), message: `no complete reply from ${target}` });
}
