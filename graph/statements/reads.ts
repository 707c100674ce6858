/**
 * Every statement that reads, with the reason for its shape; `test/integration/graph/graph-queries.test.ts` holds the plan of
 * each. Three ways to a row:
 * - A key in braces is a primary-key lookup: 0.2 ms at a million nodes, 1,000 of them behind `UNWIND` 8 ms.
 * - An edge is walked from such a key, `HINT` saying so: 0.7 ms, and with the number of edges there. A statement is
 *   planned when it is first run, for the sizes of that day, and keeps its plan: without the hint a graph that was empty
 *   then scans the far table for ever. Behind `UNWIND` an edge is scanned always.
 *   The right side of a `JOIN` runs first and limits the scan on its left. So a far node whose properties are read goes
 *   on the left, `v JOIN (d JOIN h)`. On the right, its table is scanned whole (300,000 versions: 125 ms for 3 ms).
 * - Tables that are scanned are small, and say so.
 */
/** What a file of any model holds: these columns were there from the first on. */
export const META_OF_ANY_MODEL =
  "MATCH (n:Meta {id: 'graph'}) RETURN n.model AS model, n.record AS record, n.digest AS digest";
/** The row that says what the graph holds. */
export const META =
  "MATCH (n:Meta {id: 'graph'}) RETURN n.model AS model, n.record AS record, n.digest AS digest, n.base AS base, n.pruned AS pruned, n.pruned_time AS pruned_time";

/** What the first delivery under an idempotency key was told. */
export const KEY = "MATCH (n:Key {id: $id}) RETURN n.record AS record, n.answer AS answer";

/* ---- devices: thousands, scanned once for the catalog ---- */
export const DEVICES =
  "MATCH (n:Device) RETURN n.id AS id, n.form AS form, n.revision AS revision ORDER BY n.name, n.id";

/* ---- baselines: a few for each device, scanned once for the catalog ---- */
export const BASELINES = "MATCH (n:Baseline) RETURN n.form AS form";
export const BASELINE_PARTS = "UNWIND $ids AS id MATCH (n:BaselinePart {id: id}) RETURN n.id AS id, n.text AS text";

/* ---- items ---- */
/** A device at a revision: its module set, and the changes after its baseline. It costs the device's own versions. */
export const VERSIONS_AT =
  "MATCH (d:Device {id: $device})-[h:HAS_VERSION]->(v:Version) WHERE v.valid_from <= $revision AND v.valid_to > $revision AND (v.valid_from > $after OR v.state = 'device') HINT v JOIN (d JOIN h) RETURN v.form AS form, v.valid_from AS valid_from";
export const VERSIONS_OF_DEVICES =
  "MATCH (d:Device)-[h:HAS_VERSION]->(v:Version) WHERE d.id IN $devices AND v.valid_from <= $revision AND v.valid_to > $revision HINT v JOIN (d JOIN h) RETURN d.id AS device, v.form AS form, v.valid_from AS valid_from";
/** Some schema paths of all devices. One scan of integers costs less than a statement for each device. */
export const VERSIONS_OF_COLUMNS =
  "MATCH (v:Version)<-[h:HAS_VERSION]-(d:Device) WHERE v.schema_hash IN $hashes AND v.valid_from <= $revision AND v.valid_to > $revision HINT d JOIN (v JOIN h) RETURN d.id AS device, v.form AS form, v.valid_from AS valid_from";
/** When some schema paths or the module set of each device were written. The same scan. */
export const WRITES_OF_COLUMNS =
  "MATCH (v:Version)<-[h:HAS_VERSION]-(d:Device) WHERE v.schema_hash IN $hashes AND v.valid_from <= $revision HINT d JOIN (v JOIN h) RETURN DISTINCT d.id AS device, v.valid_from AS revision";
export const WRITES_OF_DEVICES =
  "MATCH (v:Version)<-[h:HAS_VERSION]-(d:Device) WHERE v.valid_from <= $revision HINT d JOIN (v JOIN h) RETURN DISTINCT d.id AS device, v.valid_from AS revision";
/** What a write set meets: which items stand, and what they are now (0: only links or evidence name them). */
export const ITEMS = "UNWIND $ids AS id MATCH (i:Item {id: id}) RETURN i.id AS item, i.current AS current";
export const VERSIONS =
  "UNWIND $ids AS id MATCH (v:Version {id: id}) RETURN v.id AS id, v.form AS form, v.valid_from AS valid_from";
/** History and blame walk from version to version: an item knows its current one, a version the one before, by number. */
export const ITEM = "MATCH (i:Item {id: $id}) RETURN i.current AS current";
export const VERSION =
  "MATCH (v:Version {id: $id}) RETURN v.form AS form, v.valid_from AS valid_from, v.previous AS previous";
/** What a revision changed on a device: versions that start with it. */
export const VERSIONS_OF_REVISION =
  "MATCH (d:Device {id: $device})-[h:HAS_VERSION]->(v:Version) WHERE v.valid_from = $revision HINT v JOIN (d JOIN h) RETURN v.form AS form, v.valid_from AS valid_from";

/* ---- service links ---- */
/** Links into a device at a revision, from the services that ever targeted it (TARGETS is short; items are many). */
export const OWNS_INTO_DEVICE =
  "MATCH (d:Device {id: $device})<-[t:TARGETS]-(s:Service)-[l:OWNS]->(i:Item) WHERE l.device = $device AND l.valid_from <= $revision AND l.valid_to > $revision HINT ((s JOIN l) JOIN (d JOIN t)) JOIN i WITH DISTINCT l RETURN l.form AS form";
export const DEPENDS_INTO_DEVICE =
  "MATCH (d:Device {id: $device})<-[t:TARGETS]-(s:Service)-[l:DEPENDS_ON]->(i:Item) WHERE l.device = $device AND l.valid_from <= $revision AND l.valid_to > $revision HINT ((s JOIN l) JOIN (d JOIN t)) JOIN i WITH DISTINCT l RETURN l.form AS form";
/** One scan for many devices. */
export const OWNS_INTO_DEVICES =
  "MATCH (s:Service)-[l:OWNS]->(i:Item) WHERE l.device IN $devices AND l.valid_from <= $revision AND l.valid_to > $revision HINT (s JOIN l) JOIN i RETURN l.form AS form";
/** Everything one instance holds, over all devices. */
export const OWNS_OF_SERVICE =
  "MATCH (s:Service {id: $service})-[l:OWNS]->(i:Item) WHERE l.valid_from <= $revision AND l.valid_to > $revision HINT (s JOIN l) JOIN i RETURN l.form AS form";
export const DEPENDS_OF_SERVICE =
  "MATCH (s:Service {id: $service})-[l:DEPENDS_ON]->(i:Item) WHERE l.valid_from <= $revision AND l.valid_to > $revision HINT (s JOIN l) JOIN i RETURN l.form AS form";
/** Who holds one item. */
export const OWNERS_OF_ITEM =
  "MATCH (i:Item {id: $item})<-[l:OWNS]-(s:Service) WHERE l.valid_from <= $revision AND l.valid_to > $revision HINT (i JOIN l) JOIN s RETURN l.form AS form";
export const DEPENDANTS_OF_ITEM =
  "MATCH (i:Item {id: $item})<-[l:DEPENDS_ON]-(s:Service) WHERE l.valid_from <= $revision AND l.valid_to > $revision HINT (i JOIN l) JOIN s RETURN l.form AS form";

/* ---- services and definitions: thousands, scanned ---- */
export const SERVICES_AT =
  "MATCH (n:ServiceVersion) WHERE n.valid_from <= $revision AND n.valid_to > $revision RETURN n.service AS service, n.form AS form ORDER BY n.service";
export const SERVICE_AT =
  "MATCH (s:Service {id: $service})-[h:HAS_VERSION]->(n:ServiceVersion) WHERE n.valid_from <= $revision AND n.valid_to > $revision HINT n JOIN (s JOIN h) RETURN n.id AS id, n.form AS form";
/** Newest revision that changed an instance or its status. */
export const SERVICE_REVISION =
  "MATCH (s:Service {id: $service})-[h:HAS_VERSION]->(n:ServiceVersion) HINT n JOIN (s JOIN h) RETURN max(n.valid_from) AS revision";
export const SERVICE_ENDS =
  "MATCH (n:ServiceVersion) WHERE n.valid_to <= $revision RETURN n.service AS service, max(n.valid_to) AS revision";
export const KNOWN_SERVICES = "UNWIND $ids AS id MATCH (s:Service {id: id}) RETURN s.id AS service";
export const DEFINITIONS_AT =
  "MATCH (n:Definition) WHERE n.valid_from <= $revision AND n.valid_to > $revision RETURN n.id AS id, n.name AS name, n.form AS form ORDER BY n.name";
export const DEFINITION_HISTORY =
  "MATCH (n:Definition) WHERE n.name = $name RETURN n.valid_from AS since, n.form AS form ORDER BY since";

/* ---- revisions ---- */
export const CURRENT_REVISION = "MATCH (n:Revision) RETURN max(n.id) AS revision";
export const REVISION =
  "MATCH (n:Revision {id: $id}) RETURN n.id AS revision, n.record AS record, n.time AS time, n.form AS form";
export const REVISIONS =
  "UNWIND $ids AS id MATCH (n:Revision {id: id}) RETURN n.id AS revision, n.record AS record, n.time AS time, n.form AS form ORDER BY revision DESC";
export const REVISION_TIMES =
  "MATCH (n:Revision) WHERE n.id >= $from RETURN n.id AS revision, n.record AS record, n.time AS time ORDER BY n.id";
/** Newest revision at or before an instant, if the clock was never set. */
export const REVISION_AT_TIME = "MATCH (n:Revision) WHERE n.time <= $time RETURN max(n.id) AS revision";

/* ---- plans and what was decided: tens of thousands over the years, scanned once for the catalog ---- */
export const PLANS =
  "MATCH (n:Plan) RETURN n.id AS id, n.state AS state, n.opened AS opened, n.form AS form, n.latest AS latest, n.record AS record, n.changed AS changed";
export const APPROVALS = "MATCH (n:Approval) RETURN n.id AS id, n.kind AS kind, n.form AS form ORDER BY id";
export const CHANGE_EVENTS = "MATCH (n:ChangeEvent) RETURN n.id AS id, n.form AS form ORDER BY id";
/** Outcomes may be millions. Those of one plan lie close together, except after a retry or in a slow rollout. */
export const OUTCOME_SPANS =
  "MATCH (n:Outcome) RETURN n.plan AS plan, n.id / 256 AS block, min(n.id) AS oldest, max(n.id) AS newest ORDER BY oldest";
export const OUTCOMES =
  "UNWIND $ids AS id MATCH (n:Outcome {id: id}) RETURN n.id AS record, n.plan AS plan, n.form AS form ORDER BY record";
export const DECISION = "MATCH (n:Decision {id: $id}) RETURN n.form AS form";
export const CONDITIONS = "MATCH (n:Condition) RETURN n.subject AS subject, n.form AS form ORDER BY n.id";

/* ---- evidence ---- */
export const EVIDENCE_ON_DEVICE =
  "MATCH (n:Evidence) WHERE n.device = $device RETURN n.revision AS revision, n.form AS form ORDER BY n.revision, n.id";
export const EVIDENCE_ON_ITEM =
  "MATCH (i:Item {id: $item})<-[e:EVIDENCE_OF]-(n:Evidence) HINT n JOIN (i JOIN e) RETURN n.revision AS revision, n.form AS form ORDER BY n.revision, n.id";
