/**
 * Real engines without the rest of the member, on the clock, network and stores of `virtual-team.ts`. They use no file
 * and no real timer, so a test need not stop them.
 *
 * Time moves only while a command or a `sleep` is pending and the engines have nothing left to do but wait for a timer.
 */
import assert from 'node:assert/strict';
import type { Engine, Membership, TeamCredentials } from '../../main/base/engine/engine.ts';
import { expect } from '../../main/base/engine/outcomes.ts';
import type { Clock } from '../../main/base/runtime/clock.ts';
import type { KeyName } from '../../main/contract/index.ts';
import { partsWith } from '../../main/server/member/parts.ts';
import { type Command, DEFAULT_CONFIG, type Outcome, type Store } from '../../p2p/index.ts';
import type { Disk } from '../sim/disk/disk.ts';
import { fakeSigner } from '../sim/world/fake-signer.ts';
import { VirtualClock } from '../virtual-time.ts';
import { MemoryNetwork } from './memory-network.ts';
import { MemoryDisks } from './memory-store.ts';

export interface EngineDevice {
  readonly engine: Engine;
  readonly store: Store;
  readonly disk: Disk;
}

const PARTITIONS = 16;
/** A command, a frame and a commit each take one turn, so this many turns without any mean that the engines are idle. */
const IDLE_TURNS = 4;
const POLL_MS = 250;
const WAIT_MS_MAX = 600_000;

export class EngineTeam {
  /** Runs before each command, and may change the team or answer in place of the engine. */
  before: (command: Command) => Outcome | undefined | Promise<Outcome | undefined> = () => undefined;
  readonly #timers = new VirtualClock();
  readonly clock: Clock = {
    wallMs: () => this.wallMs,
    nowMs: () => this.#timers.nowMs(),
    after: (ms, run) => this.#timers.after(ms, run),
    sleep: (ms, signal) => this.#run(this.#timers.sleep(ms, signal)),
  };
  readonly network = new MemoryNetwork(this.clock);
  readonly #parts = partsWith(DEFAULT_CONFIG, this.clock);
  readonly #disks = new MemoryDisks(() => this.wallMs);
  readonly #devices = new Map<string, EngineDevice>();
  #online: readonly string[] = [];
  #wallOffsetMs = 0;
  #pending = 0;
  #idleTurns = 0;
  #isAdvancing = false;

  /** Forms the team. The names are also the member ids. */
  async start(founder: string, ...joiners: readonly string[]): Promise<this> {
    this.network.onSend = () => (this.#idleTurns = 0);
    const identity = { signer: fakeSigner(founder) };
    const credentials = this.#parts.foundTeam({ identity, name: 'Test', partitions: PARTITIONS });
    const inviter = await this.#open(founder, credentials);
    for (const name of joiners) await this.#open(name, { ...credentials, bytes: inviter.admit(name) });
    await this.only(founder, ...joiners);
    const engines = [...this.#devices.values()].map(({ engine }) => engine);
    const hasJoined = (engine: Engine): boolean =>
      engine.members().filter(({ record }) => record.status === 'up').length === engines.length &&
      engine.transfers().owed === 0 &&
      engine.ring().version === inviter.engine.ring().version;
    await this.until(() => engines.every(hasJoined));
    return this;
  }

  /** The wall time of all devices. Setting it fires no timer. */
  get wallMs(): number {
    return this.#timers.wallMs() + this.#wallOffsetMs;
  }

  set wallMs(wallMs: number) {
    this.#wallOffsetMs = wallMs - this.#timers.wallMs();
  }

  get online(): readonly string[] {
    return this.#online;
  }

  /** Default: the first device that is online. */
  device(name = this.#online[0] ?? ''): EngineDevice {
    return this.#devices.get(name) ?? assert.fail(`there is no ${name}`);
  }

  /** Connects these devices, isolates each of the others, and waits until the connected ones have noticed. */
  async only(...names: readonly string[]): Promise<void> {
    await this.idle();
    this.#online = names;
    this.network.separate([...this.#devices.keys()].filter((name) => !names.includes(name)).map((name) => [name]));
    const views = () => names.flatMap((name) => this.device(name).engine.members());
    await this.until(() => views().every((one) => (one.liveness === 'alive') === names.includes(one.record.member)));
  }

  /** Resolves when the engines only wait for timers, so that each write has reached all online owners. */
  idle(): Promise<void> {
    return this.clock.sleep(0);
  }

  async until(holds: () => boolean): Promise<void> {
    await this.idle();
    for (let waitedMs = 0; !holds(); waitedMs += POLL_MS) {
      assert.ok(waitedMs < WAIT_MS_MAX, `no result after ${WAIT_MS_MAX} ms of virtual time`);
      await this.clock.sleep(POLL_MS);
    }
  }

  async #open(name: string, credentials: TeamCredentials): Promise<Membership> {
    const identity = { signer: fakeSigner(name) };
    const { store: opened, disk } = this.#disks.openNamed(name);
    const store: Store = { ...opened, commit: (batch) => ((this.#idleTurns = 0), opened.commit(batch)) };
    const membership = await this.#parts.openMembership({
      credentials,
      identity,
      profile: { name, person: undefined, machine: name, zone: undefined, weight: 1 },
      version: '0.0.0',
      store,
      trace: () => undefined,
      setAside: () => assert.fail(`${name} archives its store`),
    });
    const host = await this.network
      .partsFor(name)
      .startHost({
        identity,
        team: credentials.team,
        gate: membership.gate,
        bootNonce: store.identity.bootNonce,
        listen: [],
        peers: [],
        mdns: false,
        dht: false,
        join: { isOpen: async () => false, redeem: async () => undefined },
        log: () => undefined,
      });
    membership.attach(host.transport, host.addresses());
    const execute: Engine['execute'] = async (command) =>
      (await this.before(command)) ?? this.#run(membership.engine.execute(command));
    this.#devices.set(name, { engine: { ...membership.engine, execute }, store, disk });
    return membership;
  }

  #run<T>(work: Promise<T>): Promise<T> {
    this.#pending += 1;
    this.#idleTurns = 0;
    if (!this.#isAdvancing) this.#advance(this.#timers.nowMs() + WAIT_MS_MAX);
    const settle = (): void => void (this.#pending -= 1);
    work.then(settle, settle);
    return work;
  }

  /** Runs once per turn while work is pending. */
  #advance(endMs: number): void {
    this.#isAdvancing = this.#pending > 0;
    if (!this.#isAdvancing) return;
    this.#idleTurns += 1;
    if (this.#idleTurns > IDLE_TURNS) {
      this.#idleTurns = 0;
      assert.ok(this.#timers.fireNext(endMs), `still busy after ${WAIT_MS_MAX} ms of virtual time`);
    }
    setImmediate(() => this.#advance(endMs));
  }
}

/** The only device of a new team. */
export async function loneDevice(): Promise<EngineDevice> {
  return (await new EngineTeam().start('ada')).device();
}

/** Replaces a key's siblings with one for each text. `undefined` is a deletion. */
export async function replaceKey(
  engine: Engine,
  name: KeyName,
  texts: readonly (string | undefined)[],
  type = 'application/json',
): Promise<void> {
  const { context } = expect(await engine.execute({ kind: 'get', ...name }), 'read');
  for (const text of texts) {
    const content =
      text === undefined ? { value: text, contentType: '' } : { value: Buffer.from(text), contentType: type };
    expect(await engine.execute({ kind: 'put', ...name, ...content, ...(context !== '' && { context }) }), 'written');
  }
}
