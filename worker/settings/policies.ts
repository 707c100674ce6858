/** The settings that decide who may change what. A server reads them once, so it leads with those that it announced. */
import canonicalize from "canonicalize";
import { digestOf } from "../../graph/canonical-json.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import type { ApprovalPolicy } from "../../plan/approval/approval-policy.ts";
import type { GivenProfiles } from "../../graph/documents/device-knowledge.ts";
import type { PolicyDigests } from "../../server/inventory/policies/policy-digests.ts";
import type { RoleContext } from "../roles/role-context.ts";
import { readConfiguredApproval, readConfiguredPolicy } from "./config.ts";
import { readGivenProfiles } from "./device-profiles.ts";

export interface Policies {
  readonly approval: ApprovalPolicy;
  readonly usesDefaultApproval: boolean;
  readonly validationPolicy: ValidationPolicy | undefined;
  readonly profiles: GivenProfiles;
  readonly digests: PolicyDigests;
}

/** The digests leave out file names, comments, addresses of this server, and the built-in profiles of its release. */
export async function readPolicies({
  dataFolder,
  config,
  registry,
}: Pick<RoleContext, "dataFolder" | "config" | "registry">): Promise<Policies> {
  const validationPolicy = await readConfiguredPolicy(dataFolder, config);
  const approval = await readConfiguredApproval(dataFolder, config);
  const usesDefaultApproval = (config.approval.author ?? config.approval.policy) === undefined;
  const { profiles, files } = await readGivenProfiles(dataFolder, config, registry);
  const { oidc, recordRole, secretRefs, credentialRefs, sessionLifetime } = config.auth;
  const settings = {
    approval: { ...approval, usesDefaultApproval },
    validation: validationPolicy,
    profiles: files.map((file) => ({ ...file, placeOf: undefined })),
    providers: config.providers && [...config.providers].sort(),
    auth: { recordRole, secretRefs, credentialRefs, sessionLifetime },
    "auth.oidc": oidc && { ...oidc, clientSecret: undefined, clientAuthMethod: undefined },
    repositories: config.repositories.map(({ apply, reviewStatus, ...repository }) => ({
      ...repository,
      token: undefined,
      app: undefined,
      pollEvery: undefined,
      // Defaults are left out, so that a standby of a newer release has the accepted digest.
      ...(apply !== "after-merge" && { apply }),
      ...(!reviewStatus && { reviewStatus }),
    })),
  };
  const digests = Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [name, digestOf(canonicalize(value) ?? "")]),
  );
  return { approval, usesDefaultApproval, validationPolicy, profiles, digests };
}
