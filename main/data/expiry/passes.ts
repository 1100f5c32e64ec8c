/** Runs the rules of expiry: in the background over this device's own keys, and on request over those of the team. */
import { isReader } from '../../base/engine/access.ts';
import { listPages, storedRows } from '../../base/engine/every-key.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { KEYS_LIMIT_MAX } from '../../base/formats/schemas.ts';
import { EXPIRY_BUCKET } from '../../base/formats/internal-buckets.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, repeat, WorkQueue } from '../../base/runtime/work-queue.ts';
import { mayHaveRules, readRule, type Rule } from './rules.ts';
import { type ExpiryPorts, type Findings, notesOf, Scan, type ScanOptions, timeFor } from './scan.ts';

const FAILURE = 'Expired keys could not be deleted.';
/** Peers need this long after a start to connect and to report their clocks. */
const FIRST_MS = 5_000;
const FIELD_REST_MS = 60_000;
/** Under `afterS`, the rest between passes is a tenth of the period, within these bounds. */
const REST_MS = { min: 250, max: 10 * 60_000 };
/** The rest is also at least this multiple of the last pass, so that a large bucket does not occupy the device. */
const REST_FACTOR = 10;
/** A request ends before a client takes the member for hung. */
const REQUEST_MS = 20_000;
/** Reading or setting a rule checks this many keys for warnings. */
const SAMPLE_KEYS = 100;

export function startExpiry(scope: Scope, ports: ExpiryPorts): void {
  const { engine, store } = ports;
  const queue = new WorkQueue<string>(scope, {
    idOf: (bucket) => bucket,
    run: (bucket, signal) => pass(ports, bucket, signal),
    failure: FAILURE,
    isDetached: true,
  });
  scope.onStop(engine.onKeyChange(EXPIRY_BUCKET, (bucket) => queue.add(bucket)));
  repeat(scope, { firstMs: FIRST_MS, restMs: REST_MS.max, failure: FAILURE }, async () => {
    if (!mayHaveRules(engine)) return;
    for (const { key } of await storedRows(store, EXPIRY_BUCKET, '')) if (!queue.has(key)) queue.add(key);
  });
}

/** Checks the keys that the reachable devices have. */
export async function scanTeam(
  ports: ExpiryPorts,
  bucket: string,
  rule: Rule,
  options: ScanOptions,
): Promise<Pick<Scan, 'counts' | 'findings'>> {
  const { clock } = ports.engine;
  const untilMs = clock.nowMs() + REQUEST_MS;
  const isLate = (): boolean => clock.nowMs() > untilMs;
  const scan = await Scan.open(ports, bucket, rule, options);
  for await (const page of listPages(ports.engine, { bucket, prefix: '' })) {
    const { entries, partial, isMaybeStale, unheard, next } = page;
    if (partial.length > 0 || isMaybeStale === true || unheard !== undefined) scan.counts.complete = false;
    if (!(await scan.check(entries)) || (next !== undefined && isLate())) {
      scan.counts.complete = false;
      break;
    }
  }
  if (!(await scan.finish(isLate))) scan.counts.complete = false;
  return scan;
}

/** Checks the rule's field in the bucket's first keys. */
export async function sampleField(ports: ExpiryPorts, bucket: string, rule: Rule | null): Promise<Findings> {
  if (rule === null || !('field' in rule)) return new Set();
  const scan = new Scan(ports, { bucket, rule, notes: new Map() }, { dryRun: true });
  const { entries } = await expectWithRetry(
    ports.engine,
    { kind: 'list', bucket, prefix: '', limit: SAMPLE_KEYS },
    'listed',
  );
  await scan.check(entries);
  return scan.findings;
}

async function pass(ports: ExpiryPorts, bucket: string, signal: AbortSignal): Promise<Progress> {
  const { engine, store } = ports;
  const rule = await readRule(engine, bucket);
  if (rule === null || isReader(engine)) {
    await removeNotes(ports, bucket, (await notesOf(ports, bucket).all()).keys());
    return 'done';
  }
  const restMs = 'field' in rule ? FIELD_REST_MS : Math.min(Math.max(rule.afterS * 100, REST_MS.min), REST_MS.max);
  const paused = { retryMs: Math.min(restMs, FIELD_REST_MS) };
  if (typeof (await timeFor(ports, bucket, rule)) === 'string') return paused;
  const startMs = engine.clock.nowMs();
  const scan = await Scan.open(ports, bucket, rule, { turnMs: restMs });
  const range = { bucket, prefix: '', limit: KEYS_LIMIT_MAX, conflictsOnly: false };
  let after: string | undefined;
  do {
    const rows = await store.list({ ...range, after });
    if (signal.aborted || !(await scan.check(rows.filter(({ live }) => live > 0)))) return paused;
    after = rows[KEYS_LIMIT_MAX - 1]?.key;
  } while (after !== undefined);
  await scan.finish(() => signal.aborted);
  await removeNotes(ports, bucket, scan.unlisted.keys());
  return { retryMs: Math.max(restMs, REST_FACTOR * (engine.clock.nowMs() - startMs)) };
}

async function removeNotes(ports: ExpiryPorts, bucket: string, ids: Iterable<string>): Promise<void> {
  const notes = notesOf(ports, bucket);
  for (const group of groupsOf(ids, () => 0))
    await ports.store.commit(group.map((id) => notes.mutation(id, undefined)));
}
