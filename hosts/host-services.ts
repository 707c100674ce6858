/** Which services of a site one host has, and which of them its goal describes. */
import { type Result, failure, ok } from "../model/diagnostic.ts";
import type { InterlockRecord, ServiceRecord } from "./input-forms.ts";
import type { Placed, SiteModel } from "./read-site-model.ts";
import { type SiteError, type SiteNote, conflict, note } from "./site-diagnostic.ts";

/** The platform whose goals can be rendered. */
export type HostPlatform = "macos";

export interface Host {
  /** As the site model calls it. */
  readonly name: string;
  readonly platform: HostPlatform;
}

/** A service that the goal describes: what the host's supervisor is told. */
export interface Unit {
  /** The name that the supervisor knows it by, and its id in the goal. */
  readonly id: string;
  readonly service: Placed<ServiceRecord>;
  readonly launchd: NonNullable<ServiceRecord["launchd"]>;
}

export interface HostServices {
  /** All that run there, whoever manages them. */
  readonly present: readonly Placed<ServiceRecord>[];
  /** Those of them that the goal describes. */
  readonly units: readonly Unit[];
  /** Those of the bundles that units are in. */
  readonly interlocks: readonly HostInterlock[];
}

export interface HostInterlock extends Placed<InterlockRecord> {
  readonly bundle: string;
}

/**
 * A host has the services that name it in `hosts`, and those whose role it is the main host of. Needs: a model whose
 * roles are all declared.
 * Errors, of all services: `site-wrong-platform`, `site-no-launchd`. Notes: `site-standby`, `site-nowhere`,
 * `site-other-manager`, `site-unknown-host`.
 */
export function servicesOf(model: SiteModel, host: Host): Result<HostServices> {
  const errors: SiteError[] = [];
  const notes: SiteNote[] = [];
  const present: Placed<ServiceRecord>[] = [];
  const units: Unit[] = [];
  for (const service of model.services) {
    const { name, platform, managed_by, launchd } = service.value;
    const standing = standingOf(service.value, model, host.name);
    if (standing !== "here") {
      const remark = remarkOn(service, standing, host);
      if (remark !== undefined) notes.push(remark);
      continue;
    }
    // Open choice `platform-first`.
    if (platform !== "any" && platform !== host.platform) {
      errors.push(wrongPlatform(service, host));
      continue;
    }
    present.push(service);
    if (managed_by !== "cfengine") {
      const position = service.at("managed_by");
      notes.push(
        note("site-other-manager", `service ${name} is skipped: its managed_by is ${managed_by}`, { position }),
      );
    } else if (launchd === undefined) errors.push(noLaunchd(service, host));
    else units.push({ id: launchd.label, service, launchd });
  }
  if (!isNamed(model, host.name))
    notes.push(
      note("site-unknown-host", `no service or role names host ${host.name}; its goal contains only device-trust`, {
        remedy: "compare the name with `hosts` of the services and with the roles",
      }),
    );
  return errors.length > 0 ? failure(errors) : ok({ present, units, interlocks: interlocksOf(model, units) }, notes);
}

function interlocksOf({ bundles }: SiteModel, units: readonly Unit[]): readonly HostInterlock[] {
  const used = new Set(units.map(({ service }) => service.value.bundle));
  return [...bundles]
    .filter(([name]) => used.has(name))
    .flatMap(([name, bundle]) =>
      (bundle.value.interlocks ?? []).map((value, index) => ({
        bundle: name,
        value,
        at: (...field) => bundle.at("interlocks", index, ...field),
      })),
    );
}

type Standing = "here" | "backup" | "peer" | "elsewhere" | "nowhere";

function standingOf({ hosts = [], role }: ServiceRecord, { roles }: SiteModel, host: string): Standing {
  const holders = role === undefined ? undefined : roles.get(role)?.value;
  // Open choices `hosts-and-role`, `standby`.
  if (hosts.includes(host) || holders?.main === host) return "here";
  if (holders?.backups?.includes(host) === true) return "backup";
  if (holders?.peers?.includes(host) === true) return "peer";
  return hosts.length === 0 && role === undefined ? "nowhere" : "elsewhere";
}

function remarkOn(
  service: Placed<ServiceRecord>,
  standing: Exclude<Standing, "here">,
  host: Host,
): SiteNote | undefined {
  const { name, role } = service.value;
  switch (standing) {
    case "elsewhere":
      return undefined;
    case "nowhere":
      return note("site-nowhere", `service ${name} has neither hosts nor a role, so it runs on no host`, {
        position: service.at("name"),
        remedy: "give it `hosts` or a `role`",
      });
    case "backup":
    case "peer":
      return note(
        "site-standby",
        `service ${name} is skipped: ${host.name} is a ${standing} of role ${role ?? ""}, and only the main host runs it`,
        { position: service.at("role") },
      );
  }
}

function isNamed({ services, roles }: SiteModel, host: string): boolean {
  return (
    services.some(({ value }) => value.hosts?.includes(host)) ||
    [...roles.values()].some(({ value }) =>
      [value.main, ...(value.backups ?? []), ...(value.peers ?? [])].includes(host),
    )
  );
}

function wrongPlatform(service: Placed<ServiceRecord>, host: Host): SiteError {
  const { name, platform, hosts, role } = service.value;
  const isNamedThere = hosts?.includes(host.name) === true;
  return conflict("site-wrong-platform", {
    problem: `service ${name} does not support the platform of host ${host.name}, which is ${host.platform}`,
    claims: [
      { by: `service ${name}`, says: `is for ${platform}`, position: service.at("platform") },
      {
        by: isNamedThere ? "its hosts" : `its role ${role ?? ""}`,
        says: `assigns it to ${host.name}`,
        position: service.at(isNamedThere ? "hosts" : "role"),
      },
    ],
    resolution: `remove ${host.name}, create a separate service for ${host.platform}, or correct the platform`,
  });
}

function noLaunchd(service: Placed<ServiceRecord>, host: Host): SiteError {
  const { name, platform } = service.value;
  return conflict("site-no-launchd", {
    problem: `service ${name} has no unit name for the supervisor of host ${host.name}`,
    claims: [
      { by: `service ${name}`, says: `is for platform ${platform} without launchd`, position: service.at("platform") },
    ],
    resolution: "give it `launchd` with a `label`",
  });
}
