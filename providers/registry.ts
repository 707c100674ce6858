/** Providers by name. Filled from one list at the start of the worker; no import registers anything by itself. */
import type { Provider } from "./capability.ts";
import { ProviderError, ProviderErrorCode } from "./error.ts";

export class ProviderRegistry {
  readonly #providers = new Map<string, Provider>();
  #enabled: readonly string[] | undefined;

  /** Throws on a name that is taken: two providers of one name are a mistake of the build, found at start. */
  register(provider: Provider): void {
    if (this.#providers.has(provider.name)) throw new Error(`provider ${provider.name} is registered twice`);
    this.#providers.set(provider.name, provider);
  }

  /** Throws InvalidArgument naming the known ones. */
  get(name: string): Provider {
    const provider = this.#providers.get(name);
    if (provider !== undefined) return provider;
    throw new ProviderError({
      code: ProviderErrorCode.InvalidArgument,
      message: `no provider ${name}`,
      details: [{ fieldPath: "provider", description: `known: ${this.names().join(", ")}` }],
    });
  }

  /** Undefined enables all. A disabled provider keeps its profiles, so its devices can still be shown. */
  enableOnly(names: readonly string[] | undefined): void {
    const unknown = names?.find((name) => !this.#providers.has(name));
    if (unknown !== undefined)
      throw new Error(`config.yaml: providers: no provider ${unknown}; known: ${this.names().join(", ")}`);
    this.#enabled = names;
  }

  /** In order of preference: that of the configuration, else that of registration. */
  enabled(): readonly Provider[] {
    return (this.#enabled ?? [...this.#providers.keys()]).map((name) => this.get(name));
  }

  /** Like `get`, but throws CapabilityMissing for a disabled provider. */
  getEnabled(name: string): Provider {
    const provider = this.get(name);
    if (this.enabled().includes(provider)) return provider;
    throw new ProviderError({
      code: ProviderErrorCode.CapabilityMissing,
      message: `provider ${name} is disabled`,
      remedy: "add it to providers in config.yaml and restart Tenure",
    });
  }

  names(): readonly string[] {
    return [...this.#providers.keys()].sort();
  }
}
