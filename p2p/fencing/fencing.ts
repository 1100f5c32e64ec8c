/**
 * Decides whether this store may take part in replication. It may not while a clone of it is running, or while it is
 * unknown whether it missed a tombstone collection. A quarantined member exchanges only gossip.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { CloneDetector, CLONE_SILENCE_MS } from './clone-detector.ts';
import { CollectionEpoch } from './collection-epoch.ts';
import { IntactBoots } from './intact-boots.ts';

const COPIED =
  'Another device is running with a copy of this device’s data folder, so editing and syncing are paused on both. ' +
  'Stop one, and the other resumes automatically after about 90 seconds. To keep both, start one with ' +
  '--new-identity and join it with an invite. Changes made on either device are kept.';

const STALE =
  'This device’s data folder is out of date, possibly because it was restored from a backup. ' +
  'Ringleaf will download the missing changes before sending any.';

const UNSURE =
  'This device’s data folder was copied or restored from a backup, and may contain items that the team has since ' +
  'deleted. Editing and syncing are paused until it connects to a device that wasn’t restored, or to every device ' +
  'in the team. Remove any devices that are no longer in use.';

const BLANK = 'You can make changes once this device has connected to another device in the team.';

const BEHIND =
  'The data folder of this device is from before deletions that the team has forgotten since. It is being set aside, ' +
  'unharmed, and the device begins anew with what the others have.';

export class Fencing {
  readonly epoch: CollectionEpoch;
  readonly clones: CloneDetector;
  readonly boots: IntactBoots;
  /** Members seen running twice, with the monotonic time (ms) of the latest evidence. */
  readonly clonedMembers = new Map<MemberId, number>();
  readonly #kernel: Kernel;
  readonly #team: TeamState;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.epoch = new CollectionEpoch(kernel, team);
    this.clones = new CloneDetector(kernel, team, this.epoch);
    this.boots = new IntactBoots(kernel, team);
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
        return `Two devices are running with the data folder of "${name}", so both are blocked. Stop one of them.`;
      });
    return [...(this.clones.isStale ? [STALE] : []), ...cloned];
  }
}
