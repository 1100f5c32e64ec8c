/**
 * I3: deleted data never reappears. Checked at every commit: an object never regains a sibling that it has seen and
 * dropped. Checked at the end of the run: no write that a deletion had seen is visible, even if the tombstone was
 * collected.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import { dotName } from '../../../p2p/causality/dot.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { holdsDot } from '../../../p2p/causality/key-object.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { History } from './history.ts';
import { isRepeated, nameOf } from './history.ts';
import { demand } from './violation.ts';
import type { Shown } from './shown.ts';

export class Deletions {
  readonly #history: History;
  /** The state of each key on each disk, by process. */
  readonly #before = new Map<string, Map<string, KeyObject>>();

  constructor(history: History) {
    this.#history = history;
  }

  durable(process: string, ref: KeyRef, object: KeyObject): void {
    this.#checkForgotten(process, ref, object);
    const disk = this.#before.get(process) ?? new Map<string, KeyObject>();
    const before = disk.get(ref.id);
    this.#before.set(process, disk.set(ref.id, object));
    if (before === undefined) return;
    for (const { dot, writeId } of object.siblings) {
      const isBack = covers(before.context, dot) && !holdsDot(before, dot);
      demand(
        !isBack,
        'I3',
        () => `${writeId} (${dotName(dot)}) of ${ref.key} was resurrected on the disk of ${process}`,
      );
    }
  }

  /** Members keep no trace of a collected tombstone, so this check uses the simulator's history. */
  #checkForgotten(process: string, ref: KeyRef, { siblings }: KeyObject): void {
    for (const { dot, value, writeId } of siblings) {
      const write = this.#history.writes.get(nameOf(writeId));
      const isBack =
        value !== undefined &&
        this.#history.isReplacedByCollected(ref, dot) &&
        (write === undefined || !isRepeated(write));
      demand(
        !isBack,
        'I3',
        () =>
          `${writeId} (${dotName(dot)}) of ${ref.key} was resurrected on the disk of ${process} after its tombstone was collected`,
      );
    }
  }

  /** Records the loss of one record, or of the whole disk if `keyId` is `undefined`. */
  lost(process: string, keyId: string | undefined): void {
    if (keyId === undefined) this.#before.delete(process);
    else this.#before.get(process)?.delete(keyId);
  }
}

export function checkDeletions(history: History, shown: Shown): void {
  for (const ref of history.keys.values()) {
    const deletions = history.effective(ref).filter(({ value }) => value === undefined);
    for (const write of shown.get(ref.id) ?? []) {
      const deletion = deletions.find(({ seen }) => seen.has(write.id));
      demand(
        deletion === undefined || isRepeated(write),
        'I3',
        () => `${write.id} of ${ref.key} was resurrected after ${deletion?.id} deleted it`,
      );
    }
  }
}
