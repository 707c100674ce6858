/** CPU time and memory of running processes, from Linux's /proc. */
import { readFileSync } from "node:fs";

export interface ProcessUsage {
  /** Seconds, user and system. */
  readonly cpu: number;
  readonly residentMb: number;
  readonly peakMb: number;
}

const TICKS_PER_SECOND = 100;

function procFile(pid: number, name: string): string {
  return readFileSync(`/proc/${pid}/${name}`, "utf8");
}

export function usageOf(pid: number): ProcessUsage {
  const stat = procFile(pid, "stat");
  const [user, system] = stat.slice(stat.lastIndexOf(")")).split(" ").slice(12);
  const status = procFile(pid, "status");
  const megabytes = (field: string): number => Number(new RegExp(`${field}:\\s*(\\d+)`, "u").exec(status)?.[1]) / 1024;
  return {
    cpu: (Number(user) + Number(system)) / TICKS_PER_SECOND,
    residentMb: megabytes("VmRSS"),
    peakMb: megabytes("VmHWM"),
  };
}

/** The descendant of `root` that was started with this argument. */
export function descendantWith(root: number, argument: string): number {
  const queue = [root];
  for (const pid of queue) {
    if (procFile(pid, "cmdline").split("\0").includes(argument)) return pid;
    queue.push(...procFile(pid, `task/${pid}/children`).split(" ").filter(Boolean).map(Number));
  }
  throw new Error(`process ${root} has no descendant with the argument ${argument}; is TEMPORAL_ADDRESS set?`);
}
