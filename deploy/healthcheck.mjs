// Exits with 0 if the Tenure process of this container is ready. The image has no curl.
const response = await fetch(`http://127.0.0.1:${process.env.TENURE_MONITOR_PORT}/readyz`).catch(() => undefined);
process.stdout.write(`${(await response?.text()) ?? "no answer"}\n`);
process.exitCode = response?.ok ? 0 : 1;
