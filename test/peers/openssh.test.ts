/** The SSH transport against OpenSSH's own server, agent and file formats. */
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { JumpHost, SshFacts } from "../../providers/capability.ts";
import { type SshConnectOptions, connectSsh } from "../../providers/transport/ssh-connection.ts";
import { type KeyFile, OpenSshLab, missingOpenSsh } from "../support/openssh.ts";
import { describePeer } from "../support/peer-suite.ts";
import { openDevice } from "../../activities/device/device-session.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { CredentialGuard } from "../../server/inventory/credentials/credential-guard.ts";
import { loginService } from "../../server/operations/workers/worker-service.ts";
import { createRegistry } from "../../worker/providers.ts";
import { eventually } from "../support/eventually.ts";

describePeer("OpenSSH", missingOpenSsh(), () => {
  const { username } = userInfo();
  const host = "127.0.0.1";
  const unknown = { hostKey: { kind: "refuse-unknown" } } as const;
  const pin = ({ sha256 }: KeyFile) => ({ hostKey: { kind: "pinned", sha256 } }) as const;
  let lab: OpenSshLab;
  let keys: Record<"user" | "rsa" | "ecdsa" | "ed25519" | "bastion", KeyFile>;
  let ports: Record<"device" | "bastion" | "old", number>;

  beforeAll(async () => {
    lab = new OpenSshLab();
    keys = {
      user: lab.key("user", "rsa"),
      rsa: lab.key("rsa", "rsa"),
      ecdsa: lab.key("ecdsa"),
      ed25519: lab.key("ed25519", "ed25519"),
      bastion: lab.key("bastion"),
    };
    const old = [
      "KexAlgorithms diffie-hellman-group14-sha1",
      "Ciphers aes128-cbc",
      "MACs hmac-md5",
      "HostKeyAlgorithms ssh-rsa",
    ];
    ports = {
      device: await lab.startSshd([keys.rsa, keys.ecdsa, keys.ed25519], keys.user, ["AllowTcpForwarding no"]),
      bastion: await lab.startSshd([keys.bastion], keys.user),
      old: await lab.startSshd([keys.rsa], keys.user, old),
    };
    await lab.startAgent([keys.ecdsa, keys.user]);
  });
  afterAll(() => lab.stop());
  beforeEach(() => {
    lab.write("config", "");
    lab.write("known_hosts", "");
  });

  const byKey = () =>
    ({ username, proof: { kind: "private-key", privateKey: readFileSync(keys.user.path, "utf8") } }) as const;
  const byAgent = (socket?: string) => ({ credentials: { username: "", proof: { kind: "agent", socket } } }) as const;
  const bastion = (): JumpHost => ({ host, port: ports.bastion, credentials: byKey(), ...pin(keys.bastion) });
  const known = (port: number, key: KeyFile): string => `[${host}]:${String(port)} ${key.publicKey}\n`;

  /** Logs in and checks that the subsystem echoes `size` bytes. */
  async function logIn(options: Partial<SshConnectOptions>, size = 10): Promise<SshFacts> {
    const openSsh = { home: lab.home, agentSocket: lab.agentSocket };
    const connection = await connectSsh({
      host,
      port: ports.device,
      credentials: byKey(),
      hostKey: { kind: "accept-new" },
      openSsh,
      ...options,
    });
    try {
      const stream = await connection.openSubsystem("netconf");
      let echoed = 0;
      stream.on("data", (chunk: Buffer) => (echoed += chunk.length)).end(Buffer.alloc(size));
      await once(stream, "end");
      expect(echoed).toBe(size);
      return connection.ssh;
    } finally {
      await connection.close();
    }
  }

  it.each(["rsa", "ecdsa", "ed25519"] as const)("case 146: finds the pinned %s key among several", async (type) => {
    const { hostKey } = await logIn(pin(keys[type]));
    expect(hostKey).toEqual({ sha256: keys[type].sha256, type: keys[type].publicKey.split(" ")[0] });
    expect(await logIn({ hostKey: { kind: "pinned", ...hostKey } })).toMatchObject({ hostKey });
  });

  it("case 146: a pin that matches none of the keys is a mismatch", async () => {
    await expect(logIn(pin(keys.bastion))).rejects.toMatchObject({ code: "HostKeyMismatch" });
  });

  it("case 145: uses old algorithms only on request, and names the offer", async () => {
    await expect(logIn({ port: ports.old })).rejects.toMatchObject({
      message: expect.stringMatching(/offers diffie-hellman-group14-sha1$/),
      remedy: expect.stringContaining("--ssh-legacy-algorithms"),
    });
    await logIn({ port: ports.old, legacyAlgorithms: true });
    lab.write("config", "KexAlgorithms +diffie-hellman-group14-sha1");
    await expect(logIn({ port: ports.old })).rejects.toThrow("cipher algorithm; it offers aes128-cbc");
  });

  it.each([
    ["Ciphers -aes*,chacha20-poly1305@openssh.com", "cipher"],
    ["Ciphers aes128-cbc", "cipher"],
    ["KexAlgorithms -*", "key exchange"],
    ["HostKeyAlgorithms ssh-dss", "host key"],
    ["Ciphers aes128-ctr\nMACs -hmac-sha?*", "MAC"],
  ])("does not use what %j disables", async (config, kind) => {
    lab.write("config", config);
    await expect(logIn({})).rejects.toMatchObject({
      message: expect.stringContaining(`no matching ${kind} algorithm`),
      remedy: expect.stringContaining("in the worker's SSH configuration"),
    });
  });

  it("uses the algorithms that the configuration leaves", async () => {
    lab.write("config", "HostKeyAlgorithms -ssh-ed25519,ecdsa-*\nCiphers aes256-ctr\nMACs ^hmac-sha2-512");
    expect((await logIn({})).hostKey.type).toBe("ssh-rsa");
    lab.write("config", "HostKeyAlgorithms -*");
    await expect(logIn({})).rejects.toThrow("leaves no algorithm");
  });

  it("case 145: carries megabytes through a chain of jump hosts", async () => {
    const facts = await logIn({ jumpHosts: [bastion(), bastion()], ...pin(keys.rsa) }, 5_000_000);
    expect(facts.jumpHostKeys.map(({ sha256 }) => sha256)).toEqual([keys.bastion.sha256, keys.bastion.sha256]);
  });

  it("says when the jump host is at fault", async () => {
    await expect(logIn({ jumpHosts: [{ ...bastion(), ...pin(keys.rsa) }] })).rejects.toThrow("host key of jump host");
    const noForwarding = { ...bastion(), port: ports.device, ...pin(keys.ed25519) };
    await expect(logIn({ jumpHosts: [noForwarding] })).rejects.toThrow(/jump host .* did not forward/);
  });

  // Among devices, the third decides only if enough sessions have connected by then.
  it.each([
    ["devices", 4],
    ["a jump host", 3],
  ])("sends a wrong password to %s at most %i times in eight sessions", async (peer, limit) => {
    const port = await lab.startSshd([keys.ed25519], keys.user, ["AuthenticationMethods password"]);
    const user = `absent${String(port)}`;
    const file = `${lab.home}/${user}.json`;
    writeFileSync(file, JSON.stringify({ username: user, password: "wrong" }), { mode: 0o600 });
    const hop = { host, port, credentials: `file:${file}`, hostKey: { kind: "accept-new" } };
    const device = {
      ...hop,
      provider: "netconf",
      moduleSet: "known",
      ssh: { jumpHosts: peer === "devices" ? [] : [hop] },
    };
    const registry = createRegistry();
    const request = {
      registry,
      profile: registry.get("netconf").profiles[0],
      owner: loginService(new CredentialGuard()),
      secrets: await openSecretBox(`${lab.home}/keys`),
    };
    const open = (name: string): Promise<unknown> =>
      openDevice({ ...request, device: { ...device, name } } as never, {
        signal: new AbortController().signal,
        deadline: Infinity,
      });
    const errors = await Promise.all("abcdefgh".split("").map((name) => open(name).then(() => "", String)));
    const times = errors.filter((error) => !error.includes("login not tried")).length;
    expect([3, limit]).toContain(times);
    const failures = (): number => lab.log.split(`Failed password for invalid user ${user}`).length - 1;
    await eventually("the log of sshd", () => Promise.resolve(failures() >= times || undefined));
    expect(failures()).toBe(times);
  });

  it("logs in with the agent, and honours IdentitiesOnly", async () => {
    expect(await logIn(byAgent(lab.agentSocket))).toMatchObject({ user: username });
    lab.write("config", "IdentitiesOnly yes\nIdentityFile ~/ecdsa.pub");
    await expect(logIn(byAgent(lab.agentSocket))).rejects.toMatchObject({ code: "AuthenticationFailed" });
  });

  it("uses IdentityFile if the agent is gone", async () => {
    await expect(logIn(byAgent(`${lab.agentSocket}-gone`))).rejects.toMatchObject({ retryable: true });
    lab.write("config", "IdentityFile %d/user");
    await logIn(byAgent(`${lab.agentSocket}-gone`));
  });

  it("trusts a hashed known_hosts entry and requests its key type", async () => {
    await expect(logIn(unknown)).rejects.toMatchObject({ code: "HostKeyUnknown" });
    lab.run("ssh-keygen", "-H", "-f", lab.write("known_hosts", known(ports.device, keys.rsa)));
    expect((await logIn(unknown)).hostKey.sha256).toBe(keys.rsa.sha256);
  });

  it("refuses a key that known_hosts contradicts or revokes", async () => {
    lab.write("known_hosts", `# lab\n${known(ports.device, keys.bastion)}@revoked * ${keys.rsa.publicKey}`);
    await expect(logIn({})).rejects.toThrow(/listed in .*known_hosts:2/);
    await logIn(pin(keys.ed25519));
    await expect(logIn({ hostKey: { ...pin(keys.rsa).hostKey, type: "ssh-rsa" } })).rejects.toThrow("revoked");
  });

  it("follows Include, HostName, Port and ProxyJump", async () => {
    lab.write("known_hosts", known(ports.device, keys.ecdsa) + known(ports.bastion, keys.bastion));
    lab.write("lab.conf", `Host edge*\r\n\tport=${String(ports.device)} # NETCONF\r\n\tProxyJump gate\r\n`);
    lab.write(
      "config",
      `HostName ${host}\nInclude ${lab.home}/.ssh/*.conf\nHost gate\n  Port ${String(ports.bastion)}\n`,
    );
    const facts = await logIn({ host: "edge1", port: ports.old, portIsDefault: true, ...unknown });
    expect(facts).toMatchObject({ port: ports.device, jumpHostKeys: [{ sha256: keys.bastion.sha256 }] });
    expect((await logIn({ host: "edge1", jumpHosts: [] })).jumpHostKeys).toEqual([]);
  });

  it("runs ProxyCommand and reports its failure", async () => {
    const hosts = lab.write("known_hosts", known(ports.bastion, keys.bastion));
    const ssh = `ssh -F none -oBatchMode=yes -oIdentityAgent=none -oUserKnownHostsFile=${hosts} -i ${keys.user.path}`;
    lab.write("config", `ProxyCommand ${ssh} -W %h:%p -p ${String(ports.bastion)} ${host}`);
    await logIn({});
    lab.write("known_hosts", "");
    await expect(logIn({})).rejects.toThrow(/ProxyCommand failed: .*verification failed/s);
  });

  it.each([
    ["ProxyCommand true %h", "a;b", "not allowed in ProxyCommand"],
    [`ProxyJump ${host}`, host, "ProxyJump forms a loop"],
    ["Include config", host, "nested too deeply"],
  ])("refuses %s for host %s", async (config, name, message) => {
    lab.write("config", config);
    await expect(logIn({ host: name })).rejects.toThrow(message);
  });
});
