/** What this member saw replaced, for those who are about to keep the keys: see `version-gathering.ts`. */
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { HISTORY_REPLY_BYTES, VERSIONS_IN_REPLY } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

/** An answer ends after about so many bytes; the rest is asked for again. */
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

  /** Key by key, so that all before the last one of an answer are done with. */
  answer(from: MemberId, { id, keys }: MessageOf<'versions'>, say: Answer): void {
    const { readEpoch } = this.#fencing.epoch;
    const versions: { readonly of: number; readonly sibling: Uint8Array; readonly keptAt: number }[] = [];
    let bytes = 0;
    let isWhole = true;
    forEachLimit(
      [...keys.entries()],
      1,
      ([of, { bucket, key, known }], next) => {
        if (!isWhole) {
          next();
          return;
        }
        this.#kernel.query(
          { kind: 'history', ref: this.#team.keyRef(bucket, key), bytesMax: HISTORY_REPLY_BYTES, except: known },
          (kept) => {
            if (kept?.kind !== 'history') {
              // Nobody knows what is there.
              isWhole = false;
              next();
              return;
            }
            for (const [index, sibling] of kept.versions.entries()) {
              // The first goes whatever its size, or it would never go.
              if (
                versions.length > 0 &&
                (bytes + sibling.length > ANSWER_BYTES || versions.length >= VERSIONS_IN_REPLY)
              ) {
                isWhole = false;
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
        // What it was offered, it answers after it has taken these.
        if (versions.length > 0) this.#kernel.moving(from);
        say(isWhole || versions.length > 0 ? { kind: 'versions-reply', id, versions, isWhole, readEpoch } : undefined);
      },
    );
  }
}
