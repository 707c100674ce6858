/**
 * What is wrong with a site model whichever host it is compiled for: names that stand for two things, names that stand
 * for nothing, prefixes that overlap.
 */
import { shared } from "../model/grouped.ts";
import type { SiteModel } from "./read-site-model.ts";
import { type Claim, type SiteError, conflict } from "./site-diagnostic.ts";

/**
 * All of them at once: `site-service-twice`, `site-interlock-twice`, `site-undeclared`, `site-prefix-twice`,
 * `site-prefix-nested`.
 */
export function modelConflicts(model: SiteModel): readonly SiteError[] {
  // Open choice `whole-model`.
  return [...servicesTwice(model), ...interlocksTwice(model), ...undeclared(model), ...overlappingPrefixes(model)];
}

function servicesTwice({ services }: SiteModel): readonly SiteError[] {
  return shared(services, ({ value }) => value.name).map(([name, same]) =>
    conflict("site-service-twice", {
      problem: `more than one service is called ${name}`,
      claims: same.map(({ value, at }) => ({
        by: "one",
        says: `runs ${JSON.stringify(value.command)}`,
        position: at("name"),
      })),
      resolution: "give each a unique name, or merge them",
    }),
  );
}

function interlocksTwice({ bundles }: SiteModel): readonly SiteError[] {
  const interlocks = [...bundles].flatMap(([bundle, { value, at }]) =>
    (value.interlocks ?? []).map(({ id, pre_action }, index) => ({
      id,
      by: `bundle ${bundle}`,
      says: `runs ${JSON.stringify(pre_action.command)}`,
      position: at("interlocks", index, "id"),
    })),
  );
  return shared(interlocks, ({ id }) => id).map(([id, claims]) =>
    conflict("site-interlock-twice", {
      problem: `more than one interlock is called ${id}`,
      claims,
      resolution: "give each a unique id",
    }),
  );
}

/** One error for each name, however many use it. */
function undeclared({ domains, bundles, roles, services }: SiteModel): readonly SiteError[] {
  const users = [...bundles].map(([name, { value, at }]) => ({
    kind: "domain" as const,
    name: value.domain,
    by: `bundle ${name}`,
    position: at("domain"),
  }));
  const uses = services.flatMap(({ value, at }) =>
    (["domain", "bundle", "role"] as const).flatMap((kind) => {
      const name = value[kind];
      return name === undefined ? [] : [{ kind, name, by: `service ${value.name}`, position: at(kind) }];
    }),
  );
  const declared = { domain: domains, bundle: bundles, role: roles };
  const missing = [...users, ...uses].filter(({ kind, name }) => !declared[kind].has(name));
  const names = new Map(missing.map(({ kind, name }) => [`${kind} ${name}`, { kind, name }]));
  return [...names].map(([what, { kind, name }]) =>
    conflict("site-undeclared", {
      problem: `there is no ${what}`,
      claims: missing
        .filter((each) => each.kind === kind && each.name === name)
        .map(({ by, position }) => ({ by, says: "refers to it", position })),
      resolution: `declare it, or name one of ${[...declared[kind].keys()].sort().join(", ")}`,
    }),
  );
}

function overlappingPrefixes({ writers }: SiteModel): readonly SiteError[] {
  const claims = writers.map(({ value, at }) => ({
    prefix: value.prefix,
    by: value.writer,
    says: `writes ${value.prefix}`,
    position: at("prefix"),
  }));
  const twice = shared(claims, ({ prefix }) => prefix).map(([prefix, same]) =>
    conflict("site-prefix-twice", {
      problem: `more than one writer has the prefix ${prefix}`,
      claims: same,
      resolution: "declare it only once",
    }),
  );
  const nested = claims.flatMap((outer) =>
    claims
      .filter(({ prefix }) => prefix !== outer.prefix && prefix.startsWith(stemOf(outer.prefix)))
      .map((inner) => nesting(outer, inner)),
  );
  return [...twice, ...nested];
}

function nesting(outer: Claim & { readonly prefix: string }, inner: Claim & { readonly prefix: string }): SiteError {
  return conflict("site-prefix-nested", {
    problem: `the prefix ${inner.prefix} lies within ${outer.prefix}`,
    claims: [outer, inner],
    resolution: "prefixes that do not overlap, so that each label has one writer",
  });
}

/** What all labels under a prefix begin with: `org.example.` of `org.example.*`. */
export function stemOf(prefix: string): string {
  return prefix.slice(0, -1);
}
