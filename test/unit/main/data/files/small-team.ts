/** An in-memory team with devices that can be switched off, and with the engine's quorum rules. */
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import {
  DEFAULT_SETTINGS,
  PARTS_BUCKET,
  type Command,
  type IndexEntry,
  type Outcome,
  type ReadSibling,
} from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

type Row = ReadSibling & { readonly at: number };
type CommandOf<K extends Command['kind']> = Extract<Command, { readonly kind: K }>;

export interface Device {
  readonly name: string;
  isOn: boolean;
  /** By bucket and key, newest last. */
  readonly rows: Map<string, readonly Row[]>;
}

export class SmallTeam {
  readonly devices: readonly Device[];
  /** Runs before each command, and may change the team or return a refusal. */
  before: (command: Command) => Outcome | undefined | Promise<Outcome | undefined> = () => undefined;
  wallMs = 1_000_000_000_000;
  /** Copies per key. Fallbacks replace offline devices. */
  copies = Infinity;
  #writes = 0;

  /** Commands run on the first device. */
  constructor(...names: readonly string[]) {
    this.devices = names.map((name) => ({ name, isOn: true, rows: new Map() }));
  }

  get engine(): Pick<Engine, 'execute' | 'clock' | 'partitions' | 'bucketSettings' | 'nameOf' | 'members'> {
    return {
      clock: systemClock,
      partitions: 16,
      execute: async (command) => (await this.before(command)) ?? this.#carryOut(command),
      bucketSettings: (bucket) =>
        bucket === PARTS_BUCKET ? { ...DEFAULT_SETTINGS, resolution: 'lww', historyVersions: 0 } : DEFAULT_SETTINGS,
      nameOf: (member) => member,
      members: () => [],
    };
  }

  switch(name: string, isOn: boolean): void {
    for (const device of this.devices) if (device.name === name) device.isOn = isOn;
  }

  /** Keys of the parts that a device has. */
  partsAt(name: string): readonly string[] {
    const rows = this.devices.find((device) => device.name === name)?.rows ?? new Map<string, readonly Row[]>();
    return [...rows]
      .filter(([id, found]) => id.startsWith(`${PARTS_BUCKET}\0part/`) && found.at(-1)?.value !== undefined)
      .map(([id]) => id.split('\0')[1] ?? '')
      .toSorted();
  }

  get #alive(): readonly Device[] {
    return this.devices.filter(({ isOn }) => isOn);
  }

  get #silent(): readonly string[] {
    return this.devices.filter(({ isOn }) => !isOn).map(({ name }) => name);
  }

  #needed(spec: unknown): number {
    const length = Math.min(this.copies, this.devices.length);
    if (spec === 'any' || spec === 'one') return 1;
    if (spec === 'all') return length;
    return typeof spec === 'number' ? Math.min(spec, length) : Math.floor(length / 2) + 1;
  }

  #carryOut(command: Command): Outcome {
    switch (command.kind) {
      case 'put':
        return this.#put(command);
      case 'get':
        return this.#get(command);
      case 'list':
        return this.#list(command);
      case 'history':
        return this.#history(command);
      case 'export': {
        const found = this.#get({
          kind: 'get',
          bucket: command.bucket,
          key: command.key,
          ...(command.acceptsStale === true && { r: 'one' }),
        });
        return found.kind === 'read'
          ? {
              kind: 'exported',
              context: '',
              siblings: found.siblings.map((one) => ({ ...one, writeId: '', seen: '' })),
            }
          : found;
      }
      case 'placement':
        return this.#placement(command);
      case 'buckets': {
        const buckets = new Set(
          this.#alive.flatMap(({ rows }) => [...rows.keys()].map((id) => id.split('\0')[0] ?? '')),
        );
        return { kind: 'buckets', buckets: [...buckets], configured: [], partial: [] };
      }
      case 'import-bucket':
        return { kind: 'bucket-imported', isTaken: true };
      default:
        throw new Error(`${command.kind} is not simulated`);
    }
  }

  #versions(bucket: string, key: string): readonly Row[] {
    return (
      this.#alive
        .map(({ rows }) => rows.get(`${bucket}\0${key}`) ?? [])
        .toSorted((a, b) => (b.at(-1)?.at ?? 0) - (a.at(-1)?.at ?? 0))[0] ?? []
    );
  }

  #put({ bucket, key, value, contentType, w }: CommandOf<'put'>): Outcome {
    this.#writes += 1;
    const row = {
      value,
      contentType,
      dot: `a:${this.#writes}`,
      writtenBy: 'a',
      writtenAt: this.wallMs,
      writeId: '',
      past: EMPTY_CONTEXT,
      at: this.#writes,
    };
    for (const { rows } of this.#alive) rows.set(`${bucket}\0${key}`, [...(rows.get(`${bucket}\0${key}`) ?? []), row]);
    const [needed, acks] = [this.#needed(w), this.#alive.length];
    if (acks < needed) return { kind: 'unreachable', needed, acks, durable: acks };
    const copies = this.#alive.map(({ name }) => ({ member: name, role: 'primary', durable: true }) as const);
    return { kind: 'written', context: 'c', copies, needed, acks, siblings: 1, hereOnly: acks === 1 };
  }

  #get({ bucket, key, r }: CommandOf<'get'>): Outcome {
    const [needed, acks] = [this.#needed(r), this.#alive.length];
    if (acks < needed) return { kind: 'unreachable', needed, acks, durable: 0, silent: this.#silent };
    const replies = this.#alive.map(({ name }) => ({ member: name, role: 'primary' }) as const);
    return {
      kind: 'read',
      context: 'c',
      siblings: this.#versions(bucket, key).slice(-1),
      base: undefined,
      replies,
      needed,
      acks,
      isMaybeStale: false,
    };
  }

  #list({ bucket, prefix, after = '', limit, withDeleted = false }: CommandOf<'list'>): Outcome {
    const keys = new Set(
      this.#alive
        .flatMap(({ rows }) => [...rows.keys()])
        .filter((id) => id.startsWith(`${bucket}\0${prefix}`))
        .map((id) => id.slice(bucket.length + 1)),
    );
    const entries = [...keys]
      .filter((key) => key > after)
      .toSorted()
      .flatMap((key): readonly IndexEntry[] => {
        const latest = this.#versions(bucket, key).at(-1);
        if (latest === undefined || (latest.value === undefined && !withDeleted)) return [];
        const { value, contentType, writtenAt } = latest;
        return [
          {
            key,
            live: value === undefined ? 0 : 1,
            siblings: 1,
            contentType,
            size: value?.length ?? 0,
            writtenBy: 'a',
            writtenAt,
            hash: new Uint8Array(),
          },
        ];
      });
    const isMaybeStale = this.#alive.length < this.#needed('quorum');
    return {
      kind: 'listed',
      entries: entries.slice(0, limit),
      next: entries.length > limit ? entries[limit - 1]?.key : undefined,
      partial: [],
      ...(isMaybeStale && { isMaybeStale }),
    };
  }

  #history({ bucket, key }: CommandOf<'history'>): Outcome {
    if (this.#alive.length < this.#needed('quorum'))
      return { kind: 'unreachable', needed: this.#needed('quorum'), acks: this.#alive.length, durable: 0 };
    return {
      kind: 'history',
      context: 'c',
      siblings: this.#versions(bucket, key).slice(-1),
      versions: this.#versions(bucket, key).slice(0, -1).toReversed(),
      unbroken: 0,
      replies: [],
      silent: this.#silent,
      isWhole: true,
    };
  }

  #placement({ bucket, key }: CommandOf<'placement'>): Outcome {
    const holders = this.#alive.flatMap(({ name, rows }) =>
      rows.has(`${bucket}\0${key}`) ? [{ member: name, dots: ['a:1'], durable: true }] : [],
    );
    return {
      kind: 'placed',
      partition: 0,
      position: '',
      primaries: this.devices.map(({ name }) => name),
      fallbacks: [],
      holders,
      dots: ['a:1'],
      silent: this.#silent,
    };
  }
}
