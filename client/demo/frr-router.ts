/** A real FRR router in namespaces of its own. It ends with this process, and changes nothing in the host's network. */
import { type ChildProcess, type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { promisify } from "node:util";
import ssh2 from "ssh2";

const PATH = "/usr/sbin:/usr/bin:/sbin:/bin:/usr/lib/frr";
const PACKAGES = { zebra: "frr", sshd: "openssh-server", ip: "iproute2", ping: "iputils-ping", nsenter: "util-linux" };

/** Runs in the new namespaces. The router lives until its standard input closes. */
const BOOT = `set -e
hostname "$NAME"
for folder in /run /var/tmp /var/lib /etc/frr; do mount -t tmpfs -o mode=755 tmpfs $folder; done
mkdir /run/frr /run/sshd /var/lib/frr
{ grep -E '^(root|frr|sshd):' /etc/passwd; echo "lab:*:$(id -u frr):$(id -g frr)::/var/tmp:/usr/bin/vtysh"; } >/run/passwd
sed '/^frrvty:/s/$/,lab/' /etc/group >/run/group
mount --bind /run/passwd /etc/passwd
mount --bind /run/group /etc/group
echo "$USER_KEY" >/run/authorized
(umask 077; echo "$HOST_KEY" >/run/host-key)
printf '%s\\n' 'HostKey /run/host-key' 'AuthorizedKeysFile /run/authorized' 'AllowUsers lab' 'AuthenticationMethods publickey' \\
  'DisableForwarding yes' 'PrintMotd no' >/run/sshd_config
mount -t tmpfs tmpfs /var/log
# Debian installs this file, and the mount has hidden it.
touch /var/log/lastlog
echo 'service integrated-vtysh-config' >/etc/frr/vtysh.conf
touch /etc/frr/frr.conf
chown -R frr:frr /run/frr /var/tmp /var/lib/frr /etc/frr
ip link set lo up
echo 1 >/proc/sys/net/ipv4/ip_forward
eval "$SETUP"
# Newer releases of FRR configure addresses and static routes through mgmtd.
if command -v mgmtd >/dev/null; then mgmtd -d -P 0 >/dev/null 2>&1; fi
printf %s "$DAEMONS" | while read -r daemon; do
  $daemon -d -P 0 </dev/null >/run/start.log 2>&1 || { cat /run/start.log >&2; exit 1; }
done
echo ready
while read -r line; do :; done`;

/** Why this machine cannot run routers. */
export function routersProblem(): string | undefined {
  if (process.platform !== "linux") return "real routers need Linux, for its network namespaces";
  const missing = Object.entries(PACKAGES).filter(
    ([program]) => !PATH.split(":").some((folder) => existsSync(`${folder}/${program}`)),
  );
  if (missing.length > 0)
    return `real routers need these packages: sudo apt-get install ${missing.map(([, name]) => name).join(" ")}`;
  return process.getuid?.() === 0 ? undefined : "real routers need root, to create network namespaces";
}

/** Takes a router that is starting, to stop it later. */
export type Tracker = (router: Promise<FrrRouter>) => Promise<FrrRouter>;

export class FrrRouter {
  readonly name: string;
  /** The content of a credentials file. */
  readonly login: { readonly username: string; readonly key: string };
  readonly #process: ChildProcess;
  readonly #closed: Promise<unknown>;
  /** Each connection gets its own OpenSSH server inside the router. */
  readonly #server = createServer({ pauseOnConnect: true, noDelay: true }, (socket) => {
    const sshd = ["/usr/sbin/sshd", "-i", "-f", "/run/sshd_config"];
    spawn("nsenter", [...this.#namespaces(), ...sshd], { stdio: [socket, socket, "ignore"], env: { PATH } });
    socket.destroy();
  });

  /** A daemon's name may be followed by options. `setup` is a shell script that runs before the daemons start. */
  static async start(
    name: string,
    daemons: readonly string[] = ["zebra", "staticd", "ospfd", "bgpd"],
    setup = "",
  ): Promise<FrrRouter> {
    const router = new FrrRouter(name, daemons, setup);
    const { stdout, stderr } = router.#process;
    let errors = "";
    stderr?.on("data", (chunk: Buffer) => (errors += chunk.toString()));
    const isReady = await Promise.race([stdout && once(stdout, "data").then(() => true), router.#closed]);
    if (isReady !== true) throw new Error(`router ${name} did not start: ${errors.trim()}`);
    await once(router.#server.listen(0, "127.0.0.1"), "listening");
    return router;
  }

  private constructor(name: string, daemons: readonly string[], setup: string) {
    const key = ssh2.utils.generateKeyPairSync("ecdsa", { bits: 256 });
    const env = {
      PATH,
      NAME: name,
      DAEMONS: daemons.map((daemon) => `${daemon}\n`).join(""),
      SETUP: setup,
      USER_KEY: key.public,
      HOST_KEY: ssh2.utils.generateKeyPairSync("ecdsa", { bits: 256 }).private,
    };
    this.name = name;
    this.login = { username: "lab", key: key.private };
    this.#process = spawn("unshare", ["--net", "--mount", "--uts", "--pid", "--kill-child", "sh", "-c", BOOT], { env });
    this.#closed = once(this.#process, "close");
  }

  /** Of its SSH server, on 127.0.0.1. */
  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** The words before a program that run it in the router. */
  get commandPrefix(): readonly string[] {
    return ["nsenter", ...this.#namespaces()];
  }

  /** Runs a program in the router. Throws unless it exits with 0. */
  async run(...command: readonly string[]): Promise<string> {
    return (
      await promisify(execFile)("nsenter", [...this.#namespaces(), ...command], { env: { PATH }, timeout: 30_000 })
    ).stdout;
  }

  /** Starts a program in the router. It ends with the router at the latest. */
  spawn(...command: readonly string[]): ChildProcessWithoutNullStreams {
    return spawn("nsenter", [...this.#namespaces(), ...command], { env: { PATH } });
  }

  /** As somebody at its console. */
  vtysh(commands: string): Promise<string> {
    return this.run(
      "vtysh",
      ...commands
        .split("\n")
        .filter(Boolean)
        .flatMap((line) => ["-c", line]),
    );
  }

  reaches(address: string, from: string): Promise<boolean> {
    return this.run("ping", "-c", "1", "-W", "1", "-I", from, address).then(
      () => true,
      () => false,
    );
  }

  /** Each end is named after the other router, as `to-r2`. */
  async connect(other: FrrRouter, portTo = (name: string): string => `to-${name}`): Promise<void> {
    const near = portTo(other.name);
    const far = portTo(this.name);
    await this.run(
      "ip",
      "link",
      "add",
      near,
      "up",
      "type",
      "veth",
      "peer",
      "name",
      far,
      "netns",
      `/proc/${String(other.#process.pid)}/ns/net`,
    );
    await other.run("ip", "link", "set", far, "up");
  }

  async stop(): Promise<void> {
    this.#server.close();
    this.#process.stdin?.end();
    await this.#closed;
  }

  #namespaces(): readonly string[] {
    const pid = String(this.#process.pid);
    // The id of an ended process may be that of another one.
    if ((this.#process.exitCode ?? this.#process.signalCode) !== null) return ["false"];
    return ["--target", pid, "--net", "--mount", "--uts", `--pid=/proc/${pid}/ns/pid_for_children`];
  }
}
