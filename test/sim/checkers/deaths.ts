/** B4: members die in turn, and nobody removes them. Their copies return, and no member counts one too early. */
import { covers } from '../../../p2p/causality/causal-context.ts';
import { liveSiblings } from '../../../p2p/causality/key-object.ts';
import type { Dot, KeyRef } from '../../../p2p/types.ts';
import { NAMES } from '../plans/options.ts';
import type { HealedRun } from './healed-run.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { decoded } from './decoded.ts';
import { demand } from './violation.ts';

const DEATHS_MAX = 3;

/** A key's values before the first death. Deleted keys are left out, because a collection may be under way. */
interface Expected {
  readonly ref: KeyRef;
  readonly n: number;
  readonly dots: readonly Dot[];
}

export function checkDeaths(run: HealedRun): void {
  const { sim } = run;
  const random = sim.random.fork('deaths');
  run.agree(sim.queue.nowMs, 'before the deaths: ');
  const keys = expectedKeys(run);
  const spares = NAMES.filter((name) => !sim.members.has(name) && !sim.gone.has(name));
  // A lone survivor cannot tell that it is not the absent one.
  for (let deaths = 0; deaths < DEATHS_MAX && sim.running().length > 2; deaths += 1) {
    const victim = random.pick(sim.running());
    run.faults.noticeChange();
    victim.losePower();
    const spare = random.chance(0.5) ? spares.shift() : undefined;
    if (spare !== undefined) sim.join(spare);
    run.waitUntil('B4', () => {
      const unaware = sim.running().filter(({ team }) => team?.keepers.absent.has(victim.name) !== true);
      for (const member of sim.running()) if (!unaware.includes(member)) checkCount(sim, member, keys);
      return unaware[0] === undefined
        ? findShort(sim, keys)
        : `${unaware[0].name} does not see ${victim.name} as absent`;
    });
  }
}

function expectedKeys({ sim, history }: HealedRun): readonly Expected[] {
  const team = sim.running()[0]!.team!;
  return [...history.keys.values()].flatMap((ref) => {
    const { n } = team.buckets.settings(ref.bucket);
    const stored = sim.member(team.preferenceList(ref).primaries[0]!).disk.objects.get(ref.id);
    const dots = stored === undefined ? [] : liveSiblings(decoded(stored.bytes)).map(({ dot }) => dot);
    return n === 'all' || dots.length === 0 ? [] : [{ ref, n, dots }];
  });
}

function findShort(sim: Simulator, keys: readonly Expected[]): string | undefined {
  const inRing = sim.running().filter(({ name, team }) => team?.pendingPlacement.get(name) !== undefined);
  for (const key of keys) {
    const [copies, wanted] = [countCopies(sim, inRing, key), Math.min(key.n, countMachines(sim, inRing))];
    // A key that had one copy may have died with it.
    if (copies > 0 && copies < wanted)
      return `${key.ref.key} of ${key.ref.bucket} has ${copies} of ${wanted} copies on live members`;
  }
  return undefined;
}

function checkCount(sim: Simulator, { name, node }: SimMember, keys: readonly Expected[]): void {
  for (const { n, fewest } of node!.handoff.standby.snapshot().classes)
    for (const key of keys.filter((one) => one.n === n)) {
      const copies = countCopies(sim, sim.running(), key);
      demand(fewest <= copies, 'B4', () => `${name} counts ${fewest} copies of ${key.ref.key}, which has ${copies}`);
    }
}

function countCopies(sim: Simulator, members: readonly SimMember[], { ref, dots }: Expected): number {
  const holds = ({ disk }: SimMember): boolean => {
    const stored = disk.objects.get(ref.id);
    return stored !== undefined && dots.every((dot) => covers(decoded(stored.bytes).context, dot));
  };
  return countMachines(sim, members.filter(holds));
}

function countMachines({ machines }: Simulator, members: readonly SimMember[]): number {
  return new Set(members.map(({ name }) => machines.get(name))).size;
}
