/** The settings that decide who may change what. A server leads with those that it read and announced at its start. */
import canonicalize from "canonicalize";
import { digestOf } from "../../graph/canonical-json.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import type { ApprovalPolicy } from "../../plan/approval/approval-policy.ts";
import type { GivenProfiles } from "../../graph/documents/device-knowledge.ts";
import { RequestError } from "../../server/base/request-error.ts";
import type { PolicyDigests } from "../../server/inventory/policies/policy-digests.ts";
import type { RoleContext } from "../roles/role-context.ts";
import { ConfigError, type TenureConfig, readConfig, readConfiguredApproval, readConfiguredPolicy } from "./config.ts";
import { readGivenProfiles } from "./device-profiles.ts";

export interface Policies {
  readonly approval: ApprovalPolicy;
  readonly usesDefaultApproval: boolean;
  readonly validationPolicy: ValidationPolicy | undefined;
  readonly profiles: GivenProfiles;
  readonly digests: PolicyDigests;
}

type Approval = Pick<Policies, "approval" | "usesDefaultApproval"> & { readonly digest: string };

/** The digests leave out file names, comments, addresses of this server, and the built-in profiles of its release. */
export async function readPolicies({
  dataFolder,
  config,
  registry,
}: Pick<RoleContext, "dataFolder" | "config" | "registry">): Promise<Policies> {
  const validationPolicy = await readConfiguredPolicy(dataFolder, config);
  const { approval, usesDefaultApproval, digest } = await readApproval(dataFolder, config);
  const { profiles, files } = await readGivenProfiles(dataFolder, config, registry);
  const { oidc, recordRole, secretRefs, credentialRefs, sessionLifetime } = config.auth;
  const settings = {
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
  const others = Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, settingDigest(value)]));
  return { approval, usesDefaultApproval, validationPolicy, profiles, digests: { approval: digest, ...others } };
}

/** For a reload: of `config.yaml`, only the section `approval` takes effect. Error 400 if a file is invalid. */
export async function rereadApproval(dataFolder: string): Promise<Approval> {
  try {
    return await readApproval(dataFolder, await readConfig(dataFolder));
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const remedy = "the policy in effect is unchanged. Correct the file, then run: tenure admin policy reload";
    throw new RequestError(400, { code: "invalid-policy", message: error.message, remedy });
  }
}

async function readApproval(dataFolder: string, config: TenureConfig): Promise<Approval> {
  const approval = await readConfiguredApproval(dataFolder, config);
  const usesDefaultApproval = (config.approval.author ?? config.approval.policy) === undefined;
  return { approval, usesDefaultApproval, digest: settingDigest({ ...approval, usesDefaultApproval }) };
}

function settingDigest(value: unknown): string {
  return digestOf(canonicalize(value) ?? "");
}
