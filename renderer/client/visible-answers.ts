/**
 * Applies `visible()` to names that other members chose, as responses arrive: names of devices, people, machines, zones
 * and the team, and sentences that contain them. The window never sends these back.
 *
 * Keys and buckets stay unchanged because they are used in requests, so the code that displays them calls `visible()`.
 * The responses of `rename` and `teamTitle` also stay unchanged, because the user edits them.
 */
import type {
  ActivityEntry,
  CallName,
  DialResult,
  DoctorReport,
  DoorInfo,
  InviteFacts,
  InviteInfo,
  MemberInfo,
  NeighbourInfo,
  NeighboursInfo,
  OwnRemoval,
  Result,
  Sibling,
  Status,
  TeamInfo,
} from '../../main/contract/index.ts';
import { visible } from '../../main/shared/visible.ts';

type Sanitizers = { readonly [C in CallName]?: (answer: Result<C>) => Result<C> };

const SANITIZERS: Sanitizers = {
  status,
  createTeam: team,
  join: team,
  invites: (all) => all.map(invite),
  withdrawInvite: (left) => left.map(invite),
  readInvite,
  neighbours,
  askNeighbour: neighbours,
  confirmWords: neighbours,
  stopAsking: neighbours,
  door,
  openDoor: door,
  closeDoor: door,
  answerDoor: door,
  members: (members) => members.map(member),
  removeMember: member,
  get: (read) => ({
    ...read,
    siblings: read.siblings.map(sibling),
    ...(read.base === undefined ? {} : { base: sibling(read.base) }),
  }),
  history: ({ merge, ...history }) => ({
    ...history,
    versions: history.versions.map(sibling),
    ...(history.current && { current: history.current.map(sibling) }),
    ...(merge && { merge: { ...merge, versions: merge.versions.map(sibling), base: sibling(merge.base) } }),
  }),
  doctor,
  dial,
  activity: (page) => ({ ...page, entries: page.entries.map(entry) }),
};

export function withVisibleNames<C extends CallName>(call: C, answer: Result<C>): Result<C> {
  return SANITIZERS[call]?.(answer) ?? answer;
}

function status(answer: Status): Status {
  const { safety, membership, disk } = answer;
  return {
    ...answer,
    name: visible(answer.name),
    person: orNull(answer.person),
    team: answer.team === null ? null : team(answer.team),
    membership: membership === null ? null : { ...membership, removed: removal(membership.removed) },
    safety: { ...safety, words: visible(safety.words), detail: visible(safety.detail) },
    disk: { ...disk, readOnly: orNull(disk.readOnly) },
    quarantine: orNull(answer.quarantine),
    warnings: answer.warnings.map(visible),
    ...(answer.setAside && { setAside: answer.setAside.map((store) => ({ ...store, team: orNull(store.team) })) }),
  };
}

function team(answer: TeamInfo): TeamInfo {
  return { ...answer, name: visible(answer.name), ...(answer.title !== undefined && { title: visible(answer.title) }) };
}

function invite(answer: InviteInfo): InviteInfo {
  const { used } = answer;
  return used === null
    ? answer
    : { ...answer, used: { ...used, byName: visible(used.byName), byPerson: orNull(used.byPerson) } };
}

function readInvite(answer: InviteFacts): InviteFacts {
  return { ...answer, teamName: visible(answer.teamName) };
}

function neighbours(answer: NeighboursInfo): NeighboursInfo {
  const named = <N extends NeighbourInfo>(one: N): N => ({
    ...one,
    team: visible(one.team),
    person: orNull(one.person),
  });
  return {
    ...answer,
    neighbours: answer.neighbours.map(named),
    asked: answer.asked === null ? null : named(answer.asked),
  };
}

function door(answer: DoorInfo): DoorInfo {
  const { asking } = answer;
  return asking === null
    ? answer
    : { ...answer, asking: { ...asking, name: visible(asking.name), person: orNull(asking.person) } };
}

function member(answer: MemberInfo): MemberInfo {
  const { name, person, machine, zone, address, removed } = answer;
  return {
    ...answer,
    name: visible(name),
    person: orNull(person),
    machine: visible(machine),
    zone: orNull(zone),
    address: orNull(address),
    removed: removal(removed),
  };
}

function removal<T extends OwnRemoval>(removed: T | null): T | null {
  return removed === null ? null : { ...removed, byName: visible(removed.byName), byPerson: orNull(removed.byPerson) };
}

/** `facts` stay unchanged, because their addresses are dialled again. */
function doctor(answer: DoctorReport): DoctorReport {
  const findings = answer.findings.map((finding) => ({
    ...finding,
    title: visible(finding.title),
    seen: finding.seen.map(visible),
    todo: finding.todo.map(visible),
  }));
  return { ...answer, summary: visible(answer.summary), findings };
}

function dial(answer: DialResult): DialResult {
  return { ...answer, memberName: orNull(answer.memberName), words: visible(answer.words) };
}

function sibling(answer: Sibling): Sibling {
  return { ...answer, writtenByName: visible(answer.writtenByName), writtenByPerson: orNull(answer.writtenByPerson) };
}

function entry(answer: ActivityEntry): ActivityEntry {
  return answer.kind === 'trouble' ? { ...answer, message: visible(answer.message) } : answer;
}

function orNull(text: string | null): string | null {
  return text === null ? null : visible(text);
}
