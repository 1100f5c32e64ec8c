/**
 * Before a member stops or sleeps, it tells the peers that have all of its keys. They record that (`absences.ts`), so a
 * backup without this member is known to have everything that it held then.
 *
 *     anti-entropy with each peer ──► no difference left, no write only here ──► sign-off ──► probe
 *
 * The probe follows on the same lane, so its reply proves delivery.
 */
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { LocalMember } from '../membership/local-member.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { AntiEntropy } from '../repair/anti-entropy.ts';
import { classOf } from '../ring/scope.ts';
import type { MemberId } from '../types.ts';
import { PARTS_BUCKET } from '../buckets.ts';
import type { Confirmations } from '../writes/confirmations.ts';
import { askEach } from '../kernel/ask-each.ts';
import type { Absences } from './absences.ts';
import type { Safety } from './safety.ts';

/** Together, these bound the delay of a shutdown. */
const COMPARE_MS = 750;
const DELIVER_MS = 250;
const SAVE_MS = 250;
const PEERS_AT_ONCE = 16;

interface SignOffParts {
  readonly kernel: Kernel;
  readonly team: TeamState;
  readonly fencing: Fencing;
  readonly members: LocalMember;
  readonly antiEntropy: AntiEntropy;
  readonly confirmations: Confirmations;
  readonly absences: Absences;
  readonly safety: Safety;
}

/** Also saves what the next start cannot learn from its peers. */
export function signOff(
  parts: SignOffParts,
  { isSleep = false }: { readonly isSleep?: boolean },
  done: () => void,
): void {
  parts.absences.save();
  notifyPeers(parts, isSleep, () => parts.safety.save(parts.kernel.within<void>(SAVE_MS, undefined, done)));
}

function notifyPeers(parts: SignOffParts, isSleep: boolean, done: () => void): void {
  const { kernel, team, fencing, members, confirmations } = parts;
  const isSource = !team.isCopyOnly && !fencing.isQuarantined && !fencing.clones.isStale;
  if (!isSource || team.alivePeers().length === 0) return done();
  const ring = team.placement.version;
  if (isSleep) members.suspend();
  compare(parts, (classes, equal) => {
    // The machine may have slept and woken during the comparison. Nothing would revoke a sign-off then.
    if (isSleep && !members.isSuspended) return done();
    const { underWay, hereOnly, isWhole } = confirmations.snapshot();
    const incarnation = team.roster.get(team.self)?.incarnation;
    if (underWay > 0 || hereOnly > 0 || !isWhole || incarnation === undefined) return done();
    for (const peer of equal)
      kernel.send(peer, 'quorum', { kind: 'sign-off', signOff: { incarnation, ring, classes } });
    askEach(kernel, equal, { message: { kind: 'probe' }, timeoutMs: DELIVER_MS }, done);
  });
}

/** Calls back with the classes of the stored buckets, and the peers that lack none of their shared keys. */
function compare(
  { kernel, team, antiEntropy }: SignOffParts,
  done: (classes: readonly number[], equal: readonly MemberId[]) => void,
): void {
  const classes = new Set<number>();
  const equal: MemberId[] = [];
  const finish = kernel.within<void>(COMPARE_MS, undefined, () => done([...classes], [...equal]));
  kernel.query({ kind: 'buckets' }, (answer) => {
    if (answer?.kind !== 'buckets') return finish();
    // A backup checks each file's parts itself.
    for (const bucket of answer.buckets)
      if (bucket !== PARTS_BUCKET) classes.add(classOf(team.buckets.settings(bucket).n));
    const scopes = team.classes().filter(({ n }) => classes.has(n));
    const sync = (peer: MemberId, next: () => void): void =>
      antiEntropy.round(peer, scopes, ({ differing, repaired, status }) => {
        if (status === 'complete' && repaired === differing) equal.push(peer);
        next();
      });
    // A hint may be of a key that this member does not own, which anti-entropy does not compare.
    kernel.query({ kind: 'hint-targets' }, (hinted) => {
      const peers = team.alivePeers();
      if (hinted?.kind !== 'hint-targets' || peers.some((peer) => hinted.members.includes(peer))) return finish();
      forEachLimit(peers, PEERS_AT_ONCE, sync, finish);
    });
  });
}
