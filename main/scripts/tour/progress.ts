/** Derives the tour's current step from what the members report. */
import type { ClusterMember } from '../../embed/cluster-types.ts';

export interface Version {
  readonly dot: string;
  readonly author: string;
  /** Empty for a deletion, and for a value that is not a record. */
  readonly fields: Readonly<Record<string, unknown>>;
}

export interface Report {
  /** The other members as this member sees them, and the hints that it holds for each. */
  readonly peers: readonly { readonly name: string; readonly liveness: string; readonly hints: number }[];
  /** The siblings of the tour's record. */
  readonly versions: readonly Version[];
}

export interface MemberState {
  readonly name: string;
  readonly person: string;
  readonly url: string;
  readonly power: ClusterMember['state'];
  readonly isCut: boolean;
  /** `null` if the member is off or did not answer. */
  readonly report: Report | null;
}

export interface Progress {
  readonly step: 'cut' | 'edit' | 'drain' | 'merge' | 'ring' | 'done';
  /** The record's dots when all members last agreed. Any other dot is a later edit. */
  readonly agreed: readonly string[];
}

type Observed = Pick<MemberState, 'isCut' | 'report'>;

export const START: Progress = { step: 'cut', agreed: [] };

/** Stops at `ring`, because looking at the ring changes nothing in a member. */
export function advance(progress: Progress, members: readonly Observed[]): Progress {
  const dots = members.map(dotsOf);
  const [first = []] = dots;
  const allAgree = members.every(({ report }) => report !== null) && dots.every((own) => own.join() === first.join());
  const agreed = allAgree ? first : progress.agreed;

  let { step } = progress;
  if (step === 'cut' || step === 'edit') {
    if (dots.some((own) => own.length > 1) || haveDiverged(members, agreed)) step = 'drain';
    else step = members.some(isIsolated) ? 'edit' : 'cut';
  }
  if (step === 'drain' && allAgree && members.every(isDrained)) step = 'merge';
  if (step === 'merge' && allAgree && first.length <= 1) step = 'ring';
  return { step, agreed };
}

function dotsOf({ report }: Observed): readonly string[] {
  return report?.versions.map(({ dot }) => dot).sort() ?? [];
}

function isIsolated({ isCut, report }: Observed): boolean {
  return isCut && report !== null && report.peers.every(({ liveness }) => liveness !== 'alive');
}

function isDrained({ isCut, report }: Observed): boolean {
  return !isCut && report !== null && report.peers.every(({ hints }) => hints === 0);
}

/** Whether both sides of a cut have an edit that the other side lacks. */
function haveDiverged(members: readonly Observed[], agreed: readonly string[]): boolean {
  const isAhead = (a: Observed, b: Observed): boolean =>
    dotsOf(a).some((dot) => !agreed.includes(dot) && !dotsOf(b).includes(dot));
  return members.some((a) => a.isCut && members.some((b) => isAhead(a, b) && isAhead(b, a)));
}
