/** What does not go together on one host, though each file is right by itself. */
import { shared } from "../model/grouped.ts";
import type { HostServices, Unit } from "./host-services.ts";
import type { ServiceRecord } from "./input-forms.ts";
import { stemOf } from "./model-conflicts.ts";
import type { Placed, SiteModel } from "./read-site-model.ts";
import { type Claim, type SiteError, conflict } from "./site-diagnostic.ts";
import { tokensTwice } from "./tokens.ts";

/**
 * All of them at once: `site-two-domains`, `site-bundle-domain`, `site-unmanaged-domain`, `site-unit-twice`,
 * `site-token-twice`, `site-label-stem`, `site-no-writer`, `site-other-writer`, `site-interlock-id`,
 * `site-interlock-class`.
 */
export function hostConflicts(model: SiteModel, host: HostServices): readonly SiteError[] {
  const { units } = host;
  return [
    ...domainConflicts(model, units),
    ...unitsTwice(units),
    ...tokensTwice(units),
    ...units.flatMap((unit) => writerConflicts(model, unit)),
    ...interlockConflicts(host),
  ];
}

const claimOf = (service: Placed<ServiceRecord>, says: string, field: keyof ServiceRecord): Claim => ({
  by: `service ${service.value.name}`,
  says,
  position: service.at(field),
});

function domainConflicts({ domains, bundles }: SiteModel, units: readonly Unit[]): readonly SiteError[] {
  const errors: SiteError[] = [];
  // Open choice `one-domain`.
  const used = new Set(units.map(({ service }) => service.value.domain));
  if (used.size > 1)
    errors.push(
      conflict("site-two-domains", {
        problem: "the services of this host are in more than one domain; a goal allows only one",
        claims: units.map(({ service }) => claimOf(service, `is in ${service.value.domain}`, "domain")),
        resolution: "put all services of a host into one domain",
      }),
    );
  for (const { service } of units) {
    const { name, bundle, domain } = service.value;
    const of = bundles.get(bundle);
    if (of === undefined || of.value.domain === domain) continue;
    errors.push(
      conflict("site-bundle-domain", {
        problem: `service ${name} and its bundle ${bundle} are in different domains`,
        claims: [
          claimOf(service, `is in ${domain}`, "domain"),
          { by: `bundle ${bundle}`, says: `is in ${of.value.domain}`, position: of.at("domain") },
        ],
        resolution: "name one domain in both, or another bundle",
      }),
    );
  }
  for (const name of used) {
    const domain = domains.get(name);
    if (domain?.value.opt_out_reason !== "deliberately-unmanaged") continue;
    errors.push(
      conflict("site-unmanaged-domain", {
        problem: `the domain ${name} is deliberately unmanaged, but contains managed services`,
        claims: [
          { by: `domain ${name}`, says: "is deliberately-unmanaged", position: domain.at("opt_out_reason") },
          ...units
            .filter(({ service }) => service.value.domain === name)
            .map(({ service }) => claimOf(service, "is managed by cfengine", "managed_by")),
        ],
        resolution: "change managed_by of the services, or move them to another domain",
      }),
    );
  }
  return errors;
}

function unitsTwice(units: readonly Unit[]): readonly SiteError[] {
  return shared(units, ({ id }) => id).map(([id, same]) =>
    conflict("site-unit-twice", {
      problem: `more than one service uses the unit ${id}`,
      claims: same.map(({ service }) => claimOf(service, `runs ${JSON.stringify(service.value.command)}`, "launchd")),
      resolution: "give each a unique label, or run them on different hosts",
    }),
  );
}

function writerConflicts({ writers, domains }: SiteModel, { id, service }: Unit): readonly SiteError[] {
  const label: Claim = {
    by: `service ${service.value.name}`,
    says: `has the label ${id}`,
    position: service.at("launchd", "label"),
  };
  const stem = writers.find(({ value }) => value.prefix === `${id}.*`);
  if (stem !== undefined)
    return [
      conflict("site-label-stem", {
        problem: `the label ${id} equals the start of a prefix but does not match any prefix`,
        claims: [label, { by: stem.value.writer, says: `writes ${stem.value.prefix}`, position: stem.at("prefix") }],
        resolution: `add a part to the label: ${id}.main`,
      }),
    ];
  const writer = writers.find(({ value }) => id.startsWith(stemOf(value.prefix)));
  // Open choice `label-without-writer`.
  if (writer === undefined)
    return [
      conflict("site-no-writer", {
        problem: `no writer has the label ${id}`,
        claims: [label],
        resolution: "declare a prefix for it with writer cfengine, or use a label under an existing prefix",
      }),
    ];
  const isComprehensive = domains.get(service.value.domain)?.value.comprehensive !== false;
  if (writer.value.writer === "cfengine" || !isComprehensive) return [];
  return [
    conflict("site-other-writer", {
      problem: `the label ${id} belongs to another writer`,
      claims: [
        label,
        { by: writer.value.writer, says: `writes ${writer.value.prefix}`, position: writer.at("writer") },
      ],
      resolution: `use a label under a cfengine prefix, or set managed_by to ${writer.value.writer}`,
    }),
  ];
}

function interlockConflicts({ interlocks, units }: HostServices): readonly SiteError[] {
  return interlocks.flatMap(({ bundle, value: { id, defines_class }, at }) => {
    const errors: SiteError[] = [];
    const interlock = (says: string): Claim => ({ by: `bundle ${bundle}`, says, position: at("id") });
    // Open choice `interlock-id`.
    const same = units.find((unit) => unit.id === id || unit.service.value.name === id);
    if (same !== undefined)
      errors.push(
        conflict("site-interlock-id", {
          problem: `an interlock and a service are both called ${id}`,
          claims: [interlock(`has the interlock ${id}`), claimOf(same.service, `is the unit ${same.id}`, "name")],
          resolution: "give the interlock a different id",
        }),
      );
    if (defines_class === undefined)
      errors.push(
        conflict("site-interlock-class", {
          problem: `the interlock ${id} defines no class, so nothing can depend on it`,
          claims: [interlock("has it without defines_class")],
          resolution: "give it `defines_class`",
        }),
      );
    return errors;
  });
}
