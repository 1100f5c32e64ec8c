/** Documents in a form that crosses threads cheaply. Cloning a typed array costs more than reading a small record. */
import { isSurelyBinary } from '../../base/formats/charset.ts';
import { isIndexedInternalKey } from './comment-tables.ts';
import type { Document, PackedDocuments } from './protocol.ts';
import type { Value } from './texts.ts';

const NO_BYTES = new Uint8Array();

/** Leaves out the bytes of binary values. */
export function packDocuments(documents: readonly Document[]): PackedDocuments {
  const fields: (string | number | undefined)[] = [];
  const parts: Uint8Array[] = [];
  let size = 0;
  const append = (part: Uint8Array): number => {
    parts.push(part);
    size += part.length;
    return part.length;
  };
  for (const document of documents) {
    const { bucket, key, partition, leaf, writtenAt, hash, values } = document;
    fields.push(bucket, key, partition, leaf, writtenAt, hash && append(hash), values.length);
    for (const { bytes, contentType, text } of values) {
      const isBinary = text === undefined && !isIndexedInternalKey(document) && isSurelyBinary(bytes, contentType);
      fields.push(isBinary ? undefined : append(bytes), contentType, text);
    }
  }
  const bytes = new Uint8Array(size);
  let end = 0;
  for (const part of parts) {
    bytes.set(part, end);
    end += part.length;
  }
  return { fields, bytes };
}

export function unpackDocuments({ fields, bytes }: PackedDocuments): readonly Document[] {
  const documents: Document[] = [];
  let at = 0;
  let end = 0;
  const string = (): string => fields[at++] as string;
  const number = (): number => fields[at++] as number;
  const take = (): Uint8Array | undefined => {
    const length = fields[at++] as number | undefined;
    return length === undefined ? undefined : bytes.subarray(end, (end += length));
  };
  while (at < fields.length) {
    const bucket = string();
    const key = string();
    const partition = number();
    const leaf = number();
    const writtenAt = fields[at++] as number | undefined;
    const hash = take();
    const values: Value[] = [];
    for (let left = number(); left > 0; left -= 1) {
      const taken = take();
      const contentType = string();
      const text = fields[at++] as string | undefined;
      values.push({ bytes: taken ?? NO_BYTES, contentType, text, isBinary: taken === undefined });
    }
    documents.push({ bucket, key, partition, leaf, hash, values, writtenAt });
  }
  return documents;
}
