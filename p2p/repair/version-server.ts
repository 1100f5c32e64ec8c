/** Serves this member's earlier versions to new owners. See `version-gathering.ts`. */
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { HISTORY_REPLY_BYTES, VERSIONS_IN_REPLY } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

/** Approximate size limit of a reply. The peer requests the rest separately. */
const ANSWER_BYTES = 256 * 1024;

export class VersionServer {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
  }

  /** Processes keys in order, so that every key before the last one in a reply is complete. */
  answer(from: MemberId, { id, keys }: MessageOf<'versions'>, respond: Answer): void {
    const { readEpoch } = this.#fencing.epoch;
    const versions: { readonly of: number; readonly sibling: Uint8Array; readonly keptAt: number }[] = [];
    let bytes = 0;
    let isComplete = true;
    forEachLimit(
      [...keys.entries()],
      1,
      ([of, { bucket, key, known }], next) => {
        if (!isComplete) {
          next();
          return;
        }
        this.#kernel.query(
          { kind: 'history', ref: this.#team.keyRef(bucket, key), bytesMax: HISTORY_REPLY_BYTES, except: known },
          (kept) => {
            if (kept?.kind !== 'history') {
              // The store query failed.
              isComplete = false;
              next();
              return;
            }
            for (const [index, sibling] of kept.versions.entries()) {
              // Always include the first version, or an oversized one could never be sent.
              if (
                versions.length > 0 &&
                (bytes + sibling.length > ANSWER_BYTES || versions.length >= VERSIONS_IN_REPLY)
              ) {
                isComplete = false;
                break;
              }
              versions.push({ of, sibling, keptAt: kept.keptAt[index] ?? 0 });
              bytes += sibling.length;
            }
            next();
          },
        );
      },
      () => {
        // The peer answers our offer only after fetching these versions, so its fetch counts as progress on the offer.
        if (versions.length > 0) this.#kernel.recordProgress(from);
        respond(
          isComplete || versions.length > 0
            ? { kind: 'versions-reply', id, versions, isWhole: isComplete, readEpoch }
            : undefined,
        );
      },
    );
  }
}
