/** The API's constants. Clients may load this file: it imports no schema. */

/** Names the caller, percent-encoded, while the server has no users. */
export const ACTOR_HEADER = "x-tenure-actor";

/** Names the agent that sends a request for the caller. Such a request can only read and propose. */
export const AGENT_HEADER = "x-tenure-agent";
export const AGENT_NAME = /^[A-Za-z0-9][\w.-]{0,39}$/u;
export const AGENT_NAME_FORM = "1 to 40 letters, digits, dots, hyphens or underscores, starting with a letter or digit";

/** Tells two requests for a change with equal content apart. Without it, the second is a repeat of the first. */
export const IDEMPOTENCY_HEADER = "idempotency-key";

/** The longest that one request waits. To wait longer, repeat the request. */
export const MAX_WAIT_SECONDS = 25;

export const ROLES = ["viewer", "operator", "approver", "admin"] as const;
export type Role = (typeof ROLES)[number];

/** The most devices of one inventory request that is not a preview. */
export const INVENTORY_BATCH = 100;

/** Membership of an Ansible or Nornir group is the label `group/NAME=true`. */
export const GROUP_LABEL = "group/";

/** A worker's build id. The server refuses the requests of any other build than its own. */
export const BUILD_HEADER = "x-tenure-build";

/** The server's release, in every reply. */
export const VERSION_HEADER = "x-tenure-version";

/** The setting `timeZone`, in every reply of the leader. Clients show times in this zone. */
export const TIME_ZONE_HEADER = "x-tenure-time-zone";

/** Why the parameter `at` may have selected the wrong revision. */
export const TIME_DOUBT_HEADER = "x-tenure-time-doubt";

/** The leader's epoch, in the reply to `GET /healthz`. `NO_EPOCH` there, and on a 503: the server did nothing. */
export const EPOCH_HEADER = "x-tenure-epoch";
export const NO_EPOCH = "none";

/** A prune deletes history of these last days only if its request says so. */
export const RECENT_DAYS = 30;
