/** What services and roles provide and require, as `KIND:NAME`. It orders nothing: it is checked and remarked on. */
import type { SourcePosition } from "../model/diagnostic.ts";
import { nearNames } from "../model/near-names.ts";
import { grouped, shared } from "../model/grouped.ts";
import type { HostServices, Unit } from "./host-services.ts";
import type { ServiceRecord } from "./input-forms.ts";
import type { Placed, SiteModel } from "./read-site-model.ts";
import { type SiteError, type SiteNote, conflict, note } from "./site-diagnostic.ts";

/** What nobody has to provide, since it comes from outside of the model: only counted. */
const COUNTED_KINDS: readonly string[] = ["path", "secret"];

function providedBy({ name, provides = [] }: ServiceRecord): readonly string[] {
  return [...new Set([...provides, `service:${name}`])];
}

/** Errors `site-token-twice`: one port, path or name on one host has one service. */
export function tokensTwice(units: readonly Unit[]): readonly SiteError[] {
  // Open choice `token-twice`.
  const provisions = units.flatMap(({ service }) =>
    providedBy(service.value).map((token) => {
      const index = service.value.provides?.indexOf(token) ?? -1;
      const position = index === -1 ? service.at("name") : service.at("provides", index);
      return { token, by: `service ${service.value.name}`, says: `provides ${token}`, position };
    }),
  );
  return shared(provisions, ({ token }) => token).map(([token, claims]) =>
    conflict("site-token-twice", {
      problem: `more than one service of this host provides ${token}`,
      claims,
      resolution: "let one of them provide it, or run them on different hosts",
    }),
  );
}

/**
 * Notes on what is required on this host and provided by none of its services and by no role: `site-requires` with what
 * comes near, and `site-requires-counted` for the kinds that are only counted.
 */
export function unmatchedRequires(
  model: SiteModel,
  host: { readonly name: string } & HostServices,
): readonly SiteNote[] {
  const provided = new Set([
    ...host.present.flatMap(({ value }) => providedBy(value)),
    ...[...model.roles.values()].flatMap(({ value }) => value.provides ?? []),
  ]);
  const unmatched = requirementsOf(model, host).filter(({ token }) => !provided.has(token));
  const kindOf = ({ token }: Requirement): string => split(token).kind;
  const counts = COUNTED_KINDS.map((kind) => ({
    kind,
    count: unmatched.filter((each) => kindOf(each) === kind).length,
  })).filter(({ count }) => count > 0);
  const near = nearTokens(provided, model);
  const notes = unmatched
    .filter((each) => !COUNTED_KINDS.includes(kindOf(each)))
    .map(({ by, token, position }) =>
      note("site-requires", `${by} requires ${token}, which nothing on host ${host.name} provides${near(token)}`, {
        position: position(),
      }),
    );
  if (counts.length === 0) return notes;
  const counted = counts.map(({ kind, count }) => `${String(count)} of kind ${kind}`).join(", ");
  return [...notes, note("site-requires-counted", `external requirements are not checked: ${counted}`)];
}

interface Requirement {
  readonly by: string;
  readonly token: string;
  readonly position: () => SourcePosition;
}

/** Those of the services that the goal describes, and of the roles that this is the main host of. */
function requirementsOf(model: SiteModel, host: { readonly name: string } & HostServices): readonly Requirement[] {
  // Open choice `requires-of-roles`.
  const requirements = (by: string, { value, at }: Placed<{ readonly requires?: readonly string[] | undefined }>) =>
    (value.requires ?? []).map((token, index) => ({ by, token, position: () => at("requires", index) }));
  return [
    ...host.units.flatMap(({ service }) => requirements(`service ${service.value.name}`, service)),
    ...[...model.roles]
      .filter(([, { value }]) => value.main === host.name)
      .flatMap(([name, role]) => requirements(`role ${name}`, role)),
  ];
}

/** Says of a token who provides it elsewhere; else the same name of another kind, and names that differ by a slip. */
function nearTokens(provided: ReadonlySet<string>, model: SiteModel): (token: string) => string {
  const elsewhere = new Map(
    model.services.flatMap(({ value }) => providedBy(value).map((token) => [token, value.name] as const)),
  );
  const tokens = [...provided].map(split);
  const byName = grouped(tokens, ({ name }) => name);
  const byKind = grouped(tokens, ({ kind }) => kind);
  return (token) => {
    const provider = elsewhere.get(token);
    if (provider !== undefined) return `; service ${provider} provides it but does not run on this host`;
    const { kind, name } = split(token);
    const sameName = (byName.get(name) ?? []).map((other) => `${other.kind}:${name}`);
    const slips = nearNames(
      name,
      (byKind.get(kind) ?? []).map((other) => other.name),
    ).map((other) => `${kind}:${other}`);
    const near = [...sameName, ...slips].sort();
    return near.length === 0 ? "" : `; similar: ${near.join(", ")}`;
  };
}

function split(token: string): { readonly kind: string; readonly name: string } {
  const colon = token.indexOf(":");
  return { kind: token.slice(0, colon), name: token.slice(colon + 1) };
}
