/** Documents in a form that crosses threads cheaply. Cloning a typed array costs more than reading a small record. */
import type { Document, PackedDocuments } from './protocol.ts';
import type { Value } from './texts.ts';

export function packDocuments(documents: readonly Document[]): PackedDocuments {
  const fields: (string | number | undefined)[] = [];
  const parts: Uint8Array[] = [];
  let size = 0;
  const append = (part: Uint8Array): number => {
    parts.push(part);
    size += part.length;
    return part.length;
  };
  for (const { bucket, key, partition, leaf, writtenAt, hash, values } of documents) {
    fields.push(bucket, key, partition, leaf, writtenAt, hash && append(hash), values.length);
    for (const { bytes, contentType, text } of values) fields.push(append(bytes), contentType, text);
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
  const take = (length: number): Uint8Array => bytes.subarray(end, (end += length));
  while (at < fields.length) {
    const bucket = string();
    const key = string();
    const partition = number();
    const leaf = number();
    const writtenAt = fields[at++] as number | undefined;
    const hashBytes = fields[at++] as number | undefined;
    const hash = hashBytes === undefined ? undefined : take(hashBytes);
    const values: Value[] = [];
    for (let left = number(); left > 0; left -= 1)
      values.push({ bytes: take(number()), contentType: string(), text: fields[at++] as string | undefined });
    documents.push({ bucket, key, partition, leaf, hash, values, writtenAt });
  }
  return documents;
}
