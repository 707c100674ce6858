/** The choices of the console's form for a new device. */
import type { DeviceOptions } from "../../../../contract/api/devices/views.ts";
import { hasReferenceForm } from "../../../../model/credential-reference.ts";
import { isAllowedReference } from "../../../../runtime/secrets/allowed-reference.ts";
import type { ServerContext } from "../../server-context.ts";

export async function deviceOptions(context: ServerContext, allowed: readonly string[]): Promise<DeviceOptions> {
  const isPattern = (text: string): boolean => text.includes("*");
  const inUse = (await context.store.devices()).map(({ credentials }) => credentials);
  const found = [...inUse, ...environmentLogins()].filter(hasReferenceForm);
  const references = new Set([...allowed.filter((each) => !isPattern(each)), ...found]);
  return {
    credentials: [...references].filter((each) => isAllowedReference(allowed, each)).sort(),
    credentialPatterns: allowed.filter(isPattern),
    providers: context.providerChoices(),
  };
}

/** Those of this process. A separate device worker may have others. */
function environmentLogins(): readonly string[] {
  const prefixes = Object.keys(process.env).flatMap((name) => /^(.+)_USERNAME$/u.exec(name)?.[1] ?? []);
  return prefixes.map((prefix) => `env:${prefix}`);
}
