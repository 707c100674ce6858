/** Journal records of devices. */
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { Digest } from "../canonical-json.ts";

/** What a person set for a device and what the first contact found. Observed facts are conditions, not part of this. */
export interface DeviceRecord extends Omit<DeviceReference, "knowledge"> {
  /** Names that it had before, oldest first: old revisions are still asked for by them. Absent: none. */
  readonly formerNames?: readonly string[] | undefined;
  /** Profile in use: the one that was named, else the one chosen by what the device announced. */
  readonly chosenProfile: string | undefined;
  /** The text in its announcement for which that was chosen. Absent: a person named it, or nothing announced fits any. */
  readonly profileFor?: string | undefined;
  /** Digest of the vendor's configuration document, passed to the provider unread. */
  readonly providerConfig: Digest | undefined;
  /** Digest of module texts that the user gave, for a device that cannot serve its own. */
  readonly givenModules: Digest | undefined;
  readonly tls: TlsSettings | undefined;
  /** `paused` stops writes, not imports or drift checks; `removed` keeps history only and frees the name. */
  readonly state: "managed" | "paused" | "removed";
}

export interface TlsSettings {
  /** Digests of PEM documents. */
  readonly authority: Digest | undefined;
  readonly certificate: Digest | undefined;
  readonly serverName: string | undefined;
  /** `sha256:` and hex of the peer's certificate. */
  readonly pin: string | undefined;
}

export interface DeviceEntry {
  readonly device: DeviceRecord;
  readonly actor: string;
  readonly key: string;
}
