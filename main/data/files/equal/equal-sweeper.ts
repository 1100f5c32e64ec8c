/**
 * Collects files of format 1, which are used or unused as a whole.
 *
 *     coming ──put──► kept ──no version has it──► unused ──all devices seen since, and an hour later──► parts deleted
 *        └──a month without a put───────────────────┘
 *
 * The `unused` state is part of the claim. Restoring an old version revokes it.
 */
import {
  offlineMembers,
  RESUMABLE_MS,
  stillUnheard,
  type SweeperInit,
  UNHEARD_MAX,
  versionsUnder,
} from '../key-versions.ts';
import { HOUR_MS } from '../../../shared/time-of-day.ts';
import type { Scan, Sweeper, Verdict } from '../layout.ts';
import { Claims, type Owner } from './claims.ts';

export class EqualSweeper implements Sweeper {
  readonly #init: SweeperInit;

  readonly #claims: Claims;

  constructor(init: SweeperInit) {
    this.#init = init;

    this.#claims = new Claims(init.parts);
  }

  files(): AsyncIterable<string> {
    return this.#init.parts.idsBelow('file/');
  }

  async check(id: string, isUrgent: boolean): Promise<Verdict> {
    const owners = await this.#claims.owners(id);
    const absent = offlineMembers(this.#init);
    for (const owner of owners) if (await this.#isKept(id, owner, absent)) return 'used';
    if (owners.length === 0) return 'used';
    if (absent.size > UNHEARD_MAX) return 'waiting';
    let isDue = true;
    for (const owner of owners) {
      const { unheard, isChanged } =
        owner.unheard === undefined
          ? { unheard: [...absent], isChanged: absent.size > 0 }
          : stillUnheard(this.#init, owner.unheard, absent);
      const ageMs = this.#ageMs(owner);
      // Rewrite a note dated far in the future, which would otherwise not expire for years.
      const isNoted = owner.state === 'unused' && !isChanged && ageMs > -RESUMABLE_MS;
      if (!isNoted) await this.#claims.claim(id, owner, 'unused', unheard);
      isDue &&= isNoted && unheard.length === 0 && ageMs >= HOUR_MS;
    }
    return isDue || (isUrgent && absent.size === 0) ? 'due' : 'waiting';
  }

  async collect(id: string, { users: [user], isWhole }: Scan, isUrgent: boolean): Promise<void> {
    if (user !== undefined) await this.#claims.claim(id, user, 'kept');
    else if (isWhole && (await this.check(id, isUrgent)) === 'due') await this.#claims.drop(id);
  }

  /** Negative if the note is dated in the future. */
  #ageMs({ writtenAt }: Owner): number {
    return this.#init.earliestMs() - writtenAt;
  }

  /** @param absent Collects the members that did not report their history. */
  async #isKept(id: string, owner: Owner, absent: Set<string>): Promise<boolean> {
    if (owner.state === 'coming' && this.#ageMs(owner) < RESUMABLE_MS) return true;
    const { manifests, silent, isWhole } = await versionsUnder(this.#init.engine, owner, 'quorum');
    for (const member of silent) absent.add(member);
    const isThere = !isWhole || manifests.some((manifest) => manifest.id === id);
    if (isThere && owner.state === 'unused') await this.#claims.claim(id, owner, 'kept');
    return isThere;
  }
}
