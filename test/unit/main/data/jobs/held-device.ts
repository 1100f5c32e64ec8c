/** A device whose jobs can be held up at a key, and crashed there. Its wall clock can skip ahead. */
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import type { Parts } from '../../../../../main/base/engine/engine.ts';
import { type Clock, systemClock } from '../../../../../main/base/runtime/clock.ts';
import { partsWith } from '../../../../../main/server/member/parts.ts';
import { type Command, DEFAULT_CONFIG } from '../../../../../p2p/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { Device } from '../../exchange/other-teams/device.ts';

interface Hold {
  readonly kind: 'get' | 'put';
  passes: number;
  readonly reached: PromiseWithResolvers<void>;
  readonly released: PromiseWithResolvers<void>;
}

/** Keeps abandoned jobs reachable. Node 26 throws if it collects a file that such a job has open. */
const allHolds: Hold[] = [];

export class HeldDevice {
  device!: Device;
  readonly #holds = new Map<string, Hold>();
  #skippedMs = 0;

  static async start(t: TestContext): Promise<HeldDevice> {
    const held = new HeldDevice();
    held.device = await Device.start(t, 'Office', held.#parts());
    return held;
  }

  /** Lets some commands of a kind pass in `bucket` and `${bucket}-to`. Resolves when the next one is held. */
  hold(bucket: string, kind: Hold['kind'], passes: number): Promise<void> {
    const hold: Hold = { kind, passes, reached: Promise.withResolvers(), released: Promise.withResolvers() };
    this.#holds.set(bucket, hold);
    allHolds.push(hold);
    return hold.reached.promise;
  }

  release(bucket: string): void {
    this.#holds.get(bucket)?.released.resolve();
    this.#holds.delete(bucket);
  }

  /** Lets later commands pass. The held ones never return. */
  abandon(bucket: string): void {
    this.#holds.delete(bucket);
  }

  /** The held commands never return, so their jobs save nothing more, as in a process that is killed. */
  crash(): Promise<void> {
    this.#holds.clear();
    return this.device.restart();
  }

  async restartAfter(ms: number): Promise<void> {
    await this.device.stop();
    this.#skippedMs += ms;
    await this.device.restart();
  }

  /** Resolves when the job has received a stop. */
  async untilStopped(id: string): Promise<void> {
    const { jobs } = this.device.session;
    await soon(async () => void (await jobs.use(id, (job) => (assert.ok(job.signal.aborted), job))));
  }

  #parts(): Parts {
    const clock: Clock = { ...systemClock, wallMs: () => systemClock.wallMs() + this.#skippedMs };
    // The date for expiry follows a skip at once.
    const parts = partsWith({ ...DEFAULT_CONFIG, dateFollowsBy: 1e12 }, clock);
    const openMembership: Parts['openMembership'] = async (init) => {
      const { engine, ...membership } = await parts.openMembership(init);
      const execute: typeof engine.execute = (command) =>
        this.#waitFor(command)?.then(() => engine.execute(command)) ?? engine.execute(command);
      return { ...membership, engine: { ...engine, execute } };
    };
    return { ...parts, openMembership };
  }

  #waitFor(command: Command): Promise<void> | undefined {
    if (command.kind !== 'get' && command.kind !== 'put' && command.kind !== 'import') return undefined;
    if (command.kind === 'import' && command.dryRun) return undefined;
    const hold = this.#holds.get(command.bucket.replace(/-to$/, ''));
    if (hold?.kind !== (command.kind === 'get' ? 'get' : 'put') || (hold.passes -= 1) >= 0) return undefined;
    hold.reached.resolve();
    return hold.released.promise;
  }
}
