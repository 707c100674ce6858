/**
 * The host goal file: what one host is to run, as the tendcf contract writes it (schema version 1). Compiler output, what
 * the host's owner consents to, and what the host reads are the same bytes.
 */
import serialize from "canonicalize";
import type { HostInterlock, HostServices, Unit } from "./host-services.ts";
import type { DeviceTrust, WritersFile } from "./input-forms.ts";
import type { SiteModel } from "./read-site-model.ts";

/** A host's public key. */
export const HOST_KEY = /^ed25519:[0-9a-f]{64}$/;

export interface HostGoal {
  readonly schema_version: 1;
  /** The host's public key. */
  readonly host: string;
  readonly domains: {
    readonly "device-trust": DeviceTrust;
    /** Not there where the host has no service. */
    readonly supervision?: Supervision;
  };
}

export interface Supervision {
  readonly coverage: "comprehensive" | "not-yet-migrated" | "deliberately-unmanaged";
  readonly entries: {
    readonly service: Readonly<Record<string, ServiceEntry>>;
    readonly interlock?: Readonly<Record<string, InterlockEntry>>;
    readonly "unit-writer": Readonly<Record<string, WriterEntry>>;
  };
}

export interface ServiceEntry {
  readonly state: "present";
  readonly bundle: string;
  readonly run_as: string;
  readonly command: readonly string[];
  readonly working_dir: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly unit: { readonly launchd: { readonly run_at_load: boolean; readonly keep_alive: boolean } };
}

export interface InterlockEntry {
  readonly state: "present";
  readonly bundle: string;
  readonly pre_action: {
    readonly command: readonly string[];
    readonly expect_exit: number;
    readonly timeout_seconds: number;
  };
  readonly defines_class: string;
  readonly blocks: "enclosing-bundle";
  readonly report: true;
}

export interface WriterEntry {
  readonly state: "present";
  readonly writer: WritersFile["writers"][number]["writer"];
}

/** Needs: a model and services without conflicts. Whatever an input leaves out is stated: a goal has no defaults. */
export function hostGoal(model: SiteModel, host: HostServices & { readonly key: string }): HostGoal {
  const trust = { "device-trust": model.deviceTrust.value };
  // Open choice `no-service`.
  const [first] = host.units;
  return {
    schema_version: 1,
    host: host.key,
    domains: first === undefined ? trust : { ...trust, supervision: supervisionOf(model, host, first) },
  };
}

/** The bytes of a goal, as RFC 8785 has them, without final newline. */
export function formatHostGoal(goal: HostGoal): string {
  const text = serialize(goal);
  if (text === undefined) throw new Error("a goal must be an object");
  return text;
}

function supervisionOf(model: SiteModel, { units, interlocks }: HostServices, first: Unit): Supervision {
  // Open choice `coverage`.
  const domain = model.domains.get(first.service.value.domain);
  return {
    coverage: domain?.value.opt_out_reason ?? "comprehensive",
    entries: {
      service: Object.fromEntries(units.map((unit) => [unit.id, serviceEntry(unit)])),
      ...(interlocks.length === 0
        ? {}
        : { interlock: Object.fromEntries(interlocks.map((each) => [each.value.id, interlockEntry(each)])) }),
      // Open choice `writers`.
      "unit-writer": Object.fromEntries(
        model.writers.map(({ value }) => [value.prefix, { state: "present", writer: value.writer }]),
      ),
    },
  };
}

function serviceEntry({ service: { value }, launchd }: Unit): ServiceEntry {
  const { bundle, runs_as, command, working_dir = "/", env = {} } = value;
  // Open choice `launchd-switches`.
  const { run_at_load = false, keep_alive = false } = launchd;
  return {
    state: "present",
    bundle,
    run_as: runs_as,
    command,
    working_dir,
    ...(Object.keys(env).length === 0 ? {} : { env }),
    unit: { launchd: { run_at_load, keep_alive } },
  };
}

function interlockEntry({ bundle, value }: HostInterlock): InterlockEntry {
  const { pre_action, defines_class, blocks, report } = value;
  if (defines_class === undefined) throw new Error(`interlock ${value.id} has no class`);
  const { command, expect_exit = 0, timeout_seconds = 30 } = pre_action;
  return {
    state: "present",
    bundle,
    pre_action: { command, expect_exit, timeout_seconds },
    defines_class,
    blocks,
    report,
  };
}
