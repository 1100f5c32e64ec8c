/** Ada's mirror on a disk in memory, in a simulated team with Ben. The members run the real engine, merges and moves. */
import assert from 'node:assert/strict';
import type { Mirror, MirrorAnswer } from '../../../../../main/contract/index.ts';
import { listFolderPages } from '../../../../../main/data/files/local/pages.ts';
import type { MovingKeys } from '../../../../../main/data/moves/moving-keys.ts';
import { migrateLedger } from '../../../../../main/migrations/mirror-ledger.ts';
import type { SyncPorts, Team } from '../../../../../main/exchange/mirror/ports.ts';
import { savedSettings } from '../../../../../main/exchange/mirror/settings.ts';
import { Sync } from '../../../../../main/exchange/mirror/sync.ts';
import { makeMarker } from '../../../../../main/exchange/mirror/workspace.ts';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { isLive } from '../../../../../main/base/formats/versions.ts';
import { BUCKET, MoveTeam, textOf, type TeamOptions } from '../../../../sim/moves/team.ts';
import { savedValueOrUndefined } from '../../../../../main/base/runtime/saved.ts';
import { MemoryDisk } from './memory-disk.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

export class Crash extends Error {}

const TICK_MS = 250;

export class Mirrored {
  readonly team: MoveTeam;
  readonly disk = new MemoryDisk();
  /** Runs before each operation of the mirror on the disk, the store or the team. A `Crash` ends the mirror's process. */
  step: (operation: string, path: string) => void = () => undefined;
  /** The mirror's writes to the team and to the disk. */
  writes = 0;
  /** How often the mirror has asked the system for its open files. */
  questions = 0;
  /** The prefixes of the folders that have gone themselves. */
  readonly removedByAda = new Set<string>();
  readonly removedByBen = new Set<string>();
  readonly #rows = new Map<string, Uint8Array>();
  #process: { readonly sync: Sync; readonly life: { isOver: boolean } } | undefined;
  #dueMs = 0;
  #ids = 0;

  constructor(options: TeamOptions = {}) {
    this.team = new MoveTeam({
      members: 2,
      partitions: 4,
      exchangeIntervalMs: 2_000,
      ...options,
      onIdNotice: (member, notice) => {
        if (member !== 'ada' || !('writtenAt' in notice) || notice.bucket !== BUCKET) return;
        this.#process?.sync.teamChanged(notice.key);
        this.#dueMs = 0;
      },
    });
    this.disk.onChange = (path) => {
      this.#process?.sync.diskChanged(path === '' ? undefined : path);
      this.#dueMs = 0;
    };
  }

  /** Connects the members, and defines the mirror. Its first pass is part of the next `run`. */
  static async start(options?: TeamOptions): Promise<Mirrored> {
    const mirrored = new Mirrored(options);
    const settings = { bucket: BUCKET, dir: '/', team: '', id: 'id', marker: 'marker', deleted: [] };
    await mirrored.team.run(2_000);
    await makeMarker(
      mirrored.disk.port(() => undefined),
      settings.marker,
    );
    await savedSettings(mirrored.#store(() => undefined)).put(settings.id, settings);
    return mirrored;
  }

  get ben(): MovingKeys {
    return this.team.portsOf('ben');
  }

  get report(): Partial<Mirror> {
    return this.#process?.sync.report ?? {};
  }

  get sync(): Sync {
    return this.#process?.sync ?? assert.fail('the mirror has not run');
  }

  /** Lets time pass. The mirror runs a pass only when an event, a notice or its own timer asks for one. */
  async run(ms = 6_000): Promise<void> {
    const { queue } = this.team.sim;
    for (const endMs = queue.nowMs + ms; queue.nowMs < endMs; await this.team.run(TICK_MS)) {
      if (this.#process?.life.isOver !== false) await this.restart();
      if (queue.nowMs < this.#dueMs || this.#process === undefined) continue;
      const { sync, life } = this.#process;
      this.#dueMs = Infinity;
      const dueMs = await this.team.finish(sync.pass()).catch((error: unknown) => {
        if (!life.isOver && !(error instanceof Error && 'code' in error)) throw error;
        return 0;
      });
      this.#dueMs = Math.min(this.#dueMs, dueMs);
    }
  }

  async answer(answer: MirrorAnswer): Promise<void> {
    await this.team.finish(this.#process?.sync.answer(answer) ?? Promise.resolve());
    this.#dueMs = 0;
  }

  async release(path?: string): Promise<void> {
    await this.team.finish(this.sync.release(path));
    this.#dueMs = 0;
  }

  /** Starts a new process, which has only the store's rows. */
  async restart(): Promise<void> {
    if (this.#process !== undefined) this.#process.life.isOver = true;
    const life = { isOver: false };
    const step = (operation: string, path: string): void => {
      if (life.isOver) throw new Crash();
      try {
        this.step(operation, path);
      } catch (error) {
        life.isOver = error instanceof Crash;
        throw error;
      }
      if (['write', 'rename', 'place'].includes(operation)) this.writes += 1;
      if (operation === 'listOpenFiles') this.questions += 1;
    };
    const ports: SyncPorts = {
      disk: this.disk.port(step),
      team: this.#team(step),
      store: this.#store(step),
      clock: { ...systemClock, nowMs: () => this.team.sim.queue.nowMs },
      newId: () => `${(this.#ids += 1)}`,
      signal: new AbortController().signal,
    };
    for (const read of (await savedSettings(ports.store).all()).values())
      this.#process = {
        sync: new Sync({ ...ports, migrateLedger }, savedValueOrUndefined(read) ?? assert.fail(), () => undefined),
        life,
      };
    this.#dueMs = 0;
  }

  /** Replaces all versions, as Ben. `undefined` deletes the key. */
  async benWrites(key: string, text: string | Buffer | undefined, contentType = 'text/markdown'): Promise<void> {
    const keys = this.ben;
    const { context } = await this.team.finish(keys.read({ bucket: BUCKET, key }));
    const content =
      text === undefined ? { value: undefined, contentType: '' } : { value: Buffer.from(text), contentType };
    await this.team.finish(keys.write({ bucket: BUCKET, key, context, ...content }));
  }

  /** The sorted texts of each key that has a value, as Ben reads them. A deletion among them is `-`. */
  async keys(): Promise<Record<string, readonly string[]>> {
    const read = async (): Promise<Record<string, readonly string[]>> => {
      const keys: Record<string, readonly string[]> = {};
      const engine = { clock: systemClock, execute: this.team.execute.bind(this.team, 'ben') };
      for await (const { entries } of listFolderPages(engine, { bucket: BUCKET, prefix: '' })) {
        for (const { key } of entries.filter(({ live }) => live > 0)) {
          const { siblings } = await this.ben.read({ bucket: BUCKET, key });
          keys[key] = siblings.map((one) => (isLive(one) ? textOf(one) : '-')).sort();
        }
      }
      return keys;
    };
    return this.team.finish(read());
  }

  #store(step: Mirrored['step']): SyncPorts['store'] {
    return {
      meta: (prefix) =>
        Promise.resolve([...this.#rows].flatMap(([name, bytes]) => (name.startsWith(prefix) ? { name, bytes } : []))),
      commit: async (rows) => {
        await Promise.resolve();
        step('commit', '');
        for (const row of rows) {
          if (row.kind === 'meta' && row.bytes !== undefined) this.#rows.set(row.name, row.bytes);
          else if (row.kind === 'meta') this.#rows.delete(row.name);
        }
      },
    };
  }

  #team(step: Mirrored['step']): Team {
    const ada = this.team.portsOf('ada');
    const around =
      <Name extends { readonly key: string }, T>(operation: string, work: (name: Name) => Promise<T>) =>
      async (name: Name): Promise<T> => {
        step(operation, name.key);
        const result = await work(name);
        step(`after ${operation}`, name.key);
        return result;
      };
    const moves: MovingKeys = {
      ...ada,
      read: around('get', ada.read),
      history: around('history', ada.history),
      write: around('write', ada.write),
    };
    const large = (): never => {
      throw new Error('there are no large files here');
    };
    return {
      moves,
      files: { read: large, uploads: { store: large } },
      list: (bucket) =>
        listFolderPages(
          { clock: systemClock, execute: this.team.execute.bind(this.team, 'ada') },
          { bucket, prefix: '' },
        ),
      // The members' schedulers merge a little later, so passes also meet the conflicts that do not last.
      merge: () => Promise.resolve(),
      // These members have no jobs and no records of folders. `test/members/mirror-folders.test.ts` has both.
      moveFolder: async (from, to, all) => {
        const moved: string[] = [];
        step('move', '');
        for (const key of all)
          await moveKey(ada, { ...from, key }, { ...to, key: to.key + key.slice(from.key.length) }).then(
            () => moved.push(key),
            () => undefined,
          );
        step('after move', '');
        return moved;
      },
      latestDeletion: () => Promise.resolve({}),
      recordFolderRemoval: around('record', async ({ key }) => Boolean(this.removedByAda.add(key))),
      wentWithFolder: async ({ key }) => [...this.removedByBen].some((prefix) => key.startsWith(prefix)),
      writerOf: () => 'Ben',
      // A job has its own journal, and finishes even if the mirror crashes.
      move: async (items) => {
        const errors = new Map<string, unknown>();
        step('move', '');
        for (const { from, to } of items) await moveKey(ada, from, to).catch((error) => errors.set(from.key, error));
        step('after move', '');
        return errors;
      },
    };
  }
}
