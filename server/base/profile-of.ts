import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { Provider } from "../../providers/capability.ts";
import { ProviderError, ProviderErrorCode } from "../../providers/error.ts";

/** For a stored device: its profile file is gone, for example after a restore. */
export class UnknownProfileError extends ProviderError {}

/** The user's profiles take precedence. Without a name, returns the provider's generic profile. */
export function profileOf(
  provider: Provider,
  given: readonly DeviceProfile[],
  name: string | undefined,
): DeviceProfile {
  if (name === undefined) return provider.profiles[0];
  const all = [...given, ...provider.profiles];
  const profile = all.find((each) => each.name === name);
  if (profile !== undefined) return profile;
  throw new UnknownProfileError({
    code: ProviderErrorCode.InvalidArgument,
    message: `provider ${provider.name} has no profile ${name}`,
    details: [{ fieldPath: "profile", description: `known: ${all.map((each) => each.name).join(", ")}` }],
  });
}
