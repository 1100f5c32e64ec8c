/** A simulated team whose members run the real move code and merge scheduler, on virtual time. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ApiError } from '../../../main/contract/api-error.ts';
import type { KeyName } from '../../../main/contract/index.ts';
import { KeyOrder } from '../../../main/base/engine/key-order.ts';
import { openKeys } from '../../../main/base/engine/keys.ts';
import type { CountPorts } from '../../../main/data/counts/add.ts';
import { settle } from '../../../main/data/counts/settle.ts';
import { MergeScheduler } from '../../../main/data/records/merge-scheduler.ts';
import { COUNTS_BUCKET, DEFAULT_SETTINGS, IDS_BUCKET, MOVES_BUCKET } from '../../../p2p/index.ts';
import type { BucketSettings, Command, Notice, Outcome, ReadOutcome } from '../../../p2p/index.ts';
import { QUIET, type SimOptions } from '../plans/options.ts';
import { Simulator, UNWATCHED } from '../world/simulator.ts';
import { systemClock } from '../../../main/base/runtime/clock.ts';
import { INTERNAL_BUCKETS } from '../../../main/base/formats/internal-buckets.ts';
import { trackFailedProofs } from '../../../main/base/engine/failed-proofs.ts';

export const BUCKET = 'notes';
export const LWW_BUCKET = 'cache';
export const FOLDER: BucketSettings = { ...DEFAULT_SETTINGS, n: 'all', w: 2, merging: 'auto' };

/** A deliberate bug, for testing the checker. */
export interface Defect {
  readonly command?: (command: Command) => Command;
  /** The conflicts whose moves are not followed. */
  readonly ignores?: (name: KeyName) => boolean;
}

export interface TeamOptions extends Partial<SimOptions> {
  readonly settings?: BucketSettings;
  readonly hasLwwBucket?: boolean;
  readonly defect?: Defect;
  /** Adds the registry of permanent ids, and receives each member's notices. */
  readonly onIdNotice?: (member: string, notice: Notice) => void;
  /** Receives a line for each write. */
  readonly print?: (line: string) => void;
}

/** Promises continue after each slice of virtual time in which the engine answered. */
const SLICE_MS = 5;

export class MoveTeam {
  readonly sim: Simulator;
  /** The virtual time of the last write by any member. */
  lastWriteMs = 0;
  /** The keys that were written to. They include numbered ones, to which a repair moves one of two records. */
  readonly titles = new Set<string>();
  /** The name of each proof that has failed at a member. */
  readonly failedProofs: string[] = [];
  readonly #options: TeamOptions;
  readonly #ports = new Map<string, CountPorts>();
  /** The durable rows of each member's lines. */
  readonly #rows = new Map<string, Uint8Array>();
  readonly #schedulers = new Map<string, MergeScheduler>();
  #drawn = 0;
  #hasResolved = false;
  #failure: { readonly error: unknown } | undefined;

  constructor(options: TeamOptions) {
    this.#options = options;
    const buckets = [
      { name: BUCKET, settings: options.settings ?? FOLDER },
      { name: MOVES_BUCKET, settings: INTERNAL_BUCKETS[MOVES_BUCKET].settings },
      { name: COUNTS_BUCKET, settings: INTERNAL_BUCKETS[COUNTS_BUCKET].settings },
      ...(options.hasLwwBucket ? [{ name: LWW_BUCKET, settings: { ...FOLDER, resolution: 'lww' as const } }] : []),
      ...(options.onIdNotice ? [{ name: IDS_BUCKET, settings: INTERNAL_BUCKETS[IDS_BUCKET].settings }] : []),
    ];
    this.sim = new Simulator(
      { ...QUIET, ...options, buckets },
      {
        ...UNWATCHED,
        started: (name) => this.#started(name),
        notice: (name, notice) => {
          options.onIdNotice?.(name, notice);
          if (notice.kind === 'conflict') this.#schedulers.get(name)?.found({ bucket: notice.bucket, key: notice.key });
        },
      },
    );
    this.sim.startAll();
  }

  /** The ports of the member's current process. They fail once that process has ended. */
  portsOf(name: string): CountPorts {
    const ports = this.#ports.get(name);
    if (ports === undefined) throw new Error(`there is no ${name}`);
    return ports;
  }

  async run(ms: number): Promise<void> {
    const { queue } = this.sim;
    for (const endMs = queue.nowMs + ms; queue.nowMs < endMs;) {
      queue.runUntil(queue.nowMs + SLICE_MS);
      while (this.#hasResolved) {
        this.#hasResolved = false;
        await nextTurn();
      }
      if (this.#failure !== undefined) throw this.#failure.error;
    }
  }

  /** Runs until `work` has ended, for at most a minute of virtual time. */
  async finish<T>(work: Promise<T>): Promise<T> {
    const state = { isOver: false };
    const end = (): void => void (state.isOver = true);
    work.then(end, end);
    this.#hasResolved = true;
    for (let ms = 0; !state.isOver; ms += SLICE_MS) {
      if (ms > 60_000) throw new Error('the work did not end');
      await this.run(SLICE_MS);
    }
    return work;
  }

  /** Starts work in the background. A refusal ends it silently, and any other error fails the run. */
  spawn(work: Promise<unknown>): void {
    this.#hasResolved = true;
    work.catch((error: unknown) => {
      if (!(error instanceof ApiError)) this.#failure ??= { error };
    });
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) =>
      this.sim.queue.after(ms, () => {
        this.#hasResolved = true;
        resolve();
      }),
    );
  }

  execute(name: string, command: Command): Promise<Outcome> {
    return this.#execute(name, command);
  }

  /** Reads a key from all of its owners. */
  async readAll(name: KeyName): Promise<ReadOutcome | undefined> {
    const read = await this.finish(this.#execute('ada', { kind: 'get', ...name, r: 'all', sloppy: false }));
    return read.kind === 'read' ? read : undefined;
  }

  #execute(name: string, asked: Command, boot = this.sim.member(name).boots): Promise<Outcome> {
    const member = this.sim.member(name);
    const command = this.#options.defect?.command?.(asked) ?? asked;
    const stopped = { kind: 'no-team', message: 'the member has stopped' } as const;
    if (!member.isRunning || member.boots !== boot) return Promise.resolve(stopped);
    if (command.kind === 'put') this.lastWriteMs = this.sim.queue.nowMs;
    if (command.kind === 'put' && command.bucket === BUCKET) this.titles.add(command.key);
    return new Promise((resolve) =>
      member.execute(command, (outcome = stopped) => {
        if (command.kind === 'put')
          this.#options.print?.(`${this.sim.queue.nowMs.toFixed()} ${name} ${lineOf(command)}: ${outcome.kind}`);
        this.#hasResolved = true;
        // The retry of an overloaded request would wait on the real clock.
        resolve(outcome.kind === 'overloaded' ? { kind: 'unreachable', needed: 1, acks: 0, durable: 0 } : outcome);
      }),
    );
  }

  #started(name: string): void {
    const { queue, options } = this.sim;
    const member = this.sim.member(name);
    const { boots } = member;
    const execute = (command: Command): Promise<Outcome> => this.#execute(name, command, boots);
    const bucketSettings = (bucket: string): BucketSettings =>
      options.buckets.find((one) => one.name === bucket)?.settings ?? DEFAULT_SETTINGS;
    const nowMs = (): number => queue.nowMs;
    const failedProofs = trackFailedProofs((_level, _message, facts) => {
      const { key, proof } = facts as Readonly<Record<'key' | 'proof', string>>;
      this.failedProofs.push(proof);
      this.#options.print?.(`${queue.nowMs.toFixed()} ${name} ${key}: the proof "${proof}" fails`);
    });
    const ports: CountPorts = {
      ...openKeys({
        execute,
        clock: { ...systemClock, nowMs },
        keyOrder: new KeyOrder(),
        bucketSettings,
        failedProofs,
      }),
      clock: { ...systemClock, wallMs: () => member.now().wallMs },
      self: name,
      store: {
        identity: { restoredAt: 0 },
        meta: (row) => {
          const bytes = this.#rows.get(`${name} ${row}`);
          return Promise.resolve(bytes === undefined ? [] : [{ name: row, bytes }]);
        },
        commit: (batch) => {
          if (member.boots !== boots) return Promise.reject(new ApiError('NO_TEAM', 'the member has stopped'));
          for (const row of batch)
            if (row.kind === 'meta' && row.bytes) this.#rows.set(`${name} ${row.name}`, row.bytes);
          return Promise.resolve();
        },
      },
      random: () => `${name} ${(this.#drawn += 1)}`,
    };
    this.#ports.set(name, ports);
    this.#schedulers.get(name)?.stop();
    const scheduler = new MergeScheduler({
      self: name,
      execute: (command, done) => this.spawn(execute(command).then(done)),
      bucketSettings,
      ownersOf: (bucket, key) => {
        const team = member.node?.core.team;
        return (
          team?.preferenceList(team.keyRef(bucket, key)).primaries.filter((one) => team.liveness(one) === 'alive') ?? []
        );
      },
      clock: {
        after: (ms, run) => {
          let isOn = true;
          queue.after(ms, () => {
            if (isOn && member.isRunning) run();
          });
          return () => (isOn = false);
        },
        nowMs,
      },
      settleMoves: (key, read) =>
        this.#options.defect?.ignores?.(key) === true ? undefined : settle(ports, key, read),
      failed: (error) => void (this.#failure ??= { error }),
    });
    this.#schedulers.set(name, scheduler);
  }
}

export function textOf({ value }: { readonly value: Uint8Array | undefined }): string {
  return Buffer.from(value ?? []).toString();
}

function lineOf(put: Extract<Command, { readonly kind: 'put' }>): string {
  const marks = [...(put.past?.upper.keys() ?? [])].filter((actor) => /^@[<>]/.test(actor));
  const value =
    put.bucket === MOVES_BUCKET
      ? ''
      : textOf(put)
          .replaceAll(/\n+(line \d+ of \w+)?/g, ' ')
          .replaceAll(/ +/g, ' ');
  return `${put.key} ${put.writeId?.slice(0, 12)} [${marks.map((mark) => mark.slice(1, 2) + mark.slice(-4)).join()}] ${put.value ? value : 'deleted'}`;
}
