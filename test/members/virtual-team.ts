/**
 * Whole members in one process, on one virtual clock, with the network and the stores in memory. Other files of a data
 * folder are real, in a temporary folder. Randomness comes from the test's name and `TEST_SEED`.
 *
 * Time moves only while a test waits for the team, and only when no member has anything left to do but wait for a
 * timer. Await anything that may need time through `call`, `run`, `pass`, `skip` or `until`.
 */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { TestContext } from 'node:test';
import { clearInterval, setInterval } from 'node:timers';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { generateKeyPairFromSeed, privateKeyToProtobuf } from '@libp2p/crypto/keys';
import { parseStartOptions } from '../../main/base/device/options.ts';
import { isReader } from '../../main/base/engine/access.ts';
import type { DeviceKey, Engine, Parts } from '../../main/base/engine/engine.ts';
import type { Log } from '../../main/base/runtime/scope.ts';
import type { ApiEvent, CallName, Params, Result } from '../../main/contract/index.ts';
import { arrivalMark, arrivalsIn, isBirth } from '../../main/data/moves/record/marks.ts';
import type { Teams } from '../../main/exchange/other-teams/calls.ts';
import { type Copies, startCopies } from '../../main/exchange/other-teams/copies.ts';
import type { TeamDispatches } from '../../main/server/api/team-dispatch.ts';
import { openMember } from '../../main/server/member/member.ts';
import { partsWith } from '../../main/server/member/parts.ts';
import { DEFAULT_CONFIG, difference, unionOf, withoutMarks } from '../../p2p/index.ts';
import type { Command, NodeConfig, Store } from '../../p2p/index.ts';
import { saveKeyCheck } from '../../storage/key-check.ts';
import { PATIENCE_MS } from '../patience.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { VirtualClock } from '../virtual-time.ts';
import { inlineSearch } from './inline-threads.ts';
import { MemoryNetwork } from './memory-network.ts';
import { MemoryDisks } from './memory-store.ts';
import { replaceRandomness } from './randomness.ts';
import { countUnlisted, trackUnlisted } from './unlisted-work.ts';

export interface TeamOptions {
  readonly partitions?: number;
  readonly config?: Partial<NodeConfig>;
  /** Replaces or wraps the parts of a device. */
  readonly adapt?: (parts: Parts, device: string) => Parts;
}

type Test = Pick<TestContext, 'after'> & { readonly name?: string };

const SEED = Number(process.env['TEST_SEED'] ?? 1);
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** The virtual time that one wait may take. */
const WAIT_MS_MAX = 10 * MINUTE_MS;
const POLL_MS = 250;
/** The time for which members run after each hour of `skip`. They need it to hear from each other again. */
const AWAKE_MS = 3_000;
/** Node's names for a pending turn, a file operation and a call to a worker thread. */
const WORK = /^(Immediate|FSReq|CloseReq|MessagePort)/;
/** The real time after which a wait notices work that has ended without waking the event loop. */
const RECHECK_MS = 5;
const KEYCHAIN = { seal: async (secret: Uint8Array) => secret, open: async (sealed: Uint8Array) => sealed };

export class VirtualTeam {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork(this.clock);
  readonly dir = mkdtempSync(join(tmpdir(), 'ringleaf-team-'));
  readonly devices: Device[] = [];
  /** While this is false, a put without a context gets no birth, like the records that releases before 0.4 stored. */
  writesBirths = true;
  readonly #disks = new MemoryDisks(() => this.clock.wallMs());
  readonly #testName: string;
  readonly #config: TeamOptions['config'];
  readonly #adapt: TeamOptions['adapt'];
  /** The calls of `run` whose work has not settled. */
  #waits = 0;
  /** The number of all calls of `run`. */
  #runs = 0;
  #step: Promise<void> | undefined;
  #idle: Promise<void> | undefined;

  /** The team ends with the test. */
  constructor(t: Test, config: TeamOptions['config'] = {}, adapt?: TeamOptions['adapt']) {
    this.#testName = t.name ?? '';
    const restoreRandomness = replaceRandomness(new SeededRandom(SEED, this.#testName));
    this.#adapt = adapt;
    this.#config = config;
    const restoreThreads = inlineSearch();
    t.after(async () => {
      for (const device of this.devices) if (device.isRunning) await device.stop();
      restoreThreads();
      restoreRandomness();
      rmSync(this.dir, { recursive: true });
    });
  }

  /** Starts a device that is in no team. */
  async add(name: string): Promise<Device> {
    const device = new Device(this, name, this.#partsOf(name));
    this.devices.push(device);
    await this.#writeKey(device);
    await device.start();
    return device;
  }

  /** Starts a device on the existing data folder `name` in `dir`. */
  async open(name: string): Promise<Device> {
    const device = new Device(this, name, this.#partsOf(name));
    this.devices.push(device);
    await device.start();
    return device;
  }

  /** OpenSSL would generate another key in each run, and with it another member id and another ring. */
  async #writeKey({ name, dataDir }: Device): Promise<void> {
    const seed = createHash('sha256').update(`${SEED} ${this.#testName} ${name}`).digest();
    const key = privateKeyToProtobuf(await generateKeyPairFromSeed('Ed25519', seed));
    mkdirSync(dataDir, { recursive: true, mode: 0o700 });
    writeFileSync(join(dataDir, 'identity.key'), key, { mode: 0o600 });
  }

  #partsOf(name: string): Parts {
    const real = partsWith({ ...DEFAULT_CONFIG, ...this.#config }, this.clock);
    const { openKey, newIdentity } = real;
    const parts: Parts = {
      ...real,
      ...this.network.partsFor(name),
      // Rows in memory are never encrypted. A store's folder only names its key.
      openStore: async (dir, key) => {
        const store = this.#disks.open(dir);
        saveKeyCheck(dir, key?.check);
        return store;
      },
      conversion: {
        ...real.conversion,
        async convertStore({ from, to, toKey }) {
          cpSync(join(from, 'disk'), join(to, 'disk'));
          saveKeyCheck(to, toKey?.check);
        },
      },
      openMembership: async (init) => {
        const membership = await real.openMembership(init);
        const { execute } = membership.engine;
        Object.assign<Engine, Partial<Engine>>(membership.engine, {
          execute: (command) => execute(this.writesBirths ? command : withoutBirth(command)),
        });
        return membership;
      },
      probeEncryption: async () => ({ state: 'unknown', system: null }),
      openKey: (...args) => trackUnlisted(openKey(...args)).then((key) => this.#tracking(key)),
      newIdentity: () => trackUnlisted(newIdentity()),
    };
    return this.#adapt?.(parts, name) ?? parts;
  }

  /** Starts a device, joins it by invite, and waits until it is `up`. */
  async join(name: string, inviter: Device, params: Params<'invite'> = {}): Promise<Device> {
    const device = await this.add(name);
    await device.call('join', { invite: (await inviter.call('invite', params)).invite });
    await this.until(async () => assert.equal((await device.call('status', {})).membership?.status, 'up'));
    return device;
  }

  /** Devices reach only those of their own group. Those that are not listed form one more group. */
  separate(...groups: readonly (readonly Device[])[]): Promise<void> {
    this.network.separate(groups.map((group) => group.map(({ name }) => name)));
    return this.idle();
  }

  heal(): Promise<void> {
    return this.separate();
  }

  /** Resolves when the members only wait for timers. No time passes. */
  idle(): Promise<void> {
    // Two loops would each take the other's turn for work.
    return (this.#idle ??= this.#awaitIdle().finally(() => (this.#idle = undefined)));
  }

  async #awaitIdle(): Promise<void> {
    const deadlineMs = Date.now() + PATIENCE_MS;
    await nextTurn();
    for (;;) {
      const work = process.getActiveResourcesInfo().filter((name) => WORK.test(name));
      if (work.length + countUnlisted() === 0) return;
      if (Date.now() > deadlineMs) assert.fail(`still busy: ${work.join()}`);
      await (work.includes('Immediate') ? nextTurn() : nextEvent());
    }
  }

  /** Lets time pass until `work` has settled and the members are idle. */
  async run<T>(work: Promise<T>, limitMs = WAIT_MS_MAX): Promise<T> {
    const endMs = this.clock.nowMs() + limitMs;
    let isWaiting = true;
    const end = (): void => {
      if (isWaiting) this.#waits -= 1;
      isWaiting = false;
    };
    this.#waits += 1;
    this.#runs += 1;
    work.then(end, end);
    try {
      while (isWaiting) {
        assert.ok(this.clock.nowMs() <= endMs, `no result after ${limitMs} ms of virtual time`);
        await (this.#step ??= this.#takeStep().finally(() => (this.#step = undefined)));
      }
    } finally {
      end();
    }
    return work;
  }

  /** Lets time pass, and runs every timer on time. */
  pass(ms: number): Promise<void> {
    return this.run(this.clock.sleep(ms), ms);
  }

  /** Lets a long time pass quickly. The members run for a few seconds of each hour, and stand still otherwise. */
  async skip(ms: number): Promise<void> {
    const endMs = this.clock.nowMs() + ms;
    for (let leftMs = ms; leftMs > 0; leftMs = endMs - this.clock.nowMs()) {
      this.clock.jump(Math.max(0, Math.min(leftMs, HOUR_MS) - AWAKE_MS));
      await this.pass(Math.min(leftMs, AWAKE_MS));
    }
  }

  /** Lets time pass until `check` no longer throws. */
  async until<T>(check: () => T | Promise<T>, limitMs = WAIT_MS_MAX): Promise<T> {
    const endMs = this.clock.nowMs() + limitMs;
    for (;;) {
      try {
        return await check();
      } catch (error) {
        if (this.clock.nowMs() >= endMs) throw error;
      }
      await this.pass(POLL_MS);
    }
  }

  /** Concurrent waits share a step, so that none moves the clock while another's work is running. */
  async #takeStep(): Promise<void> {
    const [waits, runs] = [this.#waits, this.#runs];
    await this.idle();
    // A wait that began during this step may have settled, and its caller continues only after the step.
    if (this.#waits >= waits && this.#waits > 0)
      assert.ok(this.clock.fireNext() || this.#runs > runs, 'the work waits, but no timer is set');
  }

  #tracking(key: DeviceKey): DeviceKey {
    const real = { ...key };
    return Object.assign<DeviceKey, Partial<DeviceKey>>(key, {
      protect: (protection) => trackUnlisted(real.protect(protection)),
      setDataKey: (dataKey) => trackUnlisted(real.setDataKey(dataKey)),
      retainForArchives: () => trackUnlisted(real.retainForArchives()),
      close: () => trackUnlisted(real.close()),
    });
  }
}

function withoutBirth(command: Command): Command {
  if (command.kind !== 'put' || command.past === undefined) return command;
  const { context = '', past } = command;
  if (context !== '' || withoutMarks(past).upper.size > 0) return command;
  return { ...command, past: difference(past, unionOf(arrivalsIn(past).filter(isBirth).map(arrivalMark))) };
}

/** Sleeps until the event loop has handled an event. An unreferenced immediate lets the loop block for I/O first. */
async function nextEvent(): Promise<void> {
  const recheck = setInterval(() => undefined, RECHECK_MS);
  await nextTurn(undefined, { ref: false });
  clearInterval(recheck);
}

/** A data folder, and the member that runs on it. */
export class Device {
  readonly name: string;
  readonly dataDir: string;
  /** What a window would have received, in all runs. */
  readonly events: ApiEvent[] = [];
  /** Receives each line of the member's log. */
  onLog: Log | undefined;
  /** The messages that were logged as errors. */
  readonly errors: string[] = [];
  readonly #team: VirtualTeam;
  readonly #parts: Parts;
  #member: Awaited<ReturnType<typeof openMember>> | undefined;
  #store: Store | undefined;
  #copies: Promise<Copies> | undefined;
  #isCrashing = false;

  constructor(team: VirtualTeam, name: string, parts: Parts) {
    this.name = name;
    this.dataDir = join(team.dir, name);
    this.#team = team;
    this.#parts = parts;
  }

  get isRunning(): boolean {
    return this.#member !== undefined;
  }

  get member(): Awaited<ReturnType<typeof openMember>> {
    return this.#member ?? assert.fail(`${this.name} is not running`);
  }

  get store(): Store {
    return this.#store ?? assert.fail(`${this.name} has never run`);
  }

  call<Name extends CallName>(name: Name, params: Params<Name>): Promise<Result<Name>> {
    return this.#team.run(this.member.dispatch.call(name, params));
  }

  /** Protects the key with a keychain, and converts the data folder. Returns the unlock words of a new key. */
  async setEncryption(enabled: boolean): Promise<string | undefined> {
    await this.call('protectKey', { keychain: true });
    const { words } = await this.call('setDataEncryption', { enabled });
    if (words !== undefined) await this.call('setDataEncryption', { enabled, words });
    const state = await this.conversionEnded();
    assert.deepEqual([state.error, state.enabled], [null, enabled]);
    return words;
  }

  conversionEnded(): Promise<Result<'dataEncryption'>> {
    return this.#team.until(async () => {
      const state = await this.call('dataEncryption', {});
      assert.equal(state.converting, null, state.error?.message ?? 'still converting');
      return state;
    });
  }

  /** @param args Further options of `ringleaf start`. */
  async start(args: readonly string[] = []): Promise<void> {
    assert.ok(!this.isRunning, `${this.name} is running already`);
    const machine = args.includes('--machine') ? [] : ['--machine', this.name];
    const argv = ['--data-dir', this.dataDir, '--name', this.name, ...machine, '--no-mdns', '--no-dht'];
    const parts = this.#parts;
    const openStore: Parts['openStore'] = async (dir, key) => (this.#store = await parts.openStore(dir, key));
    const options = { ...parseStartOptions([...argv, ...args], {}), listen: [] };
    const log: Log = (level, message, facts) => {
      if (level === 'error' && !this.#isCrashing) this.errors.push(message);
      this.onLog?.(level, message, facts);
    };
    const keys = { passphrase: () => assert.fail('the key has no passphrase'), keychain: KEYCHAIN };
    const teamsFor = (): Partial<Teams> => ({
      copies: () => (this.#copies ??= this.#startCopies()),
      plainDirs: async () => [],
      hasEncryptedTeam: async () => false,
      incomingCopies: async () => {
        const running = this.#team.devices.filter(({ isRunning }) => isRunning);
        const lists = await Promise.all(running.map(async (device) => (await device.#copies)?.list() ?? []));
        return lists.flat().filter(({ team }) => team === this.name);
      },
    });
    const teams = { id: this.name, all: { teamsFor } as unknown as TeamDispatches };
    this.#copies = undefined;
    this.#member = await this.#team.run(openMember(options, log, keys, { ...parts, openStore }, teams));
    this.#member.dispatch.onEvent((event) => this.#isCrashing || this.events.push(event));
    // A conversion starts another session, which has its own jobs.
    this.#member.backend.onEvent(({ type }) => type === 'dataEncryption' && (this.#copies = undefined));
  }

  async stop(): Promise<void> {
    const { scope } = this.member.backend;
    this.#member = undefined;
    await this.#team.run(scope.stop());
  }

  /**
   * Ends the member as a kill would: its store, its data folder and its peers see nothing of a shutdown. The shutdown
   * still runs, to release threads and files, and may write to folders outside the data folder.
   */
  async crash(): Promise<void> {
    const copy = `${this.dataDir}.crashed`;
    this.#isCrashing = true;
    void this.#store?.close();
    this.#team.network.unplug(this.name);
    // A rename that is under way may take a file away during the copy. Windows cannot read a held `LOCK`.
    const filter = (path: string): boolean => !path.endsWith('.tmp') && basename(path) !== 'LOCK';
    cpSync(this.dataDir, copy, { recursive: true, preserveTimestamps: true, filter });
    await this.stop();
    rmSync(this.dataDir, { recursive: true });
    renameSync(copy, this.dataDir);
    this.#isCrashing = false;
  }

  /** A copy to another team names a device of that team. After a restart, the first call about copies resumes them. */
  #startCopies(): Promise<Copies> {
    return startCopies(this.member.backend.session.jobs, {
      id: this.name,
      dataDir: this.dataDir,
      idOf: (name) => name,
      hasEncryptedTeam: async () => false,
      team: async (name) => {
        const session = this.#team.devices.find((device) => device.name === name)!.member.backend.activeSession;
        return {
          ...session,
          teamId: session.credentials.team.id,
          name,
          isReader: isReader(session.engine),
          isEncrypted: false,
        };
      },
    });
  }
}

/** Starts a team whose members all see each other as `up`, on one ring. The first name founds it. */
export async function formTeam<const Names extends readonly [string, ...string[]]>(
  t: Test,
  names: Names,
  { partitions = 16, config, adapt }: TeamOptions = {},
): Promise<{ readonly team: VirtualTeam } & Readonly<Record<Names[number], Device>>> {
  const team = new VirtualTeam(t, config, adapt);
  const founder = await team.add(names[0]);
  await founder.call('createTeam', { name: 'Test', partitions });
  for (const name of names.slice(1)) await team.join(name, founder);
  await team.until(async () => {
    for (const device of team.devices) {
      const states = (await device.call('members', {})).map(({ status, liveness }) => `${status} ${liveness}`);
      assert.deepEqual(states, Array<string>(names.length).fill('up alive'));
    }
    // After several joins, a member's ring follows its member list with a delay.
    const rings = team.devices.map(({ member }) => member.backend.activeSession.engine.ring().version);
    assert.equal(new Set(rings).size, 1);
  });
  const devices = Object.fromEntries(team.devices.map((device) => [device.name, device]));
  return { ...(devices as Record<Names[number], Device>), team };
}
