/** Compares an imported file with stored versions and with its base. */
import { isJsonType } from '../../shared/type-essence.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import { parseSoleRecord } from '../../data/records/patch.ts';
import type { Version } from '../../data/undo/journal.ts';
import { withField } from '../../shared/fields/record.ts';
import type { Hashes } from '../import-bases/bases.ts';
import {
  beginFileHash,
  decodeFields,
  encodeFields,
  endFileHash,
  fieldHash,
  type FieldHashes,
} from '../import-bases/field-hashes.ts';
import type { ValueStep } from './plan.ts';
import { matchesStoredContent } from './same-content.ts';

/** Bounds the base of a key whose exports have ever new siblings. */
const SIBLINGS_MAX = 1_000;

export class ImportedFile {
  readonly step: ValueStep;
  /** `undefined` for a large file. */
  readonly bytes: Buffer | undefined;
  readonly #chunks: () => AsyncIterable<Uint8Array>;
  #hashing: Promise<string> | undefined;

  constructor(step: ValueStep, bytes: Buffer | undefined, chunks: () => AsyncIterable<Uint8Array>) {
    this.step = step;
    this.bytes = bytes;
    this.#chunks = chunks;
  }

  async matchesValue(versions: readonly Version[]): Promise<boolean> {
    const imported = { ...this.step, bytes: this.bytes, chunks: this.#chunks };
    for (const { value, contentType } of versions)
      if (value !== undefined && (await matchesStoredContent(imported, { value, contentType }))) return true;
    return false;
  }

  /** Whether a version has the content that release 0.3.0 made of this file. */
  matchesFormer(versions: readonly Version[]): boolean {
    const { formerHash } = this.step;
    return formerHash !== undefined && versions.some(({ value }) => value && hashOfBytes(value) === formerHash);
  }

  async matchesBase({ files = [] }: Hashes): Promise<boolean> {
    return files.includes(await this.hash());
  }

  /** The hashes that follow `base` once the file is imported. */
  async hashesAfter({ files = [] }: Hashes): Promise<Hashes> {
    const hash = await this.hash();
    if (files.includes(hash)) return { files };
    if (this.step.isSibling) return { files: [...files, hash].slice(-SIBLINGS_MAX) };
    const record = this.#record();
    return { files: [hash], ...(record && { fields: encodeFields(hashesOf(record.fields)) }) };
  }

  /** The bytes that replace `stored`. A record that was edited gets only the fields that differ from the base. */
  appliedTo(stored: readonly Version[], base: Hashes | undefined): Buffer | undefined {
    const change = this.#fieldChange(stored, base);
    if (change === undefined || !change.isEdited) return this.bytes;
    const { names, record, now } = change;
    return Buffer.from(names.reduce((text, name) => withField(text, name, record.fields.get(name)), now.text));
  }

  wasExportedFrom(stored: Version & { readonly dot: string }): boolean {
    const { exported } = this.step;
    return exported !== undefined && (exported.dot === stored.dot || exported.hash === fileHashOf(stored));
  }

  /** Whether `appliedTo` would replace something that has changed since the base. */
  clashesWith(stored: Version, base: Hashes): boolean {
    const change = this.#fieldChange([stored], base);
    if (change === undefined) return base.files?.includes(fileHashOf(stored)) !== true;
    const { names, before, after } = change;
    const now = hashesOf(change.now.fields);
    return names.map(fieldHash).some((name) => now.get(name) !== before.get(name) && now.get(name) !== after.get(name));
  }

  /** The fields in which the file differs from the base. `undefined` unless file, base and value are all records. */
  #fieldChange(stored: readonly Version[], base: Hashes | undefined) {
    if (base?.fields === undefined || this.step.isSibling) return undefined;
    const record = this.#record();
    const now = parseSoleRecord(stored);
    if (record === undefined || now === undefined) return undefined;
    const before = decodeFields(base.fields);
    const after = hashesOf(record.fields);
    const names = [...new Set([...record.fields.keys(), ...now.fields.keys()])].filter(
      (name) => before.get(fieldHash(name)) !== after.get(fieldHash(name)),
    );
    return { names, record, now, before, after, isEdited: encodeFields(hashesOf(now.fields)) !== base.fields };
  }

  hash(): Promise<string> {
    return (this.#hashing ??= this.#digest());
  }

  async #digest(): Promise<string> {
    const hash = beginFileHash(this.step.contentType);
    for await (const chunk of this.bytes === undefined ? this.#chunks() : [this.bytes]) hash.update(chunk);
    return endFileHash(hash);
  }

  #record(): ReturnType<typeof parseSoleRecord> {
    const { contentType } = this.step;
    return isJsonType(contentType) ? parseSoleRecord([{ value: this.bytes, contentType }]) : undefined;
  }
}

/** A large file's value is its manifest, whose hash equals no file's. */
function fileHashOf({ value = new Uint8Array(), contentType }: Version): string {
  return endFileHash(beginFileHash(contentType).update(value));
}

function hashesOf(fields: ReadonlyMap<string, string>): FieldHashes {
  return new Map([...fields].map(([name, json]) => [fieldHash(name), fieldHash(json)]));
}
