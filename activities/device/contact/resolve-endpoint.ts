/** Turns the references of a device into an endpoint and credentials. */
import { homedir } from "node:os";
import type {
  DeviceReference,
  HostKeyPolicy,
  JumpHostReference,
  TlsReference,
} from "../../../contract/device-reference.ts";
import type { ConnectRequest, HostKeyCheck, JumpHost, OpenSshFiles } from "../../../providers/capability.ts";
import { resolveCredentials, resolveTlsCredentials } from "../../../runtime/secrets/credentials.ts";
import type { ReadDocument } from "../../../graph/documents/typed-documents.ts";

type Login = Pick<ConnectRequest, "endpoint" | "credentials">;

export function resolveEndpoint(device: DeviceReference, read: ReadDocument): Promise<Login> {
  return device.tls === undefined ? sshLogin(device) : tlsLogin(device, device.tls, read);
}

async function sshLogin({ name, host, port, hostKey, credentials, ssh = {} }: DeviceReference): Promise<Login> {
  return {
    credentials: await resolveCredentials(credentials, environmentFor(name)),
    endpoint: {
      kind: "ssh",
      host,
      port,
      portIsDefault: ssh.portIsDefault,
      hostKey: hostKeyCheck(hostKey, ssh.hostKeyType),
      jumpHosts: ssh.jumpHosts && (await Promise.all(ssh.jumpHosts.map(jumpHost))),
      legacyAlgorithms: ssh.legacyAlgorithms,
      openSsh: ssh.useConfig === true ? openSshFiles() : undefined,
    },
  };
}

async function jumpHost({ host, port, credentials, hostKey, hostKeyType }: JumpHostReference): Promise<JumpHost> {
  return {
    host,
    port,
    // With the device's name, a command could give the device's password to the jump host.
    credentials: await resolveCredentials(credentials, environmentFor(host)),
    hostKey: hostKeyCheck(hostKey, hostKeyType),
  };
}

/** One command can thus serve devices with different passwords. */
function environmentFor(name: string): NodeJS.ProcessEnv {
  return { ...process.env, TENURE_DEVICE: name };
}

function hostKeyCheck(policy: HostKeyPolicy, type: string | undefined): HostKeyCheck {
  if (policy.kind === "unknown") return { kind: "refuse-unknown" };
  return policy.kind === "pinned" ? { ...policy, type } : policy;
}

function openSshFiles(): OpenSshFiles | undefined {
  const { TENURE_SSH_CONFIG: configFile, SSH_AUTH_SOCK: agentSocket } = process.env;
  return configFile === "none" ? undefined : { home: homedir(), configFile, agentSocket };
}

async function tlsLogin(device: DeviceReference, tls: TlsReference, read: ReadDocument): Promise<Login> {
  const { mode = "verify", serverName, pin } = tls;
  const ca = tls.authority === undefined ? undefined : await read(tls.authority);
  const certificate = tls.certificate === undefined ? undefined : await read(tls.certificate);
  const environment = environmentFor(device.name);
  const { client, ...credentials } = await resolveTlsCredentials(device.credentials, certificate, environment);
  return {
    credentials,
    endpoint: { kind: "tls", host: device.host, port: device.port, mode, ca, serverName, pin, client },
  };
}
