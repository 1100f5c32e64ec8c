// @tier ci
/** A leaving member meets its successors on different days. Each `open` restarts every device. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { INCARNATIONS_PER_BOOT } from '../../../p2p/bounds.ts';
import type { IntactBoots } from '../../../p2p/fencing/intact-boots.ts';
import type { SavedConfirmations } from '../../../p2p/handoff/saved-confirmations.ts';
import type { StoreIdentity } from '../../../p2p/ports.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { Departure } from './leaves.ts';
import { withSuccessors } from './mutants.ts';
import { PartTimeTeam } from './part-time-team.ts';

const DAY_MS = 86_400_000;

/** The leaver has a write that only `first` has confirmed. */
class Week extends Departure {
  readonly leaver = this.owners[0];
  readonly first = this.owners[1];
  readonly second = this.owners[2];
  readonly heir = this.heirs[0];
  /** Never an owner of the key. */
  readonly bystander = [...this.members.keys()].find((name) => ![...this.owners, ...this.heirs].includes(name))!;
  /** The disk of `first` before that write. */
  readonly backup = this.member(this.first).disk.image();

  constructor(tamper: Tamper) {
    super(tamper);
    this.open(this.leaver, this.first);
    this.save(this.leaver);
    this.waits(this.leaver, [this.second, this.heir]);
  }

  skip(days: number): void {
    for (const member of this.members.values()) member.jump(days * DAY_MS);
  }

  endsWithSecond(): void {
    this.open(this.leaver, this.second);
    this.leaves(this.leaver);
  }

  waitsWithSecond(): void {
    this.open(this.leaver, this.second);
    this.waits(this.leaver);
  }

  /** Starts and stops `first` this often while the leaver is off. It meets `second` each time. */
  restartFirst(times = 1): void {
    for (let left = times; left > 0; left -= 1) this.open(this.first, this.second);
  }

  /** Puts an image of its disk back under `first`, which no marker file reveals. */
  rollBack(image: Week['backup']): void {
    this.member(this.first).restore(image);
    this.member(this.first).disk.isRestored = false;
    // Its boots pass those that peers have seen, so they cannot tell either.
    for (let boot = 0; boot < 3; boot += 1) this.open(this.first);
  }

  /** Replaces the disk of `first`, which then meets `second` while the leaver is off. */
  replaceDisk(image: Week['backup'] | undefined): void {
    this.member(this.first).restore(image);
    this.open(this.first, this.second, this.bystander);
  }
}

interface Rule {
  readonly play: (lab: Week) => void;
  /** Each defect must fail `play`. */
  readonly mutants?: Readonly<Record<string, Tamper>>;
}

const RULES: Readonly<Record<string, Rule>> = {
  'TR-38 confirmations add up for six days, and a death meanwhile loses nothing': {
    play: (lab) => {
      lab.open(lab.leaver);
      lab.waits(lab.leaver, [lab.second, lab.heir]);
      assert.ok(lab.holders(lab.key).includes(lab.leaver));
      lab.dead.add(lab.first);
      lab.skip(6);
      lab.endsWithSecond();
      lab.checkNothingLost();
      for (const name of [lab.first, lab.second]) assert.equal(lab.member(name).disk.versionsOf(lab.key.id).length, 1);
    },
  },
  'TR-38 a confirmation survives a restart and a new folder': {
    play: (lab) => {
      lab.open(lab.leaver);
      lab.ask(lab.leaver, { kind: 'set-bucket', bucket: 'folder', settings: { n: 'all' } });
      lab.endsWithSecond();
    },
    mutants: { 'a restart forgets the confirmations': withSaved({ start: () => undefined }) },
  },
  'TR-38 an owner that stays online renews its confirmation': {
    play: (lab) => {
      lab.skip(5);
      lab.waits(lab.leaver);
      lab.open();
      lab.skip(5);
      lab.endsWithSecond();
    },
    mutants: {
      'confirmations are not renewed': {
        node: ({ handoff }) => {
          const { saved } = handoff.partitionHandoff;
          saved.isDue = (...args) => !saved.has(...args);
        },
      },
    },
  },
  'TR-38 one confirming owner must be online': {
    play: (lab) => {
      const setW = (w: number): unknown =>
        lab.ask(lab.leaver, { kind: 'set-bucket', bucket: 'notes', settings: { w } });
      setW(3);
      lab.waitsWithSecond();
      lab.open(lab.leaver, lab.bystander);
      setW(2);
      lab.waits(lab.leaver, [lab.first, lab.second, lab.heir]);
      lab.endsWithSecond();
    },
    mutants: { 'offline owners suffice': withSuccessors({ mayUseSaved: () => true }) },
  },
  'TR-38 the leaver first learns what the online owner knows': {
    play: (lab) => {
      lab.replaceDisk(lab.backup);
      lab.open(lab.leaver);
      const { members } = lab.member(lab.leaver).node!.membership;
      const offer = members.offer.bind(members);
      members.offer = (from, records) =>
        offer(
          from,
          records.filter(({ member }) => member !== lab.first),
        );
      lab.member(lab.second).start();
      lab.waits(lab.leaver);
    },
    mutants: { 'a leave does not wait for gossip': withSaved({ hasRecordsOf: () => true }) },
  },
  'TR-38 an owner that has not taken the versions confirms nothing': {
    play: (lab) => {
      lab.member(lab.first).node!.handoff.versionOffers.answer = () => undefined;
      lab.save(lab.leaver);
      lab.waits(lab.leaver);
      lab.waitsWithSecond();
    },
    mutants: {
      'no versions are offered': {
        node: ({ handoff: { versionOffers } }) => {
          const offerAll = versionOffers.offerAll.bind(versionOffers);
          versionOffers.offerAll = (plan, result) => offerAll({ ...plan, ownersOf: () => [] }, result);
        },
      },
    },
  },
  'TR-38 an owner with another placement confirms nothing': {
    play: (lab) => {
      const { team } = lab.core(lab.first);
      const view = team.placementHash().map((byte) => byte ^ 1);
      team.placementHash = () => view;
      lab.save(lab.leaver);
      lab.waits(lab.leaver);
      lab.waitsWithSecond();
    },
    mutants: {
      'placements are not compared': {
        message: (message) => (message.kind === 'tree-top-reply' ? { ...message, verdict: 'same' } : message),
      },
    },
  },
  'TR-39 a write voids the confirmation of its partition': {
    play: (lab) => {
      lab.open(lab.leaver, lab.bystander);
      assert.ok(lab.write(lab.leaver, lab.key, false));
      lab.waitsWithSecond();
      lab.open(lab.leaver, lab.first);
      lab.leaves(lab.leaver);
    },
    mutants: { 'roots are not compared': withSaved({ retain: () => undefined }) },
  },
  'TR-39 a confirmation lapses after seven days': {
    play: (lab) => {
      lab.skip(7);
      lab.waitsWithSecond();
    },
    mutants: { 'confirmations never lapse': withSaved({ hasLapsed: () => false }) },
  },
  'TR-39 a confirmation from the future is void, and stays void': {
    play: (lab) => {
      lab.skip(-30);
      lab.waitsWithSecond();
      lab.skip(30);
      lab.waitsWithSecond();
    },
    mutants: { 'a negative age is valid': withSaved({ hasLapsed: (ageMs) => ageMs >= 7 * DAY_MS }) },
  },
  'TR-39 a confirmation survives the restarts of its owner': {
    play: (lab) => {
      lab.restartFirst(5);
      lab.endsWithSecond();
    },
    mutants: { 'records list no boots': withBoots({ marks: () => [] }) },
  },
  'TR-39 a confirmation survives the sleep of its owner': {
    play: (lab) => {
      lab.member(lab.leaver).stop();
      lab.member(lab.second).start();
      const { members } = lab.member(lab.first).node!.membership;
      members.suspend();
      members.resume();
      lab.run(6_000);
      lab.endsWithSecond();
    },
  },
  'TR-39 a restore voids a confirmation, also after further restarts': {
    play: (lab) => {
      lab.open();
      // This backup has the confirmed write, but the restored store cannot know that.
      lab.member(lab.first).restore(lab.member(lab.first).disk.image());
      lab.restartFirst(3);
      lab.waitsWithSecond();
    },
    mutants: { 'a restore keeps the boots': withIdentity({ restoredAt: 0 }) },
  },
  'TR-39 the image of a closed store voids a confirmation': {
    play: (lab) => {
      lab.open();
      const image = lab.member(lab.first).disk.image();
      lab.open(lab.leaver, lab.first);
      lab.save(lab.leaver);
      lab.waits(lab.leaver);
      lab.rollBack(image);
      lab.restartFirst();
      lab.waitsWithSecond();
    },
    mutants: { 'any owner counts': withSaved({ hasSameStore: () => true }) },
  },
  'TR-39 the image of an open store voids a confirmation': {
    play: (lab) => {
      const image = lab.member(lab.first).disk.image();
      lab.save(lab.leaver);
      lab.waits(lab.leaver);
      lab.rollBack(image);
      lab.restartFirst();
      lab.waitsWithSecond();
    },
    mutants: { 'a crash keeps the boots': withIdentity({ wasClosed: true }) },
  },
  'TR-39 lost rows void a confirmation at the next start': {
    play: (lab) => {
      lab.member(lab.leaver).stop();
      lab.member(lab.first).feed({ kind: 'rows-lost' });
      lab.restartFirst(2);
      lab.waitsWithSecond();
    },
    mutants: { 'a loss keeps the boots': withBoots({ forget: () => undefined }) },
  },
  'TR-39 rows that are lost after a restart void a confirmation at once': {
    play: (lab) => {
      lab.restartFirst();
      lab.member(lab.first).feed({ kind: 'rows-lost' });
      lab.run(6_000);
      lab.waitsWithSecond();
    },
    mutants: {
      'the record keeps listing the boots': {
        node: ({ membership: { members } }) => (members.withdrawBoots = () => undefined),
      },
    },
  },
  'TR-39 a damaged row that is found after a restart voids a confirmation at once': {
    play: (lab) => {
      lab.restartFirst();
      lab.member(lab.first).node!.repair.corruptionRepair.found(lab.key);
      lab.run(6_000);
      lab.waitsWithSecond();
    },
  },
  'TR-39 the restore of last night’s backup voids a confirmation': {
    play: (lab) => {
      lab.replaceDisk(lab.backup);
      lab.waitsWithSecond();
    },
    mutants: {
      'a restored owner counts': withSaved({ hasSameStore: () => true }),
      'a restored store repeats an incarnation': {
        node: ({ core: { fencing, kernel } }) =>
          Object.defineProperty(fencing.clones, 'firstIncarnation', {
            value: kernel.identity.boots * INCARNATIONS_PER_BOOT,
          }),
      },
    },
  },
  'TR-39 the loss of a store voids a confirmation': {
    play: (lab) => {
      lab.open(lab.leaver, lab.first, lab.bystander);
      lab.replaceDisk(undefined);
      lab.waitsWithSecond();
    },
    mutants: { 'an owner with a new store counts': withSaved({ hasSameStore: () => true, rings: () => '' }) },
  },
  'TR-39 an owner whose loss the leaver could not see fetches again': {
    play: (lab) => {
      // Only the leaver has the lost store's last record, which outranks those of the new store.
      lab.replaceDisk(undefined);
      lab.open(lab.first, lab.second, lab.heir);
      lab.open(lab.second);
      // O7 cannot hold, and only `open` checks it.
      lab.member(lab.leaver).start();
      lab.leaves(lab.leaver);
      lab.checkNothingLost();
      lab.open(lab.second, lab.bystander);
      lab.open(lab.first, lab.heir, lab.bystander);
      for (const name of [lab.first, lab.heir]) assert.notEqual(lab.read(name, lab.key), 'current');
      lab.open(...lab.members.keys());
      lab.readsCurrent(lab.first);
    },
  },
  'TR-39 a new connection voids a confirmation': {
    play: (lab) => {
      const reconnect = lab.isolate(lab.first);
      lab.network.drop(lab.leaver, lab.first);
      lab.waits(lab.leaver);
      lab.member(lab.first).node!.handoff.versionOffers.answer = () => undefined;
      reconnect();
      lab.waits(lab.leaver);
      lab.waitsWithSecond();
    },
    mutants: { 'a confirmation survives a new connection': withSaved({ peerConnected: () => undefined }) },
  },
  'TR-39 a failed comparison voids a confirmation': {
    play: (lab) => {
      lab.member(lab.first).node!.handoff.partitionFetcher.isPending = () => true;
      lab.member(lab.leaver).node!.handoff.partitionHandoff.deliveries.clear();
      lab.waits(lab.leaver);
      lab.waitsWithSecond();
    },
    mutants: { 'a confirmation is never revoked': withSaved({ revoke: () => undefined }) },
  },
  'TR-39 the removal of its owner voids a confirmation': {
    play: (lab) => {
      lab.open(lab.second);
      assert.equal(lab.ask(lab.second, { kind: 'remove-member', member: lab.first })?.kind, 'removed');
      lab.waitsWithSecond();
    },
  },
  'TR-39 the leave of its owner voids a confirmation': {
    play: (lab) => {
      lab.leave(lab.first);
      lab.waits(lab.leaver);
      lab.waitsWithSecond();
    },
  },
  'TR-39 a change of the ring voids a confirmation': {
    play: (lab) => {
      lab.open(lab.second);
      assert.equal(lab.ask(lab.second, { kind: 'remove-member', member: lab.heir })?.kind, 'removed');
      lab.waitsWithSecond();
    },
    mutants: { 'a confirmation survives a change of the ring': withSaved({ rings: () => '' }) },
  },
};

test('TR-38 TR-39 a leave counts the earlier confirmations that still hold', async (t) => {
  for (const [title, { play }] of Object.entries(RULES)) await t.test(title, () => play(new Week({})));
});

// @tier full: tests the checkers
test('the scenarios notice each defect', async (t) => {
  for (const { play, mutants = {} } of Object.values(RULES))
    for (const [name, tamper] of Object.entries(mutants))
      await t.test(name, () => {
        const lab = new Week(tamper);
        assert.throws(() => play(lab), /has left|leaves while/);
      });
});

// @tier full: a long simulation
test('TR-38 a device with keys in all its partitions leaves in days while another 2 of 12 are off each day', (t) => {
  const others = ['ben', 'cleo', 'dan', 'eve', 'fay', 'gus', 'hal', 'ida', 'jo', 'kim', 'lea'];
  const lab = new PartTimeTeam({ up: ['ada', ...others], partitions: 256 });
  const refs = Array.from({ length: 1_000 }, (_, index) => lab.ref('notes', `k${index}`));
  const owned = refs.filter((ref) => lab.primaries(ref).includes('ada'));
  for (const ref of new Map(owned.map((one) => [one.partition, one])).values()) assert.ok(lab.write('ada', ref));
  lab.open('ada');
  lab.leave('ada');
  const { pendingPlacement } = lab.core('ada').team;
  // Each pair would block the leave if confirmations did not add up.
  let pairs = owned.map(({ partition }) => pendingPlacement.preferenceList(partition, 3).primaries.slice(0, 2));
  let days = 0;
  for (; days < 4 && lab.isOnline('ada'); days += 1) {
    const off = pairs[0] ?? assert.fail('no further pair');
    pairs = pairs.filter((pair) => !pair.some((name) => off.includes(name)));
    for (const member of lab.members.values()) member.jump(DAY_MS);
    lab.open('ada', ...others.filter((name) => !off.includes(name)));
    lab.run(10_000);
  }
  t.diagnostic(`${days} days`);
  assert.equal(lab.core('ada').team.departed, 'left');
  lab.checkNothingLost();
});

function withBoots(methods: Partial<IntactBoots>): Tamper {
  return { node: ({ core }) => Object.assign(core.fencing.boots, methods) };
}

function withIdentity(fields: Partial<StoreIdentity>): Tamper {
  return { node: ({ core }) => Object.assign(core.kernel.identity, fields) };
}

function withSaved(methods: Partial<SavedConfirmations>): Tamper {
  return { node: ({ handoff }) => Object.assign(handoff.partitionHandoff.saved, methods) };
}
