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
    if (base?.fields === undefined || this.step.isSibling) return this.bytes;
    const record = this.#record();
    const now = parseSoleRecord(stored);
    if (record === undefined || now === undefined || encodeFields(hashesOf(now.fields)) === base.fields)
      return this.bytes;
    const before = decodeFields(base.fields);
    const after = hashesOf(record.fields);
    const changed = [...new Set([...record.fields.keys(), ...now.fields.keys()])].filter(
      (name) => before.get(fieldHash(name)) !== after.get(fieldHash(name)),
    );
    return Buffer.from(changed.reduce((text, name) => withField(text, name, record.fields.get(name)), now.text));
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

function hashesOf(fields: ReadonlyMap<string, string>): FieldHashes {
  return new Map([...fields].map(([name, json]) => [fieldHash(name), fieldHash(json)]));
}
