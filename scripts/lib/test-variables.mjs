const MACHINE_SETTINGS = [
  "TENURE_PEERS_DIR",
  "TENURE_TEMPORAL_DOWNLOAD",
  "TENURE_DEBIAN_MIRROR",
  "TENURE_PASSED_FILES",
  "TENURE_STOP_AT",
];

/** Whether this environment variable may shorten a run of tests, or rewrite its expectations. */
export function altersTests(name) {
  return /^(TENURE_|UPDATE_)/.test(name) && !MACHINE_SETTINGS.includes(name);
}
