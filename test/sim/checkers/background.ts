/**
 * Background work ends, also while writes go on.
 *
 *     B1  replicas agree          B2  surplus copies go          B3  an idle team scans no keys
 */
import { bytesEqual } from '../../../p2p/bytes/bytes.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { HealedRun } from './healed-run.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';

const KEYS_PER_BUCKET = 4;
const TRIES_MAX = 1_000_000;
/** The exchange intervals for which an idle team must not scan. */
const IDLE_ROUNDS = 2;

/**
 * One member misses writes, and its hints are lost. It returns while half of those keys are overwritten steadily. The
 * other half can then reach it only by repair.
 */
export function checkBackgroundWork(run: HealedRun): void {
  const { sim } = run;
  if (sim.members.size < 2) return;
  const [cold, hot] = [keysOf(sim, 'cold'), keysOf(sim, 'hot')];
  const absent = sim.random.fork('background').pick([...sim.members.values()]);
  const writer = new Writer(run);
  // Owners then have more keys under a leaf than a fallback, as they do in a large store.
  for (const ref of cold.filter((_, index) => index % 2 === 0)) writer.put(neighbourOf(sim, ref));
  run.waitUntil('replies', () => (writer.pending > 0 ? 'a write has no reply' : undefined));
  run.faults.noticeChange();
  absent.stop();
  for (const ref of [...cold, ...hot]) writer.put(ref);
  checkIdle(run, writer);
  for (const { disk } of sim.members.values()) disk.hints.get(absent.name)?.clear();
  run.faults.noticeChange();
  absent.start();
  const stop = writer.repeat(hot);
  run.waitUntil('B1', () => findDiffering(sim, cold));
  checkSurplusGoes(run);
  stop();
  checkIdle(run, writer);
}

/** Every copy that is surplus now must go. A write that is slow may leave a new one on a fallback. */
export function checkSurplusGoes(run: HealedRun): void {
  let left = run.sim
    .running()
    .filter(({ access }) => access !== 'reader')
    .flatMap((member) => [...member.disk.objects.values()].map(({ ref }) => ({ member, ref })));
  run.waitUntil('B2', () => {
    left = left.filter(
      ({ member, ref }) => member.disk.objects.has(ref.id) && !ownersOf(member, ref).includes(member.name),
    );
    const [first] = left;
    return first && `${first.member.name} still has a surplus copy of ${first.ref.key} in ${first.ref.bucket}`;
  });
}

/** The scrub and the sweeps use other queries than the ones counted here. */
function checkIdle(run: HealedRun, writer: Writer): void {
  const { members, queue, options } = run.sim;
  let last = { scans: 0, atMs: queue.nowMs };
  run.waitUntil('B3', () => {
    // Requests count too, because a cache answers them in a small store.
    let scans = run.keyComparisons;
    for (const { disk } of members.values()) scans += disk.rowsRead('leaf-entries', 'list', 'version-dots');
    if (scans !== last.scans || writer.pending > 0) last = { scans, atMs: queue.nowMs };
    return queue.nowMs - last.atMs > IDLE_ROUNDS * options.exchangeIntervalMs
      ? undefined
      : 'the idle team keeps scanning keys';
  });
}

function findDiffering(sim: Simulator, refs: readonly KeyRef[]): string | undefined {
  for (const ref of refs)
    for (const holder of sim.running()) {
      const held = holder.disk.objects.get(ref.id)?.bytes;
      const lacking =
        held &&
        ownersOf(holder, ref).find(
          (owner) => !bytesEqual(held, sim.member(owner).disk.objects.get(ref.id)?.bytes ?? new Uint8Array()),
        );
      if (lacking !== undefined)
        return `${ref.key} of ${ref.bucket} still differs between ${holder.name} and ${lacking}`;
    }
  return undefined;
}

function ownersOf({ team }: SimMember, ref: KeyRef): readonly string[] {
  return team?.preferenceList(ref).primaries ?? [];
}

function keysOf({ options }: Simulator, prefix: string): readonly KeyRef[] {
  return options.buckets.flatMap(({ name }) =>
    Array.from({ length: KEYS_PER_BUCKET }, (_, index) => keyRef(name, `${prefix}-${index}`, options.partitions)),
  );
}

/** Another key under the same Merkle leaf. */
function neighbourOf({ options }: Simulator, { bucket, key, partition, leaf }: KeyRef): KeyRef {
  for (let index = 0; index < TRIES_MAX; index += 1) {
    const ref = keyRef(bucket, `${key}-${index}`, options.partitions);
    if (ref.partition === partition && ref.leaf === leaf) return ref;
  }
  throw new Error(`found no key under the leaf of ${key}`);
}

/** Writes through the run's clients, so that the other checkers apply. Each write replaces the key's last one. */
class Writer {
  pending = 0;
  readonly #run: HealedRun;
  #writes = 0;

  constructor(run: HealedRun) {
    this.#run = run;
  }

  put({ bucket, key }: KeyRef): void {
    const running = this.#run.sim.running();
    const context = `${bucket}-${key}`;
    this.#writes += 1;
    this.pending += 1;
    this.#run.clients.perform(
      {
        type: 'operation',
        atMs: 0,
        verb: 'put',
        member: running[this.#writes % running.length]!.name,
        bucket,
        key,
        value: `steady-${this.#writes}`,
        as: context,
        seen: context,
        w: 'any',
        r: undefined,
        timeoutMs: undefined,
        sloppy: true,
        retries: 0,
        hasId: true,
        settings: undefined,
      },
      () => (this.pending -= 1),
    );
  }

  /** Overwrites the keys in turn until the returned function is called. */
  repeat(refs: readonly KeyRef[]): () => void {
    const { queue, options } = this.#run.sim;
    let isStopped = false;
    const next = (): void => {
      if (isStopped) return;
      this.put(refs[this.#writes % refs.length]!);
      queue.after(options.steadyWriteMs, next);
    };
    next();
    return () => (isStopped = true);
  }
}
