/** Sorts the siblings of a key into the cases that `follow.ts` handles. */
import type { ReadSibling } from '../../../../p2p/index.ts';
import { hasMark, isDeparture, isLive } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { Lineage } from '../record/lineage.ts';
import { carriedMark } from '../record/marks.ts';
import type { Move } from '../record/move-log.ts';
import { isDisplaced, isOtherDeletion } from '../record/origin.ts';

export class Cases {
  readonly siblings: readonly ReadSibling[];
  /** A value of a deleted record whose key another record has taken. It is undeleted, or moved to a free key. */
  readonly displaced: ReadSibling | undefined;
  /** The late changes, each with the move that it had not seen. Edits are carried to the new key. */
  readonly late = new Map<ReadSibling, Move>();
  readonly #staying: readonly ReadSibling[];

  constructor(name: KeyName, lineage: Lineage, siblings: readonly ReadSibling[]) {
    this.siblings = siblings;
    for (const sibling of siblings) {
      const move = isDeparture(sibling) ? undefined : lineage.departureOf(sibling);
      if (move !== undefined) this.late.set(sibling, move);
    }
    const others = siblings.filter((one) => !this.late.has(one) && !isDeparture(one));
    this.#staying = others.filter((one) => !isOtherDeletion(name, lineage, one, others.filter(isLive)));
    this.displaced = others.find((one) => isDisplaced(lineage, one, siblings));
  }

  /** The sibling that is written again over the obsolete ones, because a tombstone would conflict with it. */
  keeper(): ReadSibling | undefined {
    const [carrier] = [...this.late.keys()].flatMap((edit) => this.#carriersOf(edit));
    return carrier ?? this.#staying.find(isLive) ?? this.#staying[0];
  }

  /**
   * Departures, late changes and other records' deletions. If an edit was carried to this same key, only a value that
   * contains it may replace it. Another value would revert the edit, and another record would inherit its arrival.
   */
  obsolete(): readonly ReadSibling[] {
    const keeper = this.keeper();
    const mayReplace = (carriers: readonly ReadSibling[]): boolean =>
      carriers.length === 0 || carriers.some((one) => one === keeper);
    return this.siblings.filter((one) => !this.#staying.includes(one) && mayReplace(this.#carriersOf(one)));
  }

  #carriersOf(edit: ReadSibling): readonly ReadSibling[] {
    const move = this.late.get(edit);
    return move ? this.#staying.filter((one) => isLive(one) && hasMark(one.past, carriedMark(move, edit))) : [];
  }
}
