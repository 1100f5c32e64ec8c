/**
 * Prometheus metrics. Calls and trace events are counted as they happen. Gauges such as keys, hints and peers are read
 * at each scrape.
 */
import { statfs } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import type { TraceEvent } from '../../../p2p/index.ts';
import { isActive, totalHintBytes } from '../../../p2p/index.ts';
import type { BackupSummary } from '../../contract/index.ts';
import type { UnstoredSaves } from '../../base/disk/saves.ts';
import { type Clock, within } from '../../base/runtime/clock.ts';
import { conflictsShown } from '../../data/records/conflicts-shown.ts';
import { databaseBytes } from '../../data/trash/device-space.ts';
import { copiesOf } from './copies.ts';
import { readinessOf, type ReadinessSource } from './readiness.ts';

/** Sources of the gauge values. */
export interface MetricsSource extends ReadinessSource {
  readonly scope: { readonly clock: Clock };
  readonly dataDir: string;
  readonly version: string;
  readonly backups: { summary(): BackupSummary | undefined };
  unstoredFiles(): UnstoredSaves;
  certificates(): readonly { readonly expiresMs: number | undefined }[];
}

export interface Metrics {
  readonly contentType: string;
  text(): Promise<string>;
  /**
   * Records a finished call.
   * @param code `OK` or the error code.
   */
  observeCall(call: string, code: string, seconds: number): void;
  observeTrace(event: TraceEvent): void;
}

/** In seconds. A quorum on a LAN takes milliseconds, and a timeout five seconds. */
const LATENCY_BUCKETS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5];

export function createMetrics(source: MetricsSource): Metrics {
  const registry = new Registry();
  const registers = [registry];
  let measuring: Promise<void> | undefined;
  gauges(registers, source);
  diskGauges(registers, source);
  const calls = new Histogram({
    name: 'ringleaf_call_seconds',
    help: 'Time from a call of the window, HTTP or the command line to its answer.',
    labelNames: ['call', 'code'],
    buckets: LATENCY_BUCKETS,
    registers,
  });
  const events = new Counter({
    name: 'ringleaf_events_total',
    help: 'What happened inside the engine, by kind.',
    labelNames: ['kind'],
    registers,
  });
  const repaired = new Counter({
    name: 'ringleaf_repaired_keys_total',
    help: 'Keys that Merkle exchange has mended.',
    registers,
  });
  const reaped = new Counter({
    name: 'ringleaf_reaped_keys_total',
    help: 'Deleted keys that were forgotten here, as every member agreed.',
    registers,
  });
  new Counter({
    name: 'ringleaf_store_rows_read_total',
    help: 'Database rows read by requests and background work since the store was opened.',
    registers,
    collect() {
      this.reset();
      this.inc(source.counts().rowsRead);
    },
  });
  new Counter({
    name: 'ringleaf_failed_proofs_total',
    help: 'Automatic repairs of moves that were refused, by the proof that failed.',
    labelNames: ['proof'],
    registers,
    collect() {
      this.reset();
      for (const [proof, count] of source.engine()?.failedProofs?.counts ?? []) this.labels(proof).inc(count);
    },
  });
  // Cache the labelled metrics, because looking one up costs more than updating it.
  const timed = new Map<string, ReturnType<typeof calls.labels>>();
  const counted = new Map<string, ReturnType<typeof events.labels>>();
  return {
    contentType: registry.contentType,
    async text() {
      await (measuring ??= measureProcess(registry));
      return registry.metrics();
    },
    observeCall(call, code, seconds) {
      cached(timed, `${call} ${code}`, () => calls.labels(call, code)).observe(seconds);
    },
    observeTrace(event) {
      cached(counted, event.kind, () => events.labels(event.kind)).inc();
      if (event.kind === 'exchange') repaired.inc(event.repaired);
      if (event.kind === 'reaped') reaped.inc(event.keys);
    },
  };
}

/** Sampling interval of the event loop delay. */
const LOOP_SAMPLE_MS = 10;
/** Intervals to wait for the first sample of the event loop delay. */
const FIRST_SAMPLE_TURNS = 3;

/**
 * Starts the process metrics on the first scrape. Measuring the event loop wakes the process 100 times a second, which
 * would waste battery if nobody read the result.
 */
async function measureProcess(registry: Registry): Promise<void> {
  const { user, system } = process.cpuUsage();
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: LOOP_SAMPLE_MS });
  // prom-client counts CPU time from now, but readers expect the time since the process started.
  for (const [name, micros] of [
    ['user_', user],
    ['system_', system],
    ['', user + system],
  ] as const) {
    const counter = registry.getSingleMetric(`process_cpu_${name}seconds_total`);
    if (counter instanceof Counter) counter.inc(micros / 1_000_000);
  }
  // Without a sample, the delays would be NaN.
  for (let turn = 0; turn < FIRST_SAMPLE_TURNS; turn += 1) await sleep(LOOP_SAMPLE_MS);
}

function cached<T>(cache: Map<string, T>, name: string, make: () => T): T {
  return cache.getOrInsertComputed(name, () => make());
}

/** A hung disk blocks the thread pool, and a scrape must not wait for it. */
const MEASURE_WITHIN_MS = 3_000;

/** These gauges read file sizes and counters, but no keys. A value that cannot be measured in time is NaN. */
function diskGauges(registers: Registry[], source: MetricsSource): void {
  const gauge = (name: string, help: string, measure: () => Promise<number>): void => {
    // Scrapes share a measurement until it ends, so that none pile up behind a hung disk.
    let measuring: Promise<number | undefined> | undefined;
    const start = (): Promise<number> =>
      measure()
        .catch(() => Number.NaN)
        .finally(() => (measuring = undefined));
    new Gauge({
      name: `ringleaf_${name}`,
      help,
      registers,
      async collect() {
        this.set((await (measuring ??= within(source.scope.clock, MEASURE_WITHIN_MS, start()))) ?? Number.NaN);
      },
    });
  };
  const volumeBytes = async (blocks: 'bavail' | 'blocks'): Promise<number> => {
    const volume = await statfs(source.dataDir);
    return volume[blocks] * volume.bsize;
  };
  gauge('disk_free_bytes', 'Available space on the volume of the data folder.', () => volumeBytes('bavail'));
  gauge('disk_size_bytes', 'Size of the volume of the data folder.', () => volumeBytes('blocks'));
  gauge(
    'store_bytes',
    'Size of the database and the file parts on this device.',
    async () => (await databaseBytes(source.dataDir)) + source.counts().fileBytes,
  );
}

function gauges(registers: Registry[], source: MetricsSource): void {
  const register = (name: string, help: string, labelNames: string[], fill: (gauge: Gauge) => void): void => {
    new Gauge({
      name: `ringleaf_${name}`,
      help,
      labelNames,
      registers,
      collect() {
        this.reset();
        fill(this);
      },
    });
  };
  const gauge = (name: string, help: string, value: () => number): void =>
    register(name, help, [], (one) => one.set(value()));

  register('build_info', 'Always 1; the label has the release.', ['version'], (info) =>
    info.labels(source.version).set(1),
  );
  gauge('ready', '1 while /readyz responds with 200.', () => Number(readinessOf(source).status === 'ready'));
  gauge(
    'transfers_pending',
    'Partitions that this device has yet to fetch.',
    () => source.engine()?.transfers().owed ?? 0,
  );
  gauge(
    'last_repair_timestamp_seconds',
    'When the last round of anti-entropy ended; 0 if none has since the start.',
    () => (source.engine()?.antiEntropy().lastRoundMs ?? 0) / 1_000,
  );
  gauge(
    'under_replicated_partitions',
    'Partitions with fewer copies than wanted, because members are long absent.',
    () => copiesOf(source.engine())?.partitions ?? 0,
  );
  gauge(
    'copies_at_risk',
    '1 if a member has been absent for 30 days, or absences leave no copy, or one of three.',
    () => Number(copiesOf(source.engine())?.isUrgent === true),
  );
  gauge('keys', 'Live keys on this device.', () => source.counts().keys);
  gauge('conflicts', 'Keys on this device of which a reader finds more than one sibling.', () =>
    conflictsShown(source.counts(), source.engine()),
  );
  gauge('backup_last_success_timestamp_seconds', 'When the last verified backup began; 0 if there is none.', () => {
    const at = source.backups.summary()?.at ?? null;
    return at === null ? 0 : Date.parse(at) / 1_000;
  });
  gauge('backup_problem', '1 if the last backup failed, or backups are old or incomplete.', () =>
    Number(source.backups.summary()?.problem !== undefined),
  );
  gauge(
    'certificate_expiry_timestamp_seconds',
    'When the first HTTPS certificate expires; 0 if none is served.',
    () => {
      const times = source.certificates().flatMap(({ expiresMs }) => expiresMs ?? []);
      return times.length === 0 ? 0 : Math.min(...times) / 1_000;
    },
  );
  gauge('corrupt_records', 'Records whose checksum failed since the start.', () => source.counts().corrupt);
  gauge(
    'scrubbed_records',
    'Records that the scrub has looked at since the start.',
    () => source.engine()?.scrub().looked ?? 0,
  );
  gauge(
    'mended_records',
    'Damaged records that were fetched from others and written anew, since the start.',
    () => source.engine()?.scrub().mended ?? 0,
  );
  gauge(
    'refused_records',
    'Damaged records that nobody reachable has: refused, never served.',
    () => source.engine()?.scrub().refused ?? 0,
  );
  gauge(
    'last_scrub_timestamp_seconds',
    'When every record had been looked at last; 0 = not yet.',
    () => (source.engine()?.scrub().lastMs ?? 0) / 1_000,
  );
  gauge('hint_bytes', 'Bytes of the records kept here for members that are away.', () =>
    totalHintBytes(source.counts()),
  );
  gauge(
    'hints_refused',
    'Requests to keep a record for a member that is away, refused for want of room, since the start.',
    () => source.engine()?.hintQuota().refused ?? 0,
  );
  gauge('store_read_only', '1 while the disk takes no writes.', () => Number(source.counts().readOnly !== undefined));
  gauge(
    'unstored_files',
    'Files in mirrors and working copies whose last save has failed, or is held by a pause.',
    () => source.unstoredFiles().held.length,
  );
  gauge('disk_hung', '1 while a write has been waiting for the disk for over 10 s.', () =>
    Number(source.diskState === 'hung'),
  );
  gauge('disk_slow', '1 while writes repeatedly take over 2 s.', () => Number(source.diskState === 'slow'));
  const tombstones = () => source.engine()?.collection().tombstones;
  gauge('tombstones', 'Tombstones on this device at the last scan.', () => tombstones()?.count ?? 0);
  gauge(
    'tombstone_oldest_age_seconds',
    'Age of the oldest tombstone at the last scan.',
    () => (tombstones()?.oldestAgeMs ?? 0) / 1_000,
  );
  gauge(
    'deletions_waiting',
    'Deletions old enough to be forgotten that this device is to see to.',
    () => source.engine()?.collection().waiting ?? 0,
  );
  gauge(
    'deletions_blocked_by',
    'Members that did not agree to forget deletions, or are away.',
    () => source.engine()?.collection().blockedBy.length ?? 0,
  );
  gauge('quarantined', '1 while a copy of the data folder runs elsewhere, or it is an old one.', () =>
    Number(source.engine()?.condition().quarantine !== undefined),
  );
  gauge(
    'partitions',
    'Partitions that this device is to keep.',
    () => source.engine()?.overview().partitionsOwned ?? 0,
  );
  register('hints', 'Writes kept here for a member that is away.', ['target'], (hints) => {
    for (const [target, count] of source.counts().hints) hints.labels(target).set(count);
  });
  register('members', 'Members of the team as this device sees them.', ['liveness'], (members) => {
    for (const { record, liveness } of source.engine()?.members() ?? [])
      if (isActive(record.status)) members.labels(liveness).inc();
  });
}
