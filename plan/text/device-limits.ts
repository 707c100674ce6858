/** Warnings that are true of every plan for a device. The device states them in full, and a plan in a few words. */
import { groupBy } from "../../model/grouped.ts";

export interface DeviceLimit {
  readonly label: string;
  readonly text: string;
}

export const NO_ROLLBACK: DeviceLimit = {
  label: "no automatic rollback",
  text: "no automatic rollback; Tenure can undo the change only while it can reach the device",
};

export const NOT_SAVED: DeviceLimit = {
  label: "changes are lost at a reboot",
  text: "the change is not saved and will not survive a reboot",
};

export const LINE_BY_LINE: DeviceLimit = {
  label: "not atomic; no lock",
  text: "the change is not atomic: commands take effect one by one, without a lock",
};

export const IN_PARTS: DeviceLimit = {
  label: "not atomic",
  text: "the change may be sent as several requests and is then not atomic",
};

export const DELETE_FIRST: DeviceLimit = {
  label: "not atomic; replaced nodes are deleted first",
  text: "deleted and replaced nodes are removed before the rest is sent, which can interrupt traffic",
};

/** Only the device's page states it. */
export const NO_LOCK = "no lock; Tenure reads the device right before a write, but cannot keep other clients out";

/** The warning by which an outcome records that fact, where only a write can reveal it. */
export const UNGUARDED_WRITE =
  "unguarded: written without a lock or entity-tag; the device was read right before the write";

export function lacksLocks(protocol: string): boolean {
  return protocol === "cli" || protocol === "gnmi";
}

export interface SharedLimits {
  /** Their names, as text. */
  readonly devices: string;
  readonly labels: readonly string[];
}

export function limitLines(limits: readonly SharedLimits[]): readonly string[] {
  return groupBy(limits, ({ devices }) => devices).map(
    (same) => `${same[0].devices}: ${[...new Set(same.flatMap(({ labels }) => labels))].join("; ")}.`,
  );
}

export function isLineByLine({
  protocol,
  sequence,
}: {
  readonly protocol: string;
  readonly sequence?: string | undefined;
}): boolean {
  return protocol === "cli" && sequence === "ordered";
}

export function unknownManagement(missing: readonly string[]): DeviceLimit {
  return {
    label: "management access not identified",
    text: `cannot identify the management ${missing.join(" and ")}`,
  };
}

/** By TLS mode. */
export const WEAK_TRANSPORTS = [
  ["insecure", "the TLS certificate is not verified"],
  ["plaintext", "credentials and configuration are sent unencrypted"],
] as const;

/** Each remark has the form `DEVICES: TEXT`. */
export function transportLimits(remarks: readonly string[]): readonly SharedLimits[] {
  return remarks.map((remark) => {
    const [devices = "", ...labels] = remark.split(": ");
    return { devices, labels };
  });
}

interface Cautions {
  readonly cautions?: readonly string[] | undefined;
  readonly weakTransports?: readonly string[] | undefined;
}

/** A weak transport is listed with a plan's terms. */
export function splitCautions({
  cautions = [],
  weakTransports: terms = [],
}: Cautions): Record<"terms" | "warnings", readonly string[]> {
  return { terms, warnings: cautions.filter((caution) => !terms.includes(caution)) };
}
