/** A `Lab` whose calendar advances by days, and whose devices die without being removed. */
import assert from 'node:assert/strict';
import type { RedundancySnapshot } from '../../../p2p/index.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { Lab, type LabOptions } from '../world/lab.ts';

export const FIVE = ['ada', 'ben', 'cleo', 'dan', 'eve'];
export const DAY_MS = 86_400_000;
export const ROUND_MS = 4_000;
const KEYS = 40;

export class Office extends Lab {
  #skippedMs = 0;

  /** Writes two versions of each key. */
  constructor({ config, ...options }: Partial<LabOptions> = {}) {
    super({
      up: FIVE,
      partitions: 16,
      config: { standbyIntervalMs: ROUND_MS, dateFollowsBy: 1e9, ...config },
      ...options,
    });
    for (let index = 0; index < KEYS; index += 1) {
      const first = this.put('notes', `k${index}`, 'first', 'ada', { w: 'all' });
      assert.ok(first?.kind === 'written');
      this.put('notes', `k${index}`, 'second', 'ada', { context: first.context, w: 'all' });
    }
  }

  get living(): readonly string[] {
    return [...this.members.values()].filter(({ isRunning }) => isRunning).map(({ name }) => name);
  }

  kill(...names: readonly string[]): void {
    for (const name of names) this.member(name).crash();
    this.run(7_000);
  }

  hire(name: string): void {
    this.join(name, this.living[0]);
    this.member(name).jump(this.#skippedMs);
    this.run(ROUND_MS);
  }

  /** Advances all clocks, and runs enough rounds to pull and to survey the pulls. */
  pass(days: number): void {
    this.#skippedMs += days * DAY_MS;
    for (const member of this.members.values()) member.jump(days * DAY_MS);
    this.run(4 * ROUND_MS);
  }

  livingCopies(ref: KeyRef): readonly string[] {
    return this.holders(ref).filter((name) => this.member(name).isRunning);
  }

  /** The distinct numbers of living copies that the keys have, in ascending order. */
  counts(): readonly number[] {
    return [...new Set([...this.keys.values()].map((ref) => this.livingCopies(ref).length))].sort((a, b) => a - b);
  }

  snapshot(name: string): RedundancySnapshot {
    return this.member(name).node!.handoff.standby.snapshot();
  }

  absent(name: string): readonly string[] {
    return this.snapshot(name)
      .absent.map(({ member }) => member)
      .sort();
  }

  /** The key's values, or the kind of the refusal. */
  read(name: string, { bucket, key }: KeyRef, how: { r?: 'one'; sloppy?: boolean } = {}): string | undefined {
    const outcome = this.ask(name, { kind: 'get', bucket, key, ...how });
    if (outcome?.kind !== 'read') return outcome?.kind;
    return outcome.siblings.map(({ value }) => new TextDecoder().decode(value)).join();
  }
}
