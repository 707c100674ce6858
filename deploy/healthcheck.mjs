// Exits with 0 if the Tenure process of this container is ready, or is a standby without a fault. The image has no curl.
const response = await fetch(`http://127.0.0.1:${process.env.TENURE_MONITOR_PORT}/readyz`).catch(() => undefined);
const readiness = await response?.json();
process.stdout.write(`${JSON.stringify(readiness) ?? "no answer"}\n`);
const failed = Object.entries(readiness?.checks ?? {}).filter(([, result]) => result !== "ok");
process.exitCode = response?.ok || (failed.length === 1 && failed[0][0] === "leader") ? 0 : 1;
