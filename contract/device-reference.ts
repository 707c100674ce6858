/** What an activity needs to reach a device. Credentials travel as a reference; the worker resolves it. */
import type { deviceReference } from "./api/devices/views.ts";
import type { Output } from "./api/schema.ts";

export type DeviceReference = Output<typeof deviceReference>;
export type HostKeyPolicy = DeviceReference["hostKey"];
export type SshReference = NonNullable<DeviceReference["ssh"]>;
export type JumpHostReference = NonNullable<SshReference["jumpHosts"]>[number];
export type TlsReference = NonNullable<DeviceReference["tls"]>;

export function formatAddress({ host, port }: Pick<JumpHostReference, "host" | "port">): string {
  return `${host.includes(":") ? `[${host}]` : host}${port === undefined ? "" : `:${String(port)}`}`;
}
