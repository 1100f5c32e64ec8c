/** A team in memory, which is exported to files in memory and imported again. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { KeyName, TableSchema } from '../../../../../main/contract/index.ts';
import { isLitter } from '../../../../../main/shared/litter.ts';
import { PlainExport } from '../../../../../main/exchange/exports/plain-export.ts';
import type { ExportSource } from '../../../../../main/exchange/exports/source.ts';
import type { Item, SourceFile } from '../../../../../main/exchange/imports/reader.ts';
import { detectImportReader } from '../../../../../main/exchange/imports/readers/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

export const MARKDOWN = 'text/markdown';
export const JSON_TYPE = 'application/json';

export interface Stored extends KeyName {
  readonly type: string;
  readonly text: string;
  readonly isOffline?: true;
}

export type Tree = Map<string, Buffer>;

/** Values with the same name are siblings, newest first. */
export async function exported(
  values: readonly Stored[],
  bucket: string | undefined,
  schemas: Readonly<Record<string, TableSchema>> = {},
  titles = false,
): Promise<Tree> {
  const source: ExportSource = {
    titles: async () => [],
    clock: systemClock,
    gaps: {},
    buckets: () => Promise.resolve([...new Set(values.map((one) => one.bucket))]),
    list(name) {
      const newest = new Map(values.toReversed().flatMap((one) => (one.bucket === name ? [[one.key, one]] : [])));
      return Readable.from([...newest.values()].map(({ key, type }) => ({ key, contentType: type, weight: 1 })));
    },
    versions: (name) =>
      Promise.resolve(
        values
          .filter((one) => one.bucket === name.bucket && one.key === name.key)
          .map(({ type, text, isOffline }) => ({
            contentType: type,
            writtenAt: 0,
            size: Buffer.byteLength(text),
            open: () => Promise.resolve(isOffline ? undefined : Buffer.from(text)),
          })),
      ),
    schema: (name) => Promise.resolve(new Map(Object.entries(schemas)).get(name) ?? { columns: [], views: [] }),
    peek: async (name) => Buffer.from(values.find((one) => one.bucket === name.bucket && one.key === name.key)!.text),
    moved: () => Readable.from([]),
    ids: () => Readable.from([]),
    table: (_, keys) => Promise.resolve(Readable.from([Buffer.from(keys.join('\n'))])),
  };
  const tree: Tree = new Map();
  for await (const { path, content } of new PlainExport(source, bucket, new AbortController().signal, titles).files(
    'zip',
  )) {
    assert.ok(!tree.has(path), path);
    tree.set(path, content instanceof Uint8Array ? Buffer.from(content) : await buffer(content));
  }
  return tree;
}

export async function imported(tree: Tree, bucket: string, prefix = '') {
  const files = [...tree.keys()]
    .filter((path) => !isLitter(path))
    .sort()
    .map((path): SourceFile => ({
      path,
      size: tree.get(path)!.length,
      modifiedMs: undefined,
      chunks: () => Readable.from([tree.get(path)]),
    }));
  const values: Stored[] = [];
  const others: Item[] = [];
  const reader = await detectImportReader({ files });
  for await (const item of reader.read(
    { files },
    { bucket, prefix, spool: () => assert.fail('nothing may be spooled') },
  )) {
    if (item.kind !== 'value') others.push(item);
    else {
      const { content } = item;
      const text = String(
        typeof content === 'object' && 'chunks' in content ? await buffer(content.chunks()) : content,
      );
      const name = { bucket: item.bucket ?? bucket, key: item.bucket === undefined ? prefix + item.key : item.key };
      const isTaken = values.some((one) => one.bucket === name.bucket && one.key === name.key);
      assert.equal(item.isSibling === true, isTaken);
      values.push({ ...name, type: item.contentType, text });
    }
  }
  return { values: sorted(values), others };
}

export function sorted(values: readonly Stored[]): readonly Stored[] {
  const order = ({ bucket, key, type, text }: Stored): string => JSON.stringify([bucket, key, type, text]);
  return values.map((one) => ({ ...one })).sort((a, b) => (order(a) < order(b) ? -1 : 1));
}
