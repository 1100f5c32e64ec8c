/**
 * Decides whether this store may take part in replication. It may not while a clone of it is running, or while it is
 * unknown whether it missed a tombstone collection. A quarantined member exchanges only gossip.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { CloneDetector, CLONE_SILENCE_MS } from './clone-detector.ts';
import { CollectionEpoch } from './collection-epoch.ts';

const COPIED =
  "Another device is running with a copy of this one's data folder, so neither takes changes nor exchanges any. " +
  'Stop one of the two; the other goes on by itself about a minute and a half later. To keep both, start one of ' +
  'them with --new-identity and join it with an invite: what was written on either is kept.';

const STALE =
  'The data folder of this device is older than what its team remembers of it, as after restoring a backup. ' +
  'It fetches what it missed before it hands anything on.';

const UNSURE =
  'The data folder of this device was copied or put back from a backup, and it is not known yet whether the team has ' +
  'forgotten deletions since. It takes no changes and exchanges none until it has met a device of the team that was not, ' +
  'or all of them. Remove devices that will never come back.';

const BLANK = 'This device has not met any other device of its team yet. It takes changes as soon as it has.';

const BEHIND =
  'The data folder of this device is from before deletions that the team has forgotten since. It is being set aside, ' +
  'unharmed, and the device begins anew with what the others have.';

export class Fencing {
  readonly epoch: CollectionEpoch;
  readonly clones: CloneDetector;
  /** Members seen running twice, with the monotonic time (ms) of the latest evidence. */
  readonly clonedMembers = new Map<MemberId, number>();
  readonly #kernel: Kernel;
  readonly #team: TeamState;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.epoch = new CollectionEpoch(kernel, team);
    this.clones = new CloneDetector(kernel, team, this.epoch);
  }

  get isQuarantined(): boolean {
    return this.clones.isCloned || !this.epoch.isSure;
  }

  /** A user-facing explanation of the quarantine and its remedy. */
  get reason(): string {
    if (this.clones.isCloned) return COPIED;
    const { state } = this.epoch;
    return state === 'behind' ? BEHIND : state === 'blank' ? BLANK : UNSURE;
  }

  /** Current warnings, shown in the status, the command line and the window. */
  get warnings(): readonly string[] {
    const { nowMs } = this.#kernel.now;
    const cloned = [...this.clonedMembers]
      .filter(([, seenMs]) => nowMs - seenMs < CLONE_SILENCE_MS)
      .map(([member]) => {
        const name = this.#team.roster.get(member)?.name ?? member;
        return `Two devices are running with the data folder of "${name}", so neither is let in. Stop one of them.`;
      });
    return [...(this.clones.isStale ? [STALE] : []), ...cloned];
  }
}
