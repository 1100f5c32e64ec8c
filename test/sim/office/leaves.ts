/** Scenarios in which an owner of one key with a numeric `n` leaves, while other owners are off. */
import assert from 'node:assert/strict';
import { Placement } from '../../../p2p/ring/placement.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { demand } from '../checkers/violation.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { PartTimeTeam } from './part-time-team.ts';

const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay'];
/** Several rounds of the handoff, and longer than a probe for version offers. */
const WAIT_MS = 20_000;

type Three = readonly [string, string, string, ...string[]];

export class Departure extends PartTimeTeam {
  readonly key: KeyRef;
  readonly owners: Three;
  /** The members that replace the first two owners. */
  readonly heirs: readonly [string, string];

  constructor(tamper: Tamper, n = 3, w = 2) {
    const tampers = Object.fromEntries(NAMES.map((name) => [name, tamper]));
    super({ up: NAMES, partitions: 8, buckets: { notes: n }, tampers });
    this.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { w } });
    const records = this.core('ada').team.roster.all();
    /** The members that gain the key when its first owners leave. */
    const gaining = (ref: KeyRef, leavers: number): readonly string[] => {
      const owners = this.primaries(ref);
      const rest = records.filter(({ member }) => !owners.slice(0, leavers).includes(member));
      const { primaries } = new Placement(rest, this.partitions).preferenceList(ref.partition, n);
      return primaries.filter((name) => !owners.includes(name));
    };
    const heirsOf = (ref: KeyRef): string[] => [...new Set([...gaining(ref, 1), ...gaining(ref, 2)])];
    // Balancing may displace further owners of other keys.
    const refs = Array.from({ length: 30 }, (_, index) => this.ref('notes', `k${index}`));
    this.key = refs.find((ref) => gaining(ref, 1).length === 1 && heirsOf(ref).length === 2)!;
    this.owners = this.primaries(this.key) as Three;
    this.heirs = heirsOf(this.key) as [string, string];
    this.save(this.owners[0]);
    this.run(2_000);
  }

  save(by: string): void {
    assert.ok(this.write(by, this.key));
  }

  leaves(name: string): void {
    this.leave(name);
    this.until(`${name} has left`, () => this.core(name).team.departed === 'left');
    this.until('the others know', () => this.online.every(({ team }) => team?.placement.get(name) === undefined));
  }

  waits(name: string, awaited?: readonly string[]): void {
    this.leave(name);
    this.run(WAIT_MS);
    demand(this.core(name).team.departed === undefined, 'O7', () => `${name} has left too early`);
    const named = this.member(name).node!.membership.members.departures.waitingFor();
    if (awaited !== undefined) assert.deepEqual(named.toSorted(), awaited.toSorted());
  }

  readsCurrent(name: string): void {
    this.until(`${name} reads the key`, () => this.read(name, this.key) === 'current');
  }
}

export const LEAVES = {
  'TR-34 an absent future owner fetches before it answers reads': (tamper) => {
    const lab = new Departure(tamper);
    const [[leaver, first, second], [heir]] = [lab.owners, lab.heirs];
    lab.open(leaver, first);
    lab.save(leaver);
    lab.waits(leaver, [second, heir]);
    lab.open(leaver, first, second);
    lab.leaves(leaver);
    // The leaver has not seen this write.
    lab.save(first);
    lab.open(first, lab.heirs[1]);
    lab.open(...lab.heirs);
    assert.ok(lab.member(heir).node!.handoff.partitionFetcher.isKeyPending(lab.key));
    lab.open(heir, second);
    lab.readsCurrent(heir);
  },

  'TR-34 a death right after the leave loses nothing': (tamper) => {
    const lab = new Departure(tamper);
    const [[leaver, first, second], [heir]] = [lab.owners, lab.heirs];
    lab.open(leaver, first);
    lab.save(leaver);
    lab.open(leaver, first, heir);
    lab.leaves(leaver);
    lab.dead.add(first);
    lab.checkNothingLost();
    assert.equal(lab.member(heir).disk.versionsOf(lab.key.id).length, 1);
    lab.open(second, heir);
    lab.readsCurrent(second);
  },

  'TR-34 two owners leave at once with a write that only they have': (tamper) => {
    const lab = new Departure(tamper);
    const [one, other, stays] = lab.owners;
    lab.open(one, other);
    lab.save(one);
    for (const name of [one, other]) {
      lab.open(name);
      lab.leave(name);
    }
    lab.open(one, other, stays);
    for (const name of [one, other]) lab.waits(name, lab.heirs);
    lab.open(one, other, ...lab.heirs);
    for (const name of [one, other]) lab.leaves(name);
    lab.open(stays, lab.heirs[0]);
    lab.readsCurrent(stays);
  },

  'TR-37 a write keeps its quorum between two departures': (tamper) => {
    const lab = new Departure(tamper);
    const [[one, other, stays], [heir, nextHeir]] = [lab.owners, lab.heirs];
    lab.open(one, other);
    for (const name of [one, other]) lab.leave(name);
    lab.waits(one);
    lab.open(one, other, heir);
    // This crash voids the heir's saved confirmation.
    lab.member(heir).crash();
    lab.open(heir, stays);
    lab.open(one, stays);
    lab.save(one);
    lab.open(one, stays, nextHeir);
    lab.waits(one, [heir]);
    // These two would be a read quorum after the first departure.
    lab.open(other, heir);
    assert.equal(lab.read(other, lab.key), 'refused');
    lab.open(one, other, stays, nextHeir);
    for (const name of [one, other]) lab.leaves(name);
    lab.open(heir, nextHeir);
    lab.readsCurrent(heir);
  },

  'TR-34 two owners leave one after another while a future owner is off': (tamper) => {
    const lab = new Departure(tamper);
    const [[one, other, stays], [heir, nextHeir]] = [lab.owners, lab.heirs];
    lab.open(one, other);
    lab.save(one);
    lab.open(one, other, stays);
    lab.leaves(one);
    lab.waits(other, lab.heirs);
    lab.open(other, stays, nextHeir);
    lab.leaves(other);
    lab.open(heir, nextHeir);
    lab.readsCurrent(heir);
    lab.open(heir, stays);
    lab.readsCurrent(heir);
  },

  'TR-34 a leave needs the largest w': (tamper) => needsThree(new Departure(tamper, 3, 3)),

  'TR-34 a leave needs a majority': (tamper) => needsThree(new Departure(tamper, 4, 2)),

  'TR-34 a leave waits for every online future owner': (tamper) => {
    const lab = new Departure(tamper);
    const [[leaver], [heir]] = [lab.owners, lab.heirs];
    lab.open(...lab.owners, heir);
    lab.member(heir).disk.isFull = true;
    lab.waits(leaver, [heir]);
    lab.member(heir).stop();
    lab.leaves(leaver);
  },

  'TR-35 a future owner that is still fetching does not count': (tamper) => {
    const lab = new Departure(tamper);
    const [[leaver, first, second], [heir]] = [lab.owners, lab.heirs];
    lab.open(leaver, first, heir);
    const { partitionFetcher } = lab.member(heir).node!.handoff;
    partitionFetcher.isPending = () => true;
    lab.waits(leaver, [second]);
    lab.open(leaver, first, heir);
    lab.leaves(leaver);
  },

  'TR-35 a future owner with another placement does not count': (tamper) => {
    const lab = new Departure(tamper);
    const [leaver, first] = lab.owners;
    lab.open(...lab.owners);
    const { team } = lab.core(first);
    const view = team.placementHash();
    team.placementHash = () => view;
    lab.waits(leaver);
  },
} satisfies Record<string, (tamper: Tamper) => void>;

function needsThree(lab: Departure): void {
  const [[leaver, first, second, ...others], [heir]] = [lab.owners, lab.heirs];
  lab.open(leaver, first, second);
  lab.waits(leaver, [...others, heir]);
  lab.open(leaver, first, second, heir);
  lab.leaves(leaver);
}
