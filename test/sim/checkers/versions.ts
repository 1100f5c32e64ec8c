/**
 * I5 for history requests: unless the reply lists an unresponsive member, it includes every earlier version that an
 * owner held and could serve throughout the request.
 */
import { covers, EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { readToken } from '../../../p2p/causality/context-token.ts';
import { dotName } from '../../../p2p/causality/dot.ts';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { isRepeated, type History, type WriteRecord } from './history.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';
import { isRingMoving } from './copies.ts';

/** Starts watching a history request on `member`, and returns a callback that checks the outcome. */
export function watchVersions(
  sim: Simulator,
  history: History,
  member: SimMember,
  ref: KeyRef,
): (outcome: Outcome | undefined) => void {
  const isJudged = (): boolean =>
    history.knowsAll && !sim.hadClones && !isRingMoving(sim) && history.settings.get(ref.bucket)?.length === 1;
  const before = isJudged() ? keptVersions(sim, history, member, ref) : [];
  return (outcome) => {
    if (
      outcome?.kind !== 'history' ||
      outcome.silent.length > 0 ||
      !outcome.isWhole ||
      outcome.away !== undefined ||
      !isJudged()
    )
      return;
    const listed = new Set(outcome.versions.map(({ dot }) => history.writeOf(ref, dot).id));
    const isCurrent = currentIn(history, ref, outcome.context);
    const after = new Set(keptVersions(sim, history, member, ref).map(nameOf));
    for (const version of before) {
      const { id, holder } = version;
      const write = history.writes.get(id);
      // One attempt of a repeated write may be in the history while another is briefly current.
      const isMissing =
        after.has(nameOf(version)) && !listed.has(id) && write !== undefined && !isRepeated(write) && !isCurrent(write);
      demand(
        !isMissing,
        'I5',
        () =>
          `${member.name} returns the history of ${ref.key} without ${id}, which ${holder} stores, and reports no unresponsive owner`,
      );
    }
  };
}

/**
 * Returns a predicate for whether a write was current when the reply was made: the reply's context covers the write but
 * nothing that replaces it. The disks cannot show this, because a write may arrive and be replaced everywhere during
 * the request.
 */
function currentIn(history: History, ref: KeyRef, token: string): (write: WriteRecord) => boolean {
  const reading = readToken(ref, token, () => new Uint8Array());
  const context = reading.kind === 'context' ? reading.context : EMPTY_CONTEXT;
  const known = new Set(
    history
      .writesOf(ref)
      .filter(({ dots }) => dots.size > 0 && [...dots.values()].every(({ dot }) => covers(context, dot))),
  );
  const replaces = (other: WriteRecord, write: WriteRecord): boolean =>
    other.seen.has(write.id) || (history.wasLatestOnly(ref.bucket) && history.wins(other, write));
  return (write) => known.has(write) && ![...known].some((other) => replaces(other, write));
}

interface KeptVersion {
  readonly id: string;
  readonly holder: string;
  /** Changes whenever the holder drops a version. */
  readonly since: number | undefined;
}

const nameOf = ({ id, holder, since }: KeptVersion): string => `${holder} ${since} ${id}`;

/**
 * Lists versions per owner, because one owner may drop a version while another receives it, and then neither holds it
 * throughout.
 */
function keptVersions(sim: Simulator, history: History, { node }: SimMember, ref: KeyRef): readonly KeptVersion[] {
  const owners = node?.core.team.preferenceList(ref).primaries ?? [];
  return owners.flatMap((name) => {
    const disk = sim.members.get(name)?.disk;
    return (disk?.versionsOf(ref.id) ?? []).map(({ dot }) => ({
      id: history.writeOf(ref, dotName(dot)).id,
      holder: name,
      since: disk?.timesThinned(ref.id),
    }));
  });
}
