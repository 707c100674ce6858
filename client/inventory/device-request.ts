/** Turns a host into the device of a request. Its settings are checked here, so that a misplaced password is not sent. */
import { isIP, isIPv6 } from "node:net";
import type { InventoryDevice } from "../../contract/api/devices/requests.ts";
import type { Host } from "./host.ts";
import { definedOf } from "../../model/inventory/variables.ts";

export const DEVICE_NAME = /^[A-Za-z0-9][\w.-]{0,62}$/u;

type Problem = { readonly problem: string };

/** The host's own values override `defaults`. */
export function deviceOf(host: Host, defaults: Omit<InventoryDevice, "name">): InventoryDevice | Problem {
  const { name, settings, problem } = host;
  const {
    credentials,
    profile,
    provider,
    host_key: key,
    worker_site: site,
    provider_config: providerConfigRef,
  } = settings;
  if (problem !== undefined) return { problem };
  if (!DEVICE_NAME.test(name))
    return { problem: "expected a name of at most 63 letters, digits, dots, underscores and hyphens" };
  if (credentials !== undefined && !/^(?:env|file|command|agent):/u.test(credentials))
    return {
      problem: "credentials must be a reference, not a password: env:PREFIX, file:PATH, command:PATH or agent:",
    };
  // Without a port, the server decides: the name is the address only of a new device.
  const own = settings.address ?? (settings.port !== undefined && isIP(name) !== 0 ? name : undefined);
  const address = addressOf({ ...settings, address: own });
  if (typeof address === "object") return address;
  const cliAddress = host.cli && addressOf({ ...settings, port: settings.port ?? host.cli.port });
  if (typeof cliAddress === "object") return cliAddress;
  const options = optionsOf(settings.provider_options);
  if (options === undefined) return { problem: "provider_options needs KEY=VALUE, with spaces between several" };
  return {
    ...defaults,
    ...(options.length > 0 && { providerOptions: { ...defaults.providerOptions, ...Object.fromEntries(options) } }),
    ...definedOf({
      address,
      cliAddress,
      cliProfile: host.cli?.profile,
      credentials,
      profile,
      site,
      providerConfigRef,
      provider: provider?.toLowerCase(),
    }),
    ...(key === undefined ? {} : { hostKey: { kind: "pinned", sha256: key.replace(/=+$/u, "") } }),
    name,
    labels: { ...defaults.labels, ...host.labels },
    variables: { ...defaults.variables, ...host.variables },
  };
}

/** Undefined if a word is not `KEY=VALUE`. */
function optionsOf(text: string = ""): readonly (readonly [string, string])[] | undefined {
  const words = text.match(/\S+/gu) ?? [];
  if (!words.every((word) => /^\w+=./u.test(word))) return undefined;
  return words.map((word) => [word.slice(0, word.indexOf("=")), word.slice(word.indexOf("=") + 1)]);
}

/** Accepts a bare IPv6 address, and the prefix length that IPAM exports add. */
function addressOf({ address, port: column }: Host["settings"]): string | Problem | undefined {
  if (address === undefined) return column === undefined ? undefined : { problem: "a port needs an address" };
  const bare = address.replace(/\/\d{1,3}$/u, "");
  const [, host, own] = /^(\[[\w:.%]+\]|[\w.-]+)(?::(\d+))?$/u.exec(isIPv6(bare) ? `[${bare}]` : bare) ?? [];
  if (host === undefined) return { problem: "the address is not HOST or HOST:PORT" };
  // The resolver would read 010.0.0.1 as octal, and 10.1 as 10.0.0.1.
  if (/^[\d.]+$/u.test(host) && isIP(host) === 0)
    return { problem: "invalid IPv4 address; check for leading zeros or a cell formatted as a number" };
  const port = column?.replace(/[.,]0{1,2}$/u, "") ?? own;
  if (port === undefined) return host;
  if (!/^\d+$/u.test(port) || Number(port) < 1 || Number(port) > 65_535)
    return { problem: "the port is not a number from 1 to 65535" };
  return Number(own ?? port) === Number(port)
    ? `${host}:${String(Number(port))}`
    : { problem: "the address has another port than the port setting" };
}
