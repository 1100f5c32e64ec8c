/** The extracted text of documents. A hit's line is cut from it, since the store has only the document's bytes. */
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { KeyName } from '../../contract/index.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import type { Sql } from './link-tables.ts';
import type { Value } from './texts.ts';

/** `texts` is a deflated JSON object with the text of each document among the key's values, by the hash of its bytes. */
export const TEXT_TABLE = `
  CREATE TABLE texts(id INTEGER PRIMARY KEY, bucket TEXT NOT NULL, key TEXT NOT NULL, texts BLOB NOT NULL);
  CREATE INDEX texts_by_key ON texts(bucket, key);`;

type KeyValues = KeyName & { readonly values: readonly Value[] };

export class TextTable {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  add(id: number, { bucket, key, values }: KeyValues): void {
    const entries = values.flatMap((value) =>
      value.text === undefined ? [] : [[hashOfBytes(value.bytes), value.text] as const],
    );
    if (entries.length === 0) return;
    const texts = deflateRawSync(JSON.stringify(Object.fromEntries(entries)));
    this.#sql.run('INSERT INTO texts VALUES (?, ?, ?, ?)', id, bucket, key, texts);
  }

  forget(id: number): void {
    this.#sql.run('DELETE FROM texts WHERE id = ?', id);
  }

  /** Adds the stored texts to a key's values, which may differ from those that were indexed. */
  valuesOf({ bucket, key, values }: KeyValues): readonly Value[] {
    const query = 'SELECT texts FROM texts WHERE bucket = ? AND key = ?';
    const [row] = this.#sql.all<{ readonly texts: Uint8Array }>(query, bucket, key);
    if (row === undefined) return values;
    const texts = JSON.parse(inflateRawSync(row.texts).toString()) as Readonly<Record<string, string>>;
    return values.map((value) => ({ ...value, text: texts[hashOfBytes(value.bytes)] }));
  }
}
