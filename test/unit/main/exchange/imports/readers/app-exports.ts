/** Reads exports that are made in memory, and follows their links with the product's resolver. */
import assert from 'node:assert/strict';
import type { ColumnSpec } from '../../../../../../main/contract/index.ts';
import type { ReadContext, Source } from '../../../../../../main/exchange/imports/reader.ts';
import { detectImportReader } from '../../../../../../main/exchange/imports/readers/index.ts';
import { readSourceBytes } from '../../../../../../main/exchange/imports/readers/notes.ts';
import { catalogueOf, resolveWrittenTarget } from '../../../../../../main/shared/links/resolve.ts';
import { scanLinks } from '../../../../../../main/shared/links/scan.ts';

type Files = Readonly<Record<string, string | Uint8Array>>;

function sourceOf(files: Files): Source {
  return {
    files: Object.keys(files)
      .toSorted()
      .map((path) => {
        const bytes = Buffer.from(files[path] ?? '');
        const chunks = async function* (): AsyncIterable<Uint8Array> {
          yield await Promise.resolve(bytes);
        };
        return { path: path.normalize('NFC'), size: bytes.length, modifiedMs: undefined, chunks };
      }),
  };
}

export async function appOf(files: Files): Promise<string> {
  return (await detectImportReader(sourceOf(files))).app;
}

/** Imports into the bucket `b` below `in/`. A value there is named by its key, and any other as `bucket:key`. */
export async function imported(files: Files, context: Pick<ReadContext, 'tables' | 'bodies'> = {}) {
  const source = sourceOf(files);
  const reader = await detectImportReader(source);
  const values = new Map<string, { bucket: string; key: string; text: string; contentType: string }>();
  const tables = new Map<string, readonly ColumnSpec[]>();
  const leftOut: string[] = [];
  const nameOf = (bucket: string, key: string): string => (bucket === 'b' ? key.slice(3) : `${bucket}:${key}`);
  for await (const item of reader.read(source, {
    bucket: 'b',
    prefix: 'in/',
    ...context,
    spool: () => assert.fail(),
  })) {
    if (item.kind === 'table') tables.set(item.bucket, item.columns);
    else if (item.kind === 'left-out') leftOut.push(`${item.reason} ${item.name}`);
    else {
      const { content, contentType, bucket = 'b' } = item;
      const key = item.bucket === undefined ? `in/${item.key}` : item.key;
      const text =
        typeof content === 'object' && 'chunks' in content ? (await readSourceBytes(content)).toString() : content;
      assert.ok(typeof text === 'string' && !values.has(nameOf(bucket, key)), key);
      values.set(nameOf(bucket, key), { bucket, key, text, contentType });
    }
  }
  const catalogue = catalogueOf([...values.values()]);
  const valueOf = (name: string) => values.get(name) ?? assert.fail(`${name} is not in ${[...values.keys()].join()}`);
  return {
    app: reader.app,
    keys: [...values.keys()].toSorted(),
    tables,
    leftOut,
    text: (name: string) => valueOf(name).text,
    type: (name: string) => valueOf(name).contentType,
    record: (name: string): unknown => JSON.parse(valueOf(name).text),
    tags: (name: string) => scanLinks([valueOf(name)]).tags,
    /** Where each link leads, after `!` for a picture. A broken link is `?` and its target. */
    links: (name: string) =>
      scanLinks([valueOf(name)]).links.map((link) => {
        const found = resolveWrittenTarget(link, valueOf(name), catalogue);
        return found ? `${link.embed ? '!' : ''}${nameOf(found.bucket, found.key)}` : `?${link.target}`;
      }),
  };
}
