/**
 * Persists the keys whose earlier versions have yet to be fetched from a peer that went offline, was busy, or is still
 * sending. The peer does not know that they are missing, and anti-entropy ignores keys with equal state, so each gets a
 * row from which the next boot retries.
 */
import { BUCKET_BYTES_MAX, KEY_BYTES_MAX, MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeEach } from '../membership/decode-each.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Mutation } from '../ports.ts';
import type { KeyRef, MemberId } from '../types.ts';

export const PENDING_VERSIONS_ROW = 'self/owed-versions/';
/**
 * With more rows, the oldest is deleted from disk and retried only until shutdown. A peer that never replies must not
 * crowd out others.
 */
const ROWS_MAX = 10_000;

interface PendingFetch {
  readonly ref: KeyRef;
  readonly from: MemberId;
}

export class PendingVersions {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #rows = new Set<string>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /** @returns The fetches left over from earlier boots, for peers that are still members. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): readonly PendingFetch[] {
    const rows = remembered.filter(({ name }) => name.startsWith(PENDING_VERSIONS_ROW)).map(({ bytes }) => bytes);
    const all = decodeEach(this.#kernel, this.#team.self, rows, (bytes) => this.#decode(bytes));
    const hasSource = ({ from }: PendingFetch): boolean => this.#team.isSource(from);
    const [left, orphaned] = [all.filter(hasSource), all.filter((pending) => !hasSource(pending))];
    for (const pending of left) this.#rows.add(rowOf(pending));
    if (orphaned.length > 0)
      this.#kernel.commit(
        orphaned.map((pending) => ({ kind: 'meta', name: rowOf(pending), bytes: undefined })),
        () => undefined,
      );
    return left;
  }

  /** @param done Called once the rows are durable, or the commit has failed. */
  add(from: MemberId, refs: readonly KeyRef[], done: () => void = () => undefined): void {
    const rows: Extract<Mutation, { readonly kind: 'meta' }>[] = [];
    for (const ref of refs) {
      const name = rowOf({ from, ref });
      if (this.#rows.has(name)) continue;
      const [oldest] = this.#rows;
      if (this.#rows.size >= ROWS_MAX && oldest !== undefined) {
        this.#rows.delete(oldest);
        rows.push({ kind: 'meta', name: oldest, bytes: undefined });
      }
      this.#rows.add(name);
      rows.push({ kind: 'meta', name, bytes: new ByteWriter().text(from).text(ref.bucket).text(ref.key).finish() });
    }
    if (rows.length === 0) done();
    else
      this.#kernel.commit(rows, ({ ok }) => {
        if (!ok) for (const { name } of rows) this.#rows.delete(name);
        done();
      });
  }

  remove(pending: PendingFetch): void {
    const name = rowOf(pending);
    if (this.#rows.delete(name)) this.#kernel.commit([{ kind: 'meta', name, bytes: undefined }], () => undefined);
  }

  /** @throws MalformedError */
  #decode(bytes: Uint8Array): PendingFetch {
    const reader = new ByteReader(bytes);
    const [from, bucket, key] = [
      reader.text(MEMBER_BYTES_MAX),
      reader.text(BUCKET_BYTES_MAX),
      reader.text(KEY_BYTES_MAX),
    ];
    reader.end();
    return { from, ref: this.#team.keyRef(bucket, key) };
  }
}

function rowOf({ ref, from }: PendingFetch): string {
  return `${PENDING_VERSIONS_ROW}${from}/${ref.id}`;
}
