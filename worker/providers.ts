/** The providers of this build. */
import { register as registerGnmi } from "../providers/gnmi/gnmi-provider.ts";
import { register as registerNetconf } from "../providers/netconf/netconf-provider.ts";
import { ProviderRegistry } from "../providers/registry.ts";
import { register as registerRestconf } from "../providers/restconf/restconf-provider.ts";
import { register as registerCli } from "../providers/cli/cli-provider.ts";

/** In order of preference, for a device that is added without `--provider`. */
const PROVIDERS = [registerGnmi, registerNetconf, registerRestconf, registerCli];

export function createRegistry(): ProviderRegistry {
  const registry = new ProviderRegistry();
  for (const register of PROVIDERS) register(registry);
  return registry;
}
