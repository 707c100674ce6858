import { expect, it, vi } from "vitest";
import { endpointCandidates, firstAnswering } from "../../../../activities/device/contact/select-provider.ts";
import type { EndpointChoice } from "../../../../contract/activities/inventory.ts";
import type { DeviceReference } from "../../../../contract/device-reference.ts";
import { ProviderError, type ProviderErrorCode } from "../../../../providers/error.ts";
import { createRegistry } from "../../../../worker/providers.ts";

function candidates(choice: Partial<EndpointChoice>, device: Partial<DeviceReference> = {}, modules?: string) {
  const registry = createRegistry();
  registry.enableOnly(["gnmi", "netconf"]);
  return endpointCandidates(
    registry,
    {},
    {
      device: { provider: "netconf", port: 7000, ...device } as DeviceReference,
      choice: { detectProvider: true, defaultPort: true, ...choice },
      modules,
    },
  );
}

it.each<[string, Parameters<typeof candidates>, string]>([
  ["an SSH option", [{ transport: "ssh" }, {}, "folder"], "netconf:830"],
  ["a TLS option", [{ transport: "tls" }], "gnmi:9339 netconf:6513"],
  ["no option", [{}], "netconf:830 gnmi:9339 netconf:6513"],
  ["a folder", [{}, {}, "folder"], "gnmi:9339 netconf:830 netconf:6513"],
  ["a port", [{ defaultPort: false }], "netconf:7000 gnmi:7000 netconf:7000"],
  ["a profile", [{}, { profile: "gnmi-generic" }], "gnmi:9339"],
  ["a provider", [{ detectProvider: false }, { provider: "gnmi" }], "gnmi:9339"],
])("orders the providers for %s", (_title, given, expected) => {
  expect(
    candidates(...given)
      .map(({ provider, port }) => `${provider}:${String(port)}`)
      .join(" "),
  ).toBe(expected);
});

it("never bypasses a jump host for a TLS provider", () => {
  const ssh = { jumpHosts: [{ host: "bastion", credentials: "agent:", hostKey: { kind: "unknown" as const } }] };
  expect(() => candidates({ detectProvider: false }, { provider: "gnmi", ssh })).toThrow("--no-jump-host");
});

it("names the setting for a disabled or unknown provider", () => {
  const registry = createRegistry();
  registry.enableOnly(["netconf"]);
  expect(() => registry.getEnabled("gnmi")).toThrow(expect.objectContaining({ code: "CapabilityMissing" }));
  expect(() => {
    registry.enableOnly(["snmp"]);
  }).toThrow(/providers: no provider snmp; known: cli, gnmi, netconf/);
});

it.each<[ProviderErrorCode, number]>([
  ["AuthenticationFailed", 1],
  ["HostKeyUnknown", 1],
  ["ProtocolError", 3],
  ["Unreachable", 3],
])("after %s makes %i attempts in all", async (code, attempts) => {
  const connect = vi.fn(() => Promise.reject(new ProviderError({ code, message: "the reason" })));
  await expect(firstAnswering(candidates({}), connect)).rejects.toThrow("the reason");
  expect(connect).toHaveBeenCalledTimes(attempts);
});

it("reports the SSH failure beside an untrusted certificate on port 443", async () => {
  const all = [
    ...candidates({}),
    ...candidates({ detectProvider: false, defaultPort: false, transport: "tls" }, { provider: "gnmi", port: 443 }),
  ];
  const connect = ({ port }: DeviceReference): Promise<never> =>
    Promise.reject(new ProviderError({ code: port === 443 ? "HostKeyUnknown" : "Unreachable", message: String(port) }));
  await expect(firstAnswering(all, connect)).rejects.toThrow(/830.*443/su);
});
