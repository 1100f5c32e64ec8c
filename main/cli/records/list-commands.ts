/** Commands that list buckets, keys, search hits and conflicts. */
import { keyTexts } from '../connection/titled-rows.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { requireWhole } from '../output/gaps.ts';
import { warnOfNoBucket } from '../output/no-bucket.ts';
import { printPage, readPages } from '../output/pages.ts';
import { formatTerminalTable, show, showName } from '../output/table.ts';

/** The member's default page size. */
const KEY_ROWS = 100;
const HITS_MAX = 100;

export async function ls(call: Invocation): Promise<ExitCode> {
  const bucket = call.words[0];
  if (bucket === undefined) return listBuckets(call);
  const query = { bucket, prefix: call.either(call.option('prefix'), call.words[1]), deleted: call.has('deleted') };
  const page = await readPages(call, {
    field: 'keys',
    read: (paging) => call.api.keys({ ...query, ...paging }),
    terminalRows: KEY_ROWS,
  });
  printPage(call, page, ({ keys }) => {
    const rows = keys.map(({ key, siblings, contentType, size, writtenAt, deleted }) => [
      showName(key),
      siblings,
      deleted ? '(deleted)' : contentType,
      size,
      writtenAt,
    ]);
    return formatTerminalTable(['key', 'siblings', 'type', 'bytes', 'written'], rows);
  });
  if (!call.json && page.keys.length === 0) await warnOfNoBucket(call, bucket);
  return 0;
}

async function listBuckets(call: Invocation): Promise<ExitCode> {
  const page = await call.api.buckets({});
  await requireWhole(call, 'this list', page);
  return call.print(page, ({ buckets, titles = {} }) => {
    const titled = new Map(Object.entries(titles));
    const rows = buckets.map((name) => (titled.size > 0 ? [name, titled.get(name) ?? name] : [name]).map(showName));
    return formatTerminalTable(titled.size > 0 ? ['bucket', 'title'] : ['bucket'], rows);
  });
}

export async function search(call: Invocation): Promise<ExitCode> {
  call.word(0, 'a search term');
  const query = { q: call.words.join(' '), loose: call.has('loose'), bucket: call.option('bucket') };
  const page = await readPages(call, {
    field: 'hits',
    read: (paging) => call.api.search({ ...query, ...paging }),
    pageRowsMax: HITS_MAX,
  });
  const textOf = await keyTexts(call, page.hits);
  printPage(call, page, ({ hits }) => {
    const rows = hits.map(({ bucket, key, where, field, snippet }) => [
      showName(bucket),
      showName(textOf({ bucket, key })),
      show(field ?? (where === 'text' ? '' : where)),
      show(snippet),
    ]);
    return formatTerminalTable(['bucket', 'key', 'field', 'line'], rows);
  });
  return page.hits.length === 0 ? 2 : 0;
}

export async function conflicts(call: Invocation): Promise<ExitCode> {
  const bucket = call.either(call.words[0], call.option('bucket'));
  const page = await readPages(call, {
    field: 'conflicts',
    read: (paging) => call.api.conflicts({ bucket, ...paging }),
  });
  return printPage(call, page, (found) => {
    const rows = found.conflicts.map((row) => [showName(row.bucket), showName(row.key), row.siblings, row.writtenAt]);
    return formatTerminalTable(['bucket', 'key', 'siblings', 'written'], rows);
  });
}
