/** A team for testing tombstone collection. Days pass by advancing the wall clocks. */
import assert from 'node:assert/strict';
import { clockHash, decodeObject } from '../../../p2p/causality/object-codec.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { memberListHash } from '../../../p2p/tombstones/collection-votes.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { LabOptions } from '../world/lab.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';
import { tombstoneBatch } from './tombstone-batch.ts';

export const DAY_MS = 86_400_000;
/** Test days pass instantly, so each member's trusted date must be allowed to advance by a whole day at once. */
export const CONFIG = { collectionIntervalMs: 5_000, collectionQuietMs: 10_000, dateFollowsBy: DAY_MS };
export const ALL = ['ada', 'ben', 'cleo'];
export const refOf = (key: string): KeyRef => keyRef('notes', key, PARTITIONS);

export class CollectionLab extends Lab {
  constructor(options: Partial<LabOptions> = {}) {
    super({ up: ALL, config: CONFIG, ...options });
  }

  /** Advances each wall clock by `count` days, running the team for one minute per day. */
  days(count: number): void {
    for (let day = 0; day < count; day += 1) {
      for (const member of this.members.values()) member.jump(DAY_MS);
      this.run(60_000);
    }
  }

  delete(key: string, by = 'ada'): void {
    const read = this.ask(by, { kind: 'get', bucket: 'notes', key });
    assert.ok(read?.kind === 'read');
    const context = read.context === '' ? {} : { context: read.context };
    assert.equal(
      this.ask(by, { kind: 'put', bucket: 'notes', key, value: undefined, contentType: '', ...context })?.kind,
      'written',
    );
  }

  /** The state of a key on each disk. */
  on(key: string): readonly string[] {
    return [...this.members.values()].map(({ name, disk }) => {
      const bytes = disk.objects.get(refOf(key).id)?.bytes;
      const values =
        bytes === undefined
          ? []
          : decodeObject(bytes).siblings.map(({ value }) =>
              value === undefined ? '(deleted)' : new TextDecoder().decode(value),
            );
      return `${name} ${values.sort().join('|') || 'nothing'}`;
    });
  }

  /**
   * Prepares tombstone collection requests from ada to `to`, for one key in the next epoch. The returned `ask` sends
   * one phase and returns the indexes of the accepted keys.
   */
  proposal(to: string, key: string) {
    const node = this.member(to).node ?? assert.fail(`${to} is not running`);
    const { core } = node;
    const { votes } = node.repair;
    const { bytes } = this.member(to).disk.objects.get(refOf(key).id) ?? assert.fail(`${to} has no ${key}`);
    const keys = [{ bucket: 'notes', key, hash: clockHash(refOf(key), decodeObject(bytes)), stamp: 0 }];
    const epoch = core.fencing.epoch.highest + 1;
    const ask = (phase: 'hold' | 'seal'): readonly number[] | undefined => {
      let consent: readonly number[] | undefined;
      const { readEpoch, minEpoch } = core.fencing.epoch;
      votes.answer(
        'ada',
        { phase, epoch, keys, readEpoch, minEpoch, team: memberListHash(core.team) },
        (numbers) => (consent = numbers),
      );
      this.run(1_000);
      return consent;
    };
    return { core, epoch, ask };
  }

  /** Stores the same tombstones on every disk, as if the keys had been deleted `days` ago. */
  seedTombstones(keys: readonly string[], days: number): void {
    const batch = tombstoneBatch(keys.map(refOf), this.core('ada').kernel.now.wallMs - days * DAY_MS);
    let pending = this.members.size;
    for (const { disk } of this.members.values()) disk.commit(batch, () => (pending -= 1));
    this.until('the tombstones are stored', () => pending === 0);
  }

  /** Returns keys that `name` proposes, in the order of a scan. */
  keysOf(name: string, count: number, prefix = 'k'): readonly string[] {
    const keys: string[] = [];
    for (let index = 100_000; keys.length < count; index += 1)
      if (this.primaries(refOf(prefix + index))[0] === name) keys.push(prefix + index);
    return keys;
  }

  snapshot(name: string) {
    return this.member(name).node?.repair.tombstoneCollector.snapshot() ?? assert.fail(`${name} is not running`);
  }

  progress(name: string) {
    const { waiting, reaped, blockedBy } = this.snapshot(name);
    return { waiting, reaped, blockedBy };
  }

  reaping() {
    const all = [...this.members.values()].flatMap(({ node }) => node?.repair.tombstoneCollector.snapshot() ?? []);
    return {
      waiting: all.reduce((sum, { waiting }) => sum + waiting, 0),
      blockedBy: [...new Set(all.flatMap(({ blockedBy }) => blockedBy))],
    };
  }
}

export const everywhere = (what: string, names: readonly string[] = ALL): readonly string[] =>
  names.map((name) => `${name} ${what}`);
