/**
 * Persists the writes that are on no other machine, one row per key, so that they can be listed after a restart. Hints
 * cannot tell: they name some of the owners that lack a write, but not the machines that have it.
 *
 * Neither replication nor safety depends on these rows, so a failed commit is not retried. `copy-check.ts` clears a
 * stale row after the next start.
 */
import { ACTOR_BYTES_MAX, BUCKET_BYTES_MAX, KEY_BYTES_MAX } from '../bounds.ts';
import { PARTS_BUCKET } from '../buckets.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeEach } from '../membership/decode-each.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Dot, KeyRef } from '../types.ts';
import { oneOf, struct, uint, wireText } from '../wire/schema.ts';

const ROW = 'self/unsynced-writes/1/';
const WRITE = struct({
  bucket: wireText(BUCKET_BYTES_MAX),
  key: wireText(KEY_BYTES_MAX),
  dot: struct({ actor: wireText(ACTOR_BYTES_MAX), counter: uint() }),
  order: uint(),
  effect: oneOf('edit', 'deletion', 'departure'),
});

/** A `departure` is the deletion that a move leaves. Merges and rewritten links are `automatic`. */
export type Effect = 'edit' | 'deletion' | 'departure' | 'automatic';

interface SavedWrite {
  readonly ref: KeyRef;
  readonly dot: Dot;
  readonly order: number;
  readonly effect?: Effect;
}

export class SavedWrites {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  /** By key, the `order` of the saved write. */
  readonly #orders = new Map<string, number>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  load(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): readonly SavedWrite[] {
    const rows = remembered.filter(({ name }) => name.startsWith(ROW)).map(({ bytes }) => bytes);
    const writes = decodeEach(this.#kernel, this.#team.self, rows, (row) => {
      const { bucket, key, ...write } = WRITE.read(new ByteReader(row));
      return { ...write, ref: this.#team.keyRef(bucket, key) };
    });
    for (const { ref, order } of writes) this.#orders.set(ref.id, order);
    return writes;
  }

  /** Replaces the row of an earlier write. Skips automatic writes and file parts, which are never listed. */
  save({ ref, dot, order, effect = 'automatic' }: SavedWrite): void {
    if (effect === 'automatic' || ref.bucket === PARTS_BUCKET || (this.#orders.get(ref.id) ?? 0) >= order) return;
    this.#orders.set(ref.id, order);
    const writer = new ByteWriter();
    WRITE.write(writer, { bucket: ref.bucket, key: ref.key, dot, order, effect });
    this.#commit(ref, writer.finish());
  }

  /** Deletes the key's row, unless it is of a later write. */
  delete({ ref, order }: SavedWrite): void {
    if ((this.#orders.get(ref.id) ?? Infinity) > order) return;
    this.#orders.delete(ref.id);
    this.#commit(ref, undefined);
  }

  #commit({ id }: KeyRef, bytes: Uint8Array | undefined): void {
    this.#kernel.commitTogether([{ kind: 'meta', name: ROW + id, bytes }], bytes?.length ?? 0, () => undefined);
  }
}
