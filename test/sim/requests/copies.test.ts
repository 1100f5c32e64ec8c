/**
 * A team of three on virtual time, in which one member's data folder is cloned or restored from a backup. The real
 * transport rejects a second process of one member; this one does not, because the guarantees must not depend on that.
 *
 *     ada#1 ── ben ── cleo ── ada#2      no member connects to both clones
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { admitMember, signRecord } from '../../../p2p/membership/admission.ts';
import { foundTeam } from '../../../p2p/membership/team.ts';
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import { CLONE_SILENCE_MS } from '../../../p2p/fencing/clone-detector.ts';
import { decodeObject } from '../../../p2p/causality/object-codec.ts';
import type { Mutation } from '../../../p2p/ports.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { decodeMessage } from '../../../p2p/wire/codec.ts';
import { Disk } from '../disk/disk.ts';
import type { DiskFlaws } from '../disk/disk-flaws.ts';
import { fakeSigner } from '../world/fake-signer.ts';
import { SimMember } from '../world/member.ts';
import { EventQueue } from '../world/queue.ts';
import { SeededRandom } from '../world/random.ts';
import { Trace } from '../world/trace.ts';

const NAMES = ['ada', 'ben', 'cleo'];
const PARTITIONS = 8;
const KEY = keyRef('b', 'k', PARTITIONS);
const LATENCY_MS = 5;

/** A disk with a log of its batches, from which an earlier state can be rebuilt. */
interface Kept {
  readonly disk: Disk;
  readonly batches: (readonly Mutation[])[];
}

class Lab {
  readonly queue = new EventQueue();
  readonly members = new Map<string, SimMember>();
  /** The messages sent by each process. */
  readonly sent: { readonly from: string; readonly kind: string }[] = [];
  readonly #random: SeededRandom;
  readonly #links = new Set<string>();
  readonly #team = foundTeam({ name: 'T', partitions: PARTITIONS, founder: 'ada', nonce: new Uint8Array(16) });
  readonly #flaws: DiskFlaws;

  constructor(flaws: DiskFlaws = {}, seed = 1) {
    this.#random = new SeededRandom(seed, 'copies');
    this.#flaws = flaws;
  }

  keptDisk(name: string): Kept {
    const disk = new Disk(name, this.queue, this.#random.fork(name), { readMs: 1, rowMs: 0, syncMs: 1 }, this.#flaws);
    const batches: (readonly Mutation[])[] = [];
    const commit = disk.commit.bind(disk);
    disk.commit = (batch, answer) => {
      batches.push(batch);
      commit(batch, answer);
    };
    return { disk, batches };
  }

  /** Creates a disk with the same content, opened `openings` times. */
  cloneOf(name: string, { batches }: Kept, openings: number): Kept {
    const clone = this.keptDisk(name);
    for (let opening = 0; opening < openings; opening += 1) {
      clone.disk.open();
      this.run(1);
    }
    for (const batch of batches) clone.disk.commit(batch, () => undefined);
    clone.disk.close();
    return clone;
  }

  /** Starts a process. The part of `id` before `#` is the member's name. */
  start(id: string, { disk }: Kept): SimMember {
    const [name = ''] = id.split('#');
    const records = NAMES.map((member) => this.#record(member));
    const member = new SimMember({
      name,
      disk,
      queue: this.queue,
      random: this.#random.fork(id),
      trace: new Trace(this.queue, 'off'),
      tamper: {},
      wallOffsetMs: 0,
      nodeInit: {
        team: this.#team,
        signer: fakeSigner(name),
        config: { ...DEFAULT_CONFIG, exchangeIntervalMs: 2_000 },
        profile: {
          name,
          machine: name,
          zone: undefined,
          weight: 1,
          admission: admitMember(this.#team, fakeSigner('ada'), name, 0),
          firstStatus: 'up',
          introduced: records,
        },
      },
      remembered: [],
      send: (to, frame) => this.#send(id, to, frame),
      broadcast: () => undefined,
      drop: () => undefined,
      stopped: () => undefined,
      stepped: () => undefined,
      notice: () => undefined,
    });
    this.members.set(id, member);
    member.start();
    return member;
  }

  stop(id: string): void {
    for (const link of [...this.#links]) if (link.split(' ').includes(id)) this.unlink(link);
    this.members.get(id)?.stop();
    this.members.delete(id);
  }

  link(a: string, b: string): void {
    this.#links.add(`${a} ${b}`);
    this.#tell(a, b, 'connected');
  }

  unlink(link: string): void {
    this.#links.delete(link);
    const [a = '', b = ''] = link.split(' ');
    this.#tell(a, b, 'disconnected');
  }

  run(ms: number): void {
    this.queue.runUntil(this.queue.nowMs + ms);
  }

  ask(id: string, command: Command): Outcome | undefined {
    let answer: Outcome | undefined;
    this.members.get(id)?.execute(command, (outcome) => (answer = outcome));
    for (let waitedMs = 0; answer === undefined && waitedMs < 10_000; waitedMs += 10) this.run(10);
    return answer;
  }

  put(id: string, text: string, context?: string, key = 'k'): Outcome | undefined {
    return this.ask(id, {
      kind: 'put',
      bucket: 'b',
      key,
      value: new TextEncoder().encode(text),
      contentType: 't',
      w: 'any',
      writeId: text,
      ...(context !== undefined && { context }),
    });
  }

  held(disk: Disk): string[] {
    const bytes = disk.objects.get(KEY.id)?.bytes;
    return bytes === undefined
      ? []
      : decodeObject(bytes)
          .siblings.map(({ value }) => new TextDecoder().decode(value))
          .sort();
  }

  #tell(a: string, b: string, kind: 'connected' | 'disconnected'): void {
    for (const [side, other] of [
      [a, b],
      [b, a],
    ] as const) {
      const member = other.split('#')[0] ?? '';
      this.members
        .get(side)
        ?.feed({ kind: 'peer', event: kind === 'connected' ? { kind, member, address: '' } : { kind, member } });
    }
  }

  #send(from: string, to: string, frame: Uint8Array): void {
    const message = decodeMessage(frame);
    for (const { kind } of message.kind === 'batch' ? message.messages : [message]) this.sent.push({ from, kind });
    for (const link of this.#links) {
      const [a = '', b = ''] = link.split(' ');
      const other = a === from ? b : b === from ? a : '';
      if (other.split('#')[0] !== to) continue;
      this.queue.after(LATENCY_MS, () => {
        if (this.#links.has(link)) this.members.get(other)?.receive(from.split('#')[0] ?? '', frame);
      });
    }
  }

  #record(member: string) {
    const admission = admitMember(this.#team, fakeSigner('ada'), member, 0);
    return signRecord(
      {
        member,
        incarnation: 1,
        status: 'up',
        name: member,
        machine: member,
        zone: undefined,
        weight: 1,
        addresses: [],
        admission,
      },
      fakeSigner(member),
    );
  }
}

/**
 * Has two clones of ada write one key before any peer connects to either. Returns the values that ben and cleo end up
 * with.
 */
function clonedTeam(flaws: DiskFlaws = {}, seed = 1): { lab: Lab; held: string[][] } {
  const lab = new Lab(flaws, seed);
  const [ada, ben, cleo] = [lab.keptDisk('ada'), lab.keptDisk('ben'), lab.keptDisk('cleo')];
  lab.start('ada#1', ada);
  lab.run(3_000);
  lab.stop('ada#1');
  const clone = lab.cloneOf('clone', ada, 1);
  lab.run(100);
  lab.start('ben', ben);
  lab.start('cleo', cleo);
  lab.start('ada#1', ada);
  lab.run(7);
  lab.start('ada#2', clone);
  lab.run(1_000);
  for (const id of ['ada#1', 'ada#2']) assert.equal(lab.put(id, `by ${id}`)?.kind, 'written');
  lab.link('ada#1', 'ben');
  lab.link('ada#2', 'cleo');
  lab.run(3_000);
  lab.link('ben', 'cleo');
  lab.run(60_000);
  return { lab, held: [lab.held(ben.disk), lab.held(cleo.disk)] };
}

test('MB-28 both clones of a folder are quarantined and keep their writes', () => {
  const { lab, held } = clonedTeam();
  assert.deepEqual(held, [
    ['by ada#1', 'by ada#2'],
    ['by ada#1', 'by ada#2'],
  ]);
  for (const id of ['ada#1', 'ada#2']) {
    assert.equal(lab.members.get(id)?.node?.core.fencing.clones.isCloned, true, `${id} must detect its clone`);
    assert.equal(lab.put(id, 'again')?.kind, 'quarantined');
  }
  lab.run(3 * CLONE_SILENCE_MS);
  for (const id of ['ada#1', 'ada#2']) assert.equal(lab.put(id, 'still')?.kind, 'quarantined');
  lab.stop('ada#2');
  lab.run(2 * CLONE_SILENCE_MS);
  assert.equal(lab.put('ada#1', 'alone')?.kind, 'written');
});

// @tier ci, portable
test('MB-28 both clones detect the cloning, in any connection order', () => {
  for (const seed of [2, 3, 13]) {
    const { lab } = clonedTeam({}, seed);
    assert.deepEqual(
      ['ada#1', 'ada#2'].map((id) => lab.members.get(id)?.node?.core.fencing.clones.isCloned),
      [true, true],
      `seed ${seed}`,
    );
  }
});

test('MB-28 control: clones that share an actor lose a write', () => {
  assert.throws(() => assert.deepEqual(clonedTeam({ sharesActor: true }).held[0], ['by ada#1', 'by ada#2']));
});

test('MB-27 a restored backup catches up before it passes data on', () => {
  const lab = new Lab();
  const [ada, ben, cleo] = [lab.keptDisk('ada'), lab.keptDisk('ben'), lab.keptDisk('cleo')];
  const meet = (): void => {
    for (const peer of ['ben', 'cleo']) lab.link('ada#1', peer);
  };
  lab.start('ben', ben);
  lab.start('cleo', cleo);
  lab.link('ben', 'cleo');
  lab.start('ada#1', ada);
  meet();
  lab.run(3_000);
  const old = lab.put('ada#1', 'old');
  lab.run(5_000);
  lab.stop('ada#1');
  // Add a key that only the backup has, as if the team had deleted it and collected the tombstone.
  const alone = lab.keptDisk('ada');
  lab.start('ada#1', alone);
  lab.put('ada#1', 'reaped', undefined, 'gone');
  lab.stop('ada#1');
  const backup: Kept = {
    ...ada,
    batches: [...ada.batches, ...alone.batches.map((batch) => batch.filter(({ kind }) => kind === 'object'))],
  };
  for (const opening of [1, 2, 3]) {
    lab.start('ada#1', ada);
    meet();
    lab.run(3_000 * opening);
    if (opening === 2 && old?.kind === 'written') lab.put('ada#1', 'new', old.context);
    lab.run(3_000);
    lab.stop('ada#1');
  }
  assert.deepEqual([lab.held(ben.disk), lab.held(cleo.disk)], [['new'], ['new']]);
  const restored = lab.cloneOf('restored', backup, 1);
  lab.run(100);
  assert.deepEqual(lab.held(restored.disk), ['old']);
  const member = lab.start('ada#1', restored);
  const sentBefore = lab.sent.length;
  meet();
  let wasStale = false;
  let handedOn = 0;
  for (let waitedMs = 0; waitedMs < 30_000; waitedMs += 10) {
    lab.run(10);
    const isStale = member.node?.core.fencing.clones.isStale === true;
    wasStale ||= isStale;
    if (isStale)
      handedOn = lab.sent.slice(sentBefore).filter(({ from, kind }) => from === 'ada#1' && kind === 'replicate').length;
  }
  assert.deepEqual([wasStale, member.node?.core.fencing.clones.isStale, handedOn], [true, false, 0]);
  assert.deepEqual(lab.held(restored.disk), ['new']);
  assert.equal(lab.put('ada#1', 'newer')?.kind, 'written');
  assert.ok(lab.held(ben.disk).includes('newer'));
});
