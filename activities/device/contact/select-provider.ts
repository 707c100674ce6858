/** Finds provider, transport and port where the user left them open. */
import type { ContactRequest, EndpointChoice } from "../../../contract/activities/inventory.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { Endpoint, Provider } from "../../../providers/capability.ts";
import { ProviderErrorCode, isProviderError } from "../../../providers/error.ts";
import type { ProviderRegistry } from "../../../providers/registry.ts";
import { CredentialsError } from "../../../runtime/secrets/credentials.ts";
import type { GivenProfiles } from "../../../graph/documents/device-knowledge.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";

type Transport = Endpoint["kind"];

/** The ways to try, in order. Never empty. */
export function endpointCandidates(
  registry: ProviderRegistry,
  profiles: GivenProfiles,
  { device, choice, modules }: ContactRequest,
): readonly DeviceReference[] {
  if (choice === undefined) return [device];
  if (!choice.detectProvider) return [namedCandidate(registry.getEnabled(device.provider), device, choice)];
  const withProfile = registry
    .enabled()
    .filter((provider) =>
      [...(profiles[provider.name] ?? []), ...provider.profiles].some(({ name }) => name === device.profile),
    );
  const usual = registry.enabled().filter(({ isOnlyByName }) => isOnlyByName !== true);
  const candidates = (withProfile.length > 0 ? withProfile : usual).flatMap((provider) =>
    transportsOf(provider)
      .filter((transport) => transport === (choice.transport ?? transport))
      .map((transport) => candidate(provider, transport, device, choice)),
  );
  if (candidates.length === 0) throw invalid(`no enabled provider fits the ${choice.transport ?? "given"} options`);
  // The preferred provider may be unable to download modules, so it goes before SSH only if there is a folder.
  if (choice.defaultPort && modules !== undefined) return candidates;
  return candidates.sort((a, b) => Number(a.tls !== undefined) - Number(b.tls !== undefined));
}

function transportsOf({ defaultPorts }: Provider): readonly Transport[] {
  return (["ssh", "tls"] as const).filter((transport) => transport in defaultPorts);
}

function namedCandidate(provider: Provider, device: DeviceReference, choice: EndpointChoice): DeviceReference {
  const transports = transportsOf(provider);
  const transport = choice.transport === "tls" || !transports.includes("ssh") ? "tls" : "ssh";
  if (!transports.includes(transport)) throw invalid(`provider ${provider.name} does not connect over TLS`);
  return candidate(provider, transport, device, choice);
}

function candidate(
  provider: Provider,
  transport: Transport,
  device: DeviceReference,
  choice: EndpointChoice,
): DeviceReference {
  const port = choice.defaultPort ? (provider.defaultPorts[transport] ?? device.port) : device.port;
  const found = { ...device, provider: provider.name, port };
  if (transport === "ssh")
    return { ...found, tls: undefined, ssh: { ...device.ssh, portIsDefault: choice.defaultPort } };
  if ((device.ssh?.jumpHosts ?? []).length > 0)
    throw invalid(
      `jump hosts work only for SSH, and ${provider.name} would use TLS; connect directly with --no-jump-host`,
    );
  return { ...found, tls: device.tls ?? {} };
}

function invalid(message: string): RefusedError {
  return new RefusedError(message, [], FailureType.invalidArgument);
}

const HTTPS_PORT = 443;

interface Miss {
  readonly device: DeviceReference;
  readonly error: Error;
}

/** Works with the first candidate that connects. A rejected login ends the search, so that no account is locked. */
export async function firstAnswering<T>(
  candidates: readonly DeviceReference[],
  work: (device: DeviceReference, onConnected: () => void) => Promise<T>,
): Promise<T> {
  const misses: Miss[] = [];
  const connected = new Set<DeviceReference>();
  for (const [index, device] of candidates.entries()) {
    try {
      return await work(device, () => connected.add(device));
    } catch (error) {
      if (candidates.length === 1 || connected.has(device) || !allowsAnother(error)) throw error;
      // An untrusted certificate must not hide an SSH server that is trusted.
      // Nor must that of a web interface hide why the other ports failed.
      const mayBeWeb = device.port === HTTPS_PORT && misses.some((miss) => miss.device.port !== HTTPS_PORT);
      if (isUntrusted(error) && !mayBeWeb && candidates.slice(index + 1).every(({ tls }) => tls !== undefined))
        throw error;
      misses.push({ device, error });
    }
  }
  throw noAnswer(misses);
}

function allowsAnother(error: unknown): error is Error {
  if (error instanceof CredentialsError) return !error.retryable;
  return (
    isProviderError(error) &&
    error.code !== ProviderErrorCode.AuthenticationFailed &&
    error.code !== ProviderErrorCode.Cancelled
  );
}

function isUntrusted(error: Error): boolean {
  return (
    isProviderError(error) &&
    (error.code === ProviderErrorCode.HostKeyUnknown || error.code === ProviderErrorCode.HostKeyMismatch)
  );
}

function noAnswer(misses: readonly Miss[]): Error {
  const [first] = misses;
  if (first !== undefined && misses.every(({ error }) => error instanceof CredentialsError)) return first.error;
  const reasons = misses.map(({ device, error }) => {
    const remedy = isProviderError(error) && error.code !== ProviderErrorCode.Unreachable ? ` (${error.remedy})` : "";
    return `${device.provider}${device.tls === undefined ? " over SSH" : ""}: ${error.message}${remedy}`;
  });
  const answered = misses
    .map(({ error }) => error)
    .filter(isProviderError)
    .filter(({ code }) => code !== ProviderErrorCode.Unreachable);
  const advice = { remedy: answered.at(-1)?.remedy };
  return new RefusedError(`no provider could connect: ${reasons.join("; ")}`, [], FailureType.unreachable, advice);
}
