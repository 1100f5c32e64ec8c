/** The devices of a run, what each has received, and what people keep outside the team. */
import { createHash } from 'node:crypto';
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys';
import type { DeviceKey, Parts } from '../../../main/base/engine/engine.ts';
import { identityOf } from '../../../p2p/libp2p/keys/identity.ts';
import { type Device, formTeam, type VirtualTeam } from '../../members/virtual-team.ts';
import { fakeSigner } from '../world/fake-signer.ts';
import { demand } from '../checkers/violation.ts';
import { Exemptions } from './exemptions.ts';
import { Model, type Moment } from './model.ts';
import { apiOf, type View } from './view.ts';

export const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve'] as const;
/** In the evening layout, these are off except during a check at rest, and four devices work. */
const ABSENT = ['gus', 'hana', 'ivo', 'jo', 'kim', 'lea', 'max', 'nia'];
const PARTITIONS = 8;
/** Idle members cost most of a run, so they gossip and scan less often than by default. */
const CONFIG = {
  gossipIntervalMs: 10_000,
  suspectAfterMs: 50_000,
  downAfterMs: 100_000,
  exchangeIntervalMs: 60_000,
  scrubIntervalMs: 600_000,
};
/** Longer than the turns that all members take at a conflict. */
const QUIET_MS = 18_000;
const ROUNDS_MAX = 20;
const MINUTE_MS = 60_000;
const RETENTION_MS = 32 * 24 * 60 * MINUTE_MS;

export interface Register {
  readonly read: (device: Device) => Promise<unknown>;
  readonly writes: (Moment & { readonly value: string })[];
}

export interface Comment {
  readonly id: string;
  readonly thing: string;
  /** These three name users. A device without a user is no author. */
  readonly author: string | undefined;
  readonly mentioned: string | undefined;
  readonly readBy: Set<string>;
  /** A deletion has no text. */
  readonly writes: (Moment & { readonly text?: string })[];
  /** Shared by a comment and its replies. */
  readonly thread: {
    /** The id of the first comment. */
    readonly id: string;
    /** A resolution has the ids of the comments that were shown, and a reopening has none. */
    readonly states: (Moment & { readonly shown?: readonly string[] })[];
  };
}

interface Paper {
  readonly words: string;
  isRevoked: boolean;
}

/** A file's last save, or the start of its mirror. `text` is absent if the mirror had no single file of the thing. */
export type LastSave = Moment & { readonly text?: string | undefined };

export class World {
  readonly model = new Model();
  readonly exemptions = new Exemptions();
  /** The team has more members than some buckets have copies. */
  readonly isPartitioned: boolean;
  team!: VirtualTeam;
  devices: readonly Device[] = [];
  readonly readers = new Set<Device>();
  /** The time at the end of each step. */
  readonly times = new Map<number, string>();
  /** The following nine are listed by the step that made them. */
  readonly jobs = new Map<number, { readonly device: Device; readonly id: string }>();
  readonly fills = new Map<number, { readonly device: Device; readonly id: string; readonly rows: View }>();
  readonly backups = new Map<number, Moment & { readonly file: string; readonly view: View }>();
  readonly exports = new Map<number, Moment & { readonly bucket: string; readonly dir: string; readonly view: View }>();
  readonly sheets = new Map<
    number,
    Moment & { readonly thing: string; readonly place: string; readonly csv: string }
  >();
  readonly imports = new Map<number, string>();
  readonly workingCopies = new Map<number, Moment & { readonly device: Device; readonly path: string }>();
  readonly comments = new Map<number, Comment>();
  readonly papers = new Map<number, Paper>();
  /** The devices that recovery words have made administrators. */
  readonly recovered = new Map<Device, Paper>();
  /** `saves` has the last save of each thing in the mirror. */
  readonly mirrors = new Map<
    Device,
    Moment & { readonly dir: string; readonly bucket: string; readonly saves: Map<string, LastSave> }
  >();
  /** The thing of each permanent id. */
  readonly labels = new Map<string, string>();
  /** The current name of each user. */
  readonly names = new Map<string, string>();
  /** The names of the devices whose disk is encrypted. */
  readonly encrypted = new Set<string>();
  /** The steps in which things expired. */
  readonly expiries = new Set<number>();
  readonly registers = new Map<string, Register>();
  /** The things that are stored in parts. */
  readonly largeFiles = new Set<string>();
  /** Called before a device stores a change of a key. */
  onWrite: ((device: string) => void) | undefined;
  readonly #seed: number;
  readonly #absent: readonly string[];
  readonly #seen = new Map<Device, ReadonlySet<number>>();
  #groups: readonly (readonly Device[])[] = [];
  #writes = 0;
  #close: (() => unknown) | undefined;

  constructor(seed: number, isPartitioned: boolean, isEvening = false) {
    this.#absent = isEvening ? ABSENT : [];
    this.isPartitioned = isPartitioned;
    this.#seed = seed;
  }

  async open(): Promise<void> {
    const after = (close: unknown): void => void (this.#close = close as () => unknown);
    const size = this.#absent.length > 0 ? 4 : this.isPartitioned ? NAMES.length : [3, 3, 4, 5][this.#seed % 4]!;
    const names = ['ada', ...NAMES.slice(1, size), ...this.#absent] as const;
    const adapt = (parts: Parts, name: string): Parts => this.#adapt(parts, name);
    this.team = (await formTeam({ after }, names, { partitions: PARTITIONS, config: CONFIG, adapt })).team;
    this.devices = [...this.team.devices];
    this.#groups = [this.devices];
  }

  async close(): Promise<void> {
    await this.#close?.();
  }

  get isWhole(): boolean {
    return this.reachedBy(this.devices[0]!).length === this.devices.length;
  }

  /** The devices at which people work. */
  get attended(): readonly Device[] {
    return this.devices.filter(({ name }) => !this.#absent.includes(name));
  }

  /** Switches off the devices that are absent in the evening. */
  async beginEvening(): Promise<void> {
    const running = this.devices.filter(({ name, isRunning }) => isRunning && this.#absent.includes(name));
    for (const device of running) await device.stop();
    if (running.length > 0) await this.settle();
  }

  seenBy(device: Device): ReadonlySet<number> {
    return this.#seen.get(device) ?? new Set();
  }

  /** Records that the device, and those that it reaches, have the effects of these steps. */
  spread(device: Device, steps: readonly number[]): void {
    for (const one of this.reachedBy(device)) this.#seen.set(one, new Set([...this.seenBy(one), ...steps]));
  }

  /** Makes the devices a group of their own. */
  async regroup(group: readonly Device[]): Promise<void> {
    this.#groups = [group, ...this.#groups.map((old) => old.filter((device) => !group.includes(device)))];
    await this.team.separate(...this.#groups);
  }

  /** Waits until the devices of each group have exchanged everything, and have stopped writing. */
  async settle(): Promise<void> {
    const writers = this.devices.filter((device) => device.isRunning && !this.readers.has(device));
    await this.team.pass(1_000);
    for (const device of writers) await apiOf(device).repair({});
    for (let round = 0, writes = -1; writes !== this.#writes; round += 1) {
      demand(round < ROUNDS_MAX, 'rest', () => 'the members keep writing');
      writes = this.#writes;
      await this.team.pass(QUIET_MS);
    }
    for (const device of writers) this.spread(device, [...this.seenBy(device)]);
  }

  /** Starts and connects all devices. */
  async reunite(): Promise<void> {
    for (const device of this.devices) if (!device.isRunning) await device.start();
    await this.regroup(this.devices);
    await this.settle();
  }

  /** Starts a device that reaches the founder, and is about to join. */
  async add(name: string): Promise<Device> {
    const device = await this.team.add(name);
    this.devices = [...this.devices, device];
    await this.regroup([...this.#groups.find((group) => group.includes(this.devices[0]!))!, device]);
    return device;
  }

  /** Forgets a device that is off for good. */
  remove(device: Device): void {
    this.devices = this.devices.filter((one) => one !== device);
    this.mirrors.delete(device);
  }

  /** Lets history expire, and gives the members time to collect tombstones. */
  async passMonth(step: number): Promise<void> {
    for (let round = 0; round < 8; round += 1) {
      this.team.clock.jump(round === 0 ? RETENTION_MS : 20 * MINUTE_MS);
      await this.team.pass(11_000);
    }
    await this.settle();
    this.model.expiredAt = step;
    this.jobs.clear();
  }

  /** Resolves when the device stores its n-th change of a key from now. */
  nthWrite(device: Device, n: number): Promise<true> {
    let writes = 0;
    return new Promise((resolve) => {
      this.onWrite = (name) => void (name === device.name && (writes += 1) === n && resolve(true));
    });
  }

  /** The only device of another team, which is founded on first use. */
  async otherTeam(name: string): Promise<Device> {
    const known = this.team.devices.find((device) => device.name === name);
    if (known !== undefined) return known;
    const device = await this.team.add(name);
    await device.call('createTeam', { name, partitions: PARTITIONS });
    return device;
  }

  reachedBy(device: Device): readonly Device[] {
    return this.#groups.find((group) => group.includes(device))!.filter(({ isRunning }) => isRunning);
  }

  #adapt(parts: Parts, name: string): Parts {
    const refuse = () => Promise.reject(new Error('the key comes from the seed'));
    let dataKey: DeviceKey['dataKey'];
    return {
      ...parts,
      probeEncryption: async () => ({ state: this.encrypted.has(name) ? 'on' : 'off', system: 'linux' }),
      openKey: async () => {
        const key = await generateKeyPairFromSeed(
          'Ed25519',
          createHash('sha256').update(`${this.#seed} ${name}`).digest(),
        );
        const real = identityOf(key);
        const fake = fakeSigner(real.peerId);
        // Recovery words sign with a real key.
        const verify: typeof fake.verify = (...signed) => fake.verify(...signed) || real.signer.verify(...signed);
        return {
          identity: { signer: { ...fake, verify } },
          protectedBy: 'keychain',
          get dataKey() {
            return dataKey;
          },
          dataKeys: [],
          setDataKey: async (next) => void (dataKey = next),
          retainForArchives: async () => undefined,
          protect: async () => undefined,
          replace: refuse,
          close: async () => undefined,
        };
      },
      openStore: async (dir, key) => {
        const store = await parts.openStore(dir, key);
        return {
          ...store,
          commit: (batch) => {
            if (batch.some(({ kind }) => kind === 'object')) {
              this.#writes += 1;
              this.onWrite?.(name);
            }
            return store.commit(batch);
          },
        };
      },
    };
  }
}
