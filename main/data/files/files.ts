/**
 * Stores files of up to 2 GiB, each under a key like any value:
 *
 *     upload (`uploads.ts`) ─► manifest ─► put under the key
 *     key ─► manifest ─► read parts ahead, verifying each hash ─► bytes
 *
 * A file exists only once its manifest is written.
 */
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, WriteResult } from '../../contract/index.ts';
import { type Manifest, partIndexAt } from '../../base/formats/manifest.ts';
import { t } from '../../shared/messages/errors.ts';
import { ChunkedLayout } from './chunked/chunked-layout.ts';
import { EqualLayout } from './equal/equal-layout.ts';
import { FolderQuota } from './folder-quota.ts';
import { quiet } from './layout.ts';
import type { LocalParts } from './local/local-copies.ts';
import type { TeamCopies } from './local/team-copies.ts';
import { PartCopies, type ScarcePart } from './part-copies.ts';
import { Parts, type PartsEngine } from './parts.ts';
import { RecentParts } from './recent-parts.ts';
import { Uploads, type UploadsInit } from './uploads.ts';

export interface FilesInit extends Pick<UploadsInit, 'roomBytes' | 'local' | 'unreplicated'> {
  readonly engine: PartsEngine;
  readonly team?: TeamCopies;
}

const READ_AHEAD = 4;

export class Files {
  readonly parts: Parts;
  readonly uploads: Uploads;
  readonly unreplicated: FilesInit['unreplicated'];
  readonly folders: FolderQuota;
  readonly #equal: EqualLayout;
  readonly #chunked: ChunkedLayout;
  readonly #copies: PartCopies;
  readonly #recent: RecentParts;
  readonly #local: LocalParts | undefined;

  constructor({ engine, team, ...init }: FilesInit) {
    this.unreplicated = init.unreplicated;
    this.parts = new Parts(engine, init.local, team);
    this.folders = new FolderQuota(engine, this.parts);
    this.#equal = new EqualLayout(this.parts);
    this.#chunked = new ChunkedLayout(engine, this.parts);
    this.#copies = new PartCopies(this.parts);
    this.#recent = new RecentParts(engine.clock);
    this.#local = init.local;
    this.uploads = new Uploads({
      ...init,
      parts: this.parts,
      folders: this.folders,
      chunked: this.#chunked,
      copies: this.#copies,
      read: (manifest, start, end) => this.read(manifest, start, end),
    });
  }

  /**
   * Streams a file's bytes; `end` is exclusive.
   * @throws ApiError `QUORUM_UNREACHABLE`, before the first byte if no running device has some part.
   */
  async *read(manifest: Manifest, start = 0, end = manifest.size): AsyncGenerator<Buffer, void> {
    await this.#local?.touch(manifest.id);
    const last = start < end ? Math.min(manifest.parts.length, partIndexAt(manifest, end - 1) + 1) : 0;
    const ahead: Promise<Buffer>[] = [];
    const first = partIndexAt(manifest, start);
    await this.parts.mustBeReachable(manifest, first, last);
    let next = first;
    for (let index = first; index < last; index += 1) {
      // Read ahead only after the first part has shown that the file is available.
      const until = index === first ? first + 1 : Math.min(last, index + READ_AHEAD);
      for (; next < until; next += 1) ahead.push(quiet(this.parts.read(manifest, next, next > first)));
      const part = await ahead.shift();
      const offset = manifest.parts[index]?.offset ?? 0;
      if (part !== undefined) yield part.subarray(Math.max(0, start - offset), end - offset);
    }
  }

  /**
   * Reads a short range. Consecutive ranges usually end within a part, so the last few parts stay in memory briefly.
   * @throws ApiError `QUORUM_UNREACHABLE`.
   */
  async readRange(manifest: Manifest, start: number, end: number): Promise<Buffer> {
    await this.#local?.touch(manifest.id);
    const pieces = manifest.parts.flatMap(({ key, offset, size }, index) =>
      offset < end && start < offset + size
        ? this.#recent
            .get(key, () => this.parts.read(manifest, index, false))
            .then((part) => part.subarray(Math.max(0, start - offset), end - offset))
        : [],
    );
    return Buffer.concat(await Promise.all(pieces));
  }

  /**
   * Writes a manifest through `put`, and protects its parts while the key has a version that refers to them.
   * @throws ApiError `NOT_FOUND` if parts are missing, so that no unreadable file is listed. `QUORUM_UNREACHABLE` if an
   * uploaded part has too few copies, unless `w` is `any`.
   */
  async keep(
    { w, ...name }: KeyName & { readonly w?: unknown },
    manifest: Manifest,
    put: () => Promise<WriteResult>,
  ): Promise<WriteResult> {
    const { written } = await (manifest.format === 1 ? this.#equal : this.#chunked).keep({
      name,
      manifest,
      put: async (isUnverified) => {
        const scarce = isUnverified && (await this.#copies.complete(manifest, w, isUnverified));
        if (scarce !== undefined && w !== 'any') throw tooFewCopies(manifest, scarce);
        const result = await put();
        return { written: scarce === undefined ? result : asFarAs(scarce, result), isScarce: scarce !== undefined };
      },
    });
    return written;
  }
}

function tooFewCopies({ parts }: Manifest, { index, needed, holders }: ScarcePart): ApiError {
  const facts = { needed, acks: holders.length, durable: holders.length };
  return new ApiError(
    'QUORUM_UNREACHABLE',
    t.phrase('partLacksCopies', {
      part: String(index + 1),
      parts: String(parts.length),
      copies: String(holders.length),
      needed: String(needed),
    }),
    facts,
  );
}

/** Reports only as many copies as the least replicated part has. */
function asFarAs({ holders }: ScarcePart, written: WriteResult): WriteResult {
  const copies = written.copies.filter(({ member }) => holders.includes(member));
  return { ...written, copies, acks: Math.min(written.acks, holders.length), hereOnly: true };
}
