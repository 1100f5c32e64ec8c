/**
 * A2: what a demoted device keeps back is its own, unless its handover was forced.
 * A3: all members agree on everybody's access and enforce it, and one of them is an administrator.
 * A4: a reader's copy equals the owners', and the reader serves it offline.
 */
import { bytesEqual } from '../../../p2p/bytes/bytes.ts';
import { covers, intersection, only, union, unionOf } from '../../../p2p/causality/causal-context.ts';
import { dotName } from '../../../p2p/causality/dot.ts';
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import type { Dot, KeyRef } from '../../../p2p/types.ts';
import { decoded } from './decoded.ts';
import type { History } from './history.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

const ENOUGH = 200;
const ANSWERING_MS = 6_000;
const LOOK_EVERY_MS = 250;

/**
 * Checks the writes that the device keeps and the team lacks, and then takes them out of the history. I1 still applies
 * to every other acknowledged write.
 */
export function checkKept(sim: Simulator, history: History, member: SimMember, isForced: boolean): void {
  for (const { ref, object } of member.kept) {
    const { context, siblings } = decoded(object);
    const copies = [...sim.members.values()]
      .filter((other) => other !== member && other.access !== 'reader')
      .flatMap(({ disk }) => disk.objects.get(ref.id)?.bytes ?? []);
    // A device that was promoted again is an owner too.
    const own = member.access === 'reader' ? undefined : member.disk.objects.get(ref.id)?.bytes;
    const contexts = [...copies, ...(own === undefined ? [] : [own])].map((bytes) => decoded(bytes).context);
    const isInTeam = (dot: Dot): boolean => sim.isForgotten(ref.id, dot) || contexts.some((one) => covers(one, dot));
    const foreign = siblings.find(({ dot, writtenBy }) => writtenBy !== member.name && !isInTeam(dot));
    demand(
      isForced || foreign === undefined,
      'A2',
      () => `${member.name} has not handed over ${foreign?.writeId} of ${ref.key}, written by ${foreign?.writtenBy}`,
    );
    // If the latest write wins, a kept write has also replaced the earlier ones on this device that it had not seen.
    const keptWrites = siblings.map(({ dot }) => history.writeOf(ref, dotName(dot)));
    const outdated = history
      .writesOf(ref)
      .filter((write) => keptWrites.some((kept) => history.mayReplace(kept, write)))
      .flatMap(({ dots }) => [...dots.values()].map(({ dot }) => only(dot)));
    const replaced = intersection(unionOf(outdated), history.everSeenBy(member.name, ref.id));
    history.takenAway(ref.id, union(context, replaced), isInTeam);
  }
}

/** Starts watching a command on `member`, and returns a callback that checks whether it was rightly forbidden. */
export function watchForbidden(member: SimMember, { kind }: Command): (outcome: Outcome | undefined) => void {
  const isForbidden = (): boolean =>
    kind === 'set-bucket' ? member.access !== 'admin' : kind === 'put' && member.access === 'reader';
  const wasForbidden = isForbidden();
  // A frozen member handles the command later, with the access that it has then.
  if (member.isFrozen) return () => undefined;
  return (outcome) => {
    const isDone = outcome?.kind === 'written' || outcome?.kind === 'settings';
    demand(
      wasForbidden ? !isDone : outcome?.kind !== 'forbidden' || isForbidden(),
      'A3',
      () => `${member.name} has ${member.access} access, but answers ${kind} with ${outcome?.kind}`,
    );
  };
}

/** Describes a disagreement about access, an open handover or a missing administrator. */
export function findOtherAccess(sim: Simulator): string | undefined {
  const active = sim.running().filter(({ team }) => team?.departed === undefined);
  for (const { name, team } of active) {
    if (team?.access.isOn !== true) return `${name} does not know that access control is on`;
    for (const other of active) {
      const access = team.access.of(other.name);
      if (access !== other.access) return `${other.name} is ${other.access}, but ${name} sees it as ${access}`;
      if (team.access.isHandingOver(other.name)) return `${name} still waits for the handover of ${other.name}`;
      const isInRing = [team.placement, team.pendingPlacement].some((ring) => ring.isPrimary(other.name, 0, 'all'));
      if (access === 'reader' && isInRing) return `the reader ${other.name} is in the ring of ${name}`;
    }
  }
  return active.some(({ access }) => access === 'admin') ? undefined : 'the team has no administrator';
}

/** Describes a key of which a reader's copy differs from the owners'. The owners must agree already. */
export function findOtherCopy(sim: Simulator, history: History): string | undefined {
  for (const { name, node, disk } of readersOf(sim)) {
    if (node?.membership.members.standing().hasCopy !== true) return `${name} reports that it has no copy yet`;
    for (const ref of history.keys.values()) {
      const [owner = ''] = node.core.team.preferenceList(ref).primaries;
      const [own, theirs] = [disk, sim.members.get(owner)?.disk].map((one) => one?.objects.get(ref.id)?.bytes);
      const isSame = own === undefined || theirs === undefined ? own === theirs : bytesEqual(own, theirs);
      if (!isSame) return `${ref.key} of ${ref.bucket} differs between the reader ${name} and its owner ${owner}`;
    }
  }
  return undefined;
}

/** Cuts each reader off, and compares its reads and lists with an administrator's. */
export function checkOffline(sim: Simulator, history: History): void {
  const [readers, admin] = [readersOf(sim), sim.running().find(({ access }) => access === 'admin')];
  if (readers.length === 0 || admin === undefined) return;
  const wanted = askAll(sim, [admin], commandsOf(history, { r: 'all' }));
  const names = [...sim.members.keys()];
  const undo = sim.network.block(readers.flatMap(({ name }) => names.map((other) => [name, other] as const)));
  const commands = commandsOf(history, {});
  for (const [index, found] of askAll(sim, readers, commands).entries()) {
    const [reader, at] = [readers[Math.floor(index / commands.length)], index % commands.length];
    demand(
      found === wanted[at],
      'A4',
      () => `offline, ${reader?.name} answers ${JSON.stringify(commands[at])} with ${found}, not ${wanted[at]}`,
    );
  }
  undo();
}

export function readersOf(sim: Simulator): readonly SimMember[] {
  return sim.running().filter(({ access }) => access === 'reader');
}

function commandsOf(history: History, quorum: { readonly r?: 'all' }): readonly Command[] {
  const get = ({ bucket, key }: KeyRef): Command => ({ kind: 'get', bucket, key, ...quorum });
  // After a change of resolution, index rows depend on when each device wrote them.
  const buckets = [...history.settings.keys()].filter((bucket) => !history.hasChanged(bucket));
  return [
    ...[...history.keys.values()].map(get),
    ...buckets.map((bucket): Command => ({ kind: 'list', bucket, prefix: '', limit: ENOUGH })),
  ];
}

/** Returns the outcomes as text, by member and then by command. */
function askAll(sim: Simulator, members: readonly SimMember[], commands: readonly Command[]): readonly string[] {
  const texts = members.flatMap(() => commands.map(() => 'no answer'));
  let left = texts.length;
  for (const [turn, member] of members.entries()) {
    for (const [index, command] of commands.entries())
      member.execute(command, (outcome) => {
        left -= 1;
        texts[turn * commands.length + index] = textOf(outcome);
      });
  }
  for (let waited = 0; left > 0 && waited < ANSWERING_MS; waited += LOOK_EVERY_MS) sim.run(LOOK_EVERY_MS);
  return texts;
}

/** Omits tombstones, which may be collected at any time. */
function textOf(outcome: Outcome | undefined): string {
  if (outcome?.kind === 'listed') return `[${outcome.entries.map(({ key, live }) => `${key}:${live}`).join(' ')}]`;
  if (outcome?.kind !== 'read') return String(outcome?.kind);
  return `[${outcome.siblings.flatMap(({ dot, value }) => (value === undefined ? [] : [dot])).join(' ')}]`;
}
