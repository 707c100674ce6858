/** FRR on a kernel of its own (user-mode-linux), which has VRF links even where the host's kernel lacks them. */
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { FrrRouter } from "../../../client/demo/frr-router.ts";
import { hasAmx } from "../machine.ts";

export const lacksUml = hasAmx || (!existsSync("/usr/bin/linux.uml") && process.env["CI"] === undefined);

const MANAGEMENT = { outside: "198.18.0.1", guest: "198.18.0.2" };

/** The guest sees the files of the namespaces around it, read-only, and so has their user and SSH keys. */
const initScript = ({ name, links, daemons, setup }) => `#!/bin/sh -e
export PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/lib/frr
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mountpoint -q /dev || mount -t devtmpfs devtmpfs /dev
mkdir -p /dev/pts
mount -t devpts devpts /dev/pts
for folder in /run/frr /var/tmp /var/log /etc/frr; do mount -t tmpfs -o mode=755 tmpfs $folder; done
echo 'service integrated-vtysh-config' >/etc/frr/vtysh.conf
touch /etc/frr/frr.conf /var/log/lastlog
chown -R frr:frr /run/frr /var/tmp /etc/frr
ln -s /usr/lib/uml /var/tmp/lib
modprobe -d /var/tmp -a ipv6 vrf bridge vxlan
hostname ${name}
echo 1 >/proc/sys/net/ipv4/ip_forward
ip link set lo up
${links.map((link, at) => `ip link set vec${at} name ${link} up`).join("\n")}
ip address add ${MANAGEMENT.guest}/30 dev mgmt
${setup}
for daemon in ${daemons.join(" ")}; do $daemon -d -P 0; done
/usr/sbin/sshd -f /run/sshd_config -o PidFile=none
for try in $(seq 300); do if ss -Hltn sport 22 | grep -q .; then break; fi; sleep 0.1; done
echo guest is ready
exec sleep infinity
`;

/** Each of `ports` is a link in the guest, whose other end has the same name in the namespaces `outside`. */
export async function startUmlRouter({ name, ports, daemons, setup }) {
  const outside = await FrrRouter.start(name, []);
  try {
    await boot(outside, { name, links: ["mgmt", ...ports], daemons, setup });
  } catch (error) {
    await outside.stop();
    throw error;
  }
  const server = createServer({ noDelay: true }, (socket) => relay(outside, socket));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    name,
    outside,
    login: outside.login,
    port: server.address().port,
    stop() {
      server.close();
      return outside.stop();
    },
  };
}

async function boot(outside, guest) {
  for (const link of guest.links) {
    await outside.run("ip", "tuntap", "add", link, "mode", "tap");
    await outside.run("ip", "link", "set", link, "up");
  }
  await outside.run("ip", "address", "add", `${MANAGEMENT.outside}/30`, "dev", "mgmt");
  await outside.run("sh", "-c", 'printf %s "$0" >/run/init && chmod +x /run/init', initScript(guest));
  const taps = guest.links.map((link, at) => `vec${at}:transport=tap,ifname=${link}`);
  const options = "mem=384M rootfstype=hostfs ro quiet init=/run/init uml_dir=/run con=null con0=null,fd:1";
  const kernel = outside.spawn("sh", "-c", `TMPDIR=/run HOME=/run linux.uml ${options} ${taps.join(" ")} 2>&1 | cat`);
  const log = [];
  for await (const line of createInterface({ input: kernel.stdout })) {
    if (line.includes("guest is ready")) return;
    log.push(line);
  }
  throw new Error(`router ${guest.name} did not boot:\n${log.join("\n")}`);
}

function relay(outside, socket) {
  const child = outside.spawn("socat", "-", `TCP:${MANAGEMENT.guest}:22,nodelay`);
  socket.pipe(child.stdin).on("error", () => socket.destroy());
  child.stdout.pipe(socket).on("error", () => child.stdin.end());
}
