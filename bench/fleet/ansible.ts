/** One leaf on every device with Ansible's `netconf_config`, set up as for a large network. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Sample } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { runProgram } from "../measure.ts";
import { type FleetDevice, LOGIN } from "./devices.ts";

const BIN = fileURLToPath(new URL("../../.venv/bin", import.meta.url));

/** As many as Nornir has threads. Ansible's default of 5 would leave the processor idle while devices answer. */
export const ANSIBLE_FORKS = 20;

/** Only the elapsed time is complete: each connection is a daemon, whose CPU time no parent collects. */
export function runAnsible(devices: readonly FleetDevice[], edit: string): Promise<Sample> {
  return withFolder(async (folder) => {
    await writeFile(join(folder, "ansible.cfg"), settings(folder));
    await writeFile(join(folder, "inventory.json"), JSON.stringify(inventory(devices)));
    await writeFile(join(folder, "playbook.json"), JSON.stringify([play(edit)]));
    // Ansible refuses to start in a locale that is not UTF-8.
    const environment = [`ANSIBLE_CONFIG=${join(folder, "ansible.cfg")}`, "LC_ALL=C.UTF-8"];
    const command = [join(BIN, "ansible-playbook"), "--inventory", "inventory.json", "playbook.json"];
    const { code, stdout, stderr, wall, cpu } = await runProgram("env", [...environment, ...command], { cwd: folder });
    if (code !== 0)
      throw new Error(`ansible-playbook exited with ${code}: ${stderr.slice(-1000)}${stdout.slice(0, 2000)}`);
    return { wall, cpu };
  });
}

/** Like the script, it checks no host keys and tries no SSH keys. The long timeouts are for a busy machine. */
function settings(folder: string): string {
  return `[defaults]
home = ${folder}
forks = ${ANSIBLE_FORKS}
host_key_checking = false

[paramiko_connection]
look_for_keys = false

[persistent_connection]
connect_timeout = 300
command_timeout = 300
`;
}

function inventory(devices: readonly FleetDevice[]): object {
  const hosts = devices.map(({ simulator, port }) => [simulator.name, { ansible_port: port }] as const);
  const vars = {
    ansible_host: "127.0.0.1",
    ansible_user: LOGIN.username,
    ansible_password: LOGIN.password,
    ansible_connection: "ansible.netcommon.netconf",
    // Without these two, Ansible probes for the platform and for a Python.
    ansible_network_os: "ansible.netcommon.default",
    ansible_python_interpreter: join(BIN, "python"),
    // Runs the module in the fork, not in a new Python process.
    ansible_network_import_modules: true,
  };
  return { all: { hosts: Object.fromEntries(hosts), vars } };
}

/** The module locks the candidate, reads it before and after the edit, and commits. */
function play(edit: string): object {
  const content = `<config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">${edit}</config>`;
  const task = { "ansible.netcommon.netconf_config": { content, format: "xml", target: "candidate", lock: "always" } };
  return { hosts: "all", gather_facts: false, tasks: [task] };
}
