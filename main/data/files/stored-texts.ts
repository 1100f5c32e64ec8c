/**
 * The searchable text of a large file, as a note beside its parts. It can be extracted again, so deleting it is safe.
 *
 *     text/ID/HASH   {version: 1, text}; the hash is that of the version's part hashes
 */
import * as v from 'valibot';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import type { Manifest } from '../../base/formats/manifest.ts';
import { parseOrNull } from '../../base/formats/parse.ts';
import type { Sweeper, Verdict } from './layout.ts';
import type { Parts } from './parts.ts';

const PREFIX = 'text/';
const FORMAT = 1;
const STORED = v.object({ version: v.literal(FORMAT), text: v.string() });

export async function readStoredText(parts: Parts, manifest: Manifest): Promise<string | undefined> {
  return parseOrNull(STORED, (await parts.reachableNote(keyOf(manifest)))?.facts)?.text;
}

export function storeText(parts: Parts, manifest: Manifest, text: string): Promise<void> {
  return parts.note(keyOf(manifest), { version: FORMAT, text });
}

/** Deletes the texts of all versions of a file. */
export async function removeTexts(parts: Parts, id: string): Promise<void> {
  await parts.remove((await parts.list(`${PREFIX}${id}/`)).entries.map(({ key }) => key));
}

/** Deletes the texts of files that are gone. */
export class TextSweeper implements Sweeper {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  files(): AsyncIterable<string> {
    return this.#parts.idsBelow(PREFIX);
  }

  async check(id: string): Promise<Verdict> {
    for (const format of [2, 1] as const) {
      const { parts, isWhole } = await this.#parts.known(id, format);
      if (parts.length > 0 || !isWhole) return 'used';
    }
    await removeTexts(this.#parts, id);
    return 'used';
  }

  collect(id: string): Promise<void> {
    return removeTexts(this.#parts, id);
  }
}

function keyOf({ id, parts }: Manifest): string {
  return `${PREFIX}${id}/${hashOfBytes(Buffer.concat(parts.map(({ hash }) => hash)))}`;
}
