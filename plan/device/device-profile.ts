/** A device profile: the behaviour of one device family, as data. */
import type { DataSchemaNode } from "../../model/schema.ts";
import type { DeviceQuirks } from "./device-quirks.ts";
import type { AuthenticationRules } from "./profile/authentication-rules.ts";
import type { DiscoveryRules } from "./profile/discovery-rules.ts";
import type { ErrorRules } from "./profile/error-rules.ts";
import type { ReadRules } from "./profile/read-rules.ts";
import type { WriteRules } from "./profile/write-rules.ts";
import { holdsSecret } from "./secrets/secret-rule.ts";
import type { CliRules } from "./profile/cli-rules.ts";

/** Data about one kind of device. Quirks are words here, never branches on a vendor's name. */
export interface DeviceProfile
  extends AuthenticationRules,
    CliRules,
    DiscoveryRules,
    ErrorRules,
    ReadRules,
    WriteRules {
  readonly name: string;
  /** A vendor profile that ships with Tenure. It is chosen only if none of the user's profiles matches. */
  readonly builtIn?: true;
  /**
   * Texts, such as a capability or `module=NAME`; the profile fits a device that announces one of them. None: it is chosen by name, or where
   * no other fits.
   */
  readonly announces: readonly string[];
  /** How a change is validated before it is committed; `none` where validation itself does harm. */
  readonly validation: "validate" | "test-then-set" | "none";
  readonly startup: "none" | "copy-after-confirm";
  /** Instance paths that Tenure itself comes in through, beside what is found by the address and the user of the session. */
  readonly managementPaths: readonly string[];
  /** Lists whose entries do not become management access when a management path refers to them. Absent up to release 0.12. */
  readonly routingInstances?: readonly string[];
  /** Schema paths of leafs that hold names of users who may log in; none where the device asks a directory alone. */
  readonly userLeafs: readonly string[];
  /** A node that the announced modules do not have: refuse the read, or warn and leave it out. */
  readonly unknownNodes: "error" | "warn";
  readonly lineFeedAfterHello: "refuse" | "ignore-one";
  /** Settings of one protocol. Only its provider reads and validates them. */
  readonly options?: Readonly<Record<string, unknown>>;
  /** What the planner has to know of this kind of device. */
  readonly quirks: DeviceQuirks;
}

/** With `text`, also whether that value of the leaf is a secret. */
export function isSecretLeaf(profile: DeviceProfile, node: DataSchemaNode, text?: string): boolean {
  return holdsSecret(profile.quirks.secrets, node, text);
}
