/**
 * Proves to a leaving member that a restart has kept this store's data (TR-39). A boot is *intact* if the store still
 * has all that the boot stored: every boot since then has ended with a clean close, and none has found a restore or a
 * loss. While a peer is leaving, this member's record lists its latest intact boots, by their nonces.
 *
 *     Monday: boot 3f2a   Tuesday: 91c0     Wednesday: 7be4
 *     3f2a                3f2a 91c0         3f2a 91c0 7be4
 *                                           7be4               after a restore or a crash
 *
 * The list also exposes a disk image that the marker file misses. An image of a closed store lacks the later nonces,
 * and an image of an open store looks like a crash.
 */
import { toHex } from '../bytes/bytes.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { shortHash } from '../bytes/short-hash.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeRow } from '../membership/decode-each.ts';
import { BOOTS_MARK } from '../membership/listen-addresses.ts';
import { RecordPersister } from '../membership/record-persister.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberRecord } from '../types.ts';
import { struct, uint, wireList, wireText } from '../wire/schema.ts';

const ROW = 'self/intact-boots/1';
const TAG_BYTES = 4;
/** As many as fit into one address of a record: three starts a day, for the week that a confirmation lasts. */
const TAGS_MAX = 24;

export const BOOT_TAG = wireText(2 * TAG_BYTES);
const SAVED = struct({ boots: uint(Number.MAX_SAFE_INTEGER), tags: wireList(BOOT_TAG, TAGS_MAX) });

export class IntactBoots {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #persister: RecordPersister;
  #tags: readonly string[] = [];

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.#persister = new RecordPersister(kernel, () => false);
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const { boots, bootNonce, wasClosed, restoredAt, hasLost, hasGaps } = this.#kernel.identity;
    const saved = decodeRow(this.#kernel, this.#team.self, remembered, ROW, SAVED);
    const isIntact = wasClosed === true && restoredAt < boots && hasLost !== true && hasGaps !== true;
    // A boot that has left no row, such as one of an earlier release, may have found a loss.
    const earlier = isIntact && saved?.boots === boots - 1 ? saved.tags : [];
    this.#keep([...earlier, tagOf(bootNonce)].slice(-TAGS_MAX));
  }

  /** Call when the store turns out to be stale, or to have lost rows. */
  forget(): void {
    if (this.#tags.length > 0) this.#keep([]);
  }

  /** The entries for the addresses of this member's record. A copy into another record proves nothing. */
  marks(incarnation: number): readonly string[] {
    const isWanted = this.#team.roster.all().some(({ status }) => status === 'leaving');
    return isWanted && this.#tags.length > 0 ? [prefixOf(incarnation) + this.#tags.join('.')] : [];
  }

  #keep(tags: readonly string[]): void {
    this.#tags = tags;
    const writer = new ByteWriter();
    SAVED.write(writer, { boots: this.#kernel.identity.boots, tags });
    this.#persister.keep(ROW, writer.finish());
  }
}

export function tagOf(bootNonce: string): string {
  return toHex(shortHash(utf8Encode(bootNonce), TAG_BYTES));
}

export function listsBoot({ incarnation, addresses }: MemberRecord, tag: string): boolean {
  const prefix = prefixOf(incarnation);
  return addresses.some((entry) => entry.startsWith(prefix) && entry.slice(prefix.length).split('.').includes(tag));
}

function prefixOf(incarnation: number): string {
  return `${BOOTS_MARK}${incarnation}/`;
}
