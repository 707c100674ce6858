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

async function sshLogin({ host, port, hostKey, credentials, ssh = {} }: DeviceReference): Promise<Login> {
  return {
    credentials: await resolveCredentials(credentials),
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
    credentials: await resolveCredentials(credentials),
    hostKey: hostKeyCheck(hostKey, hostKeyType),
  };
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
  const { client, ...credentials } = await resolveTlsCredentials(device.credentials, certificate);
  return {
    credentials,
    endpoint: { kind: "tls", host: device.host, port: device.port, mode, ca, serverName, pin, client },
  };
}
