/** Commands that list links, tags and recently changed keys. */
import type { Indexed, KeyName, TitlePage } from '../../contract/index.ts';
import { keyTexts } from '../connection/titled-rows.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { requireWhole } from '../output/gaps.ts';
import { type Paging, printPage, readPages } from '../output/pages.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

export async function links(call: Invocation): Promise<ExitCode> {
  const name = { bucket: call.word(0, 'BUCKET'), key: call.word(1, 'KEY') };
  const result = await call.api.links(name);
  const textOf = await keyTexts(call, [...result.links.flatMap(({ to }) => to ?? []), ...result.backlinks]);
  const cells = (to: KeyName | null): readonly string[] =>
    to === null ? ['', '(missing)'] : [showName(to.bucket), showName(textOf(to))];
  return show(call, result, (found) =>
    formatTerminalTable(
      ['kind', 'written', 'bucket', 'key'],
      [
        ...found.links.map(({ target, embed, to }) => [embed ? 'embed' : 'link', showName(target), ...cells(to)]),
        ...found.backlinks.map((source) => ['backlink', '', ...cells(source)]),
        ...found.tags.map((tag) => ['tag', showName(`#${tag}`), '', '']),
      ],
    ),
  );
}

export async function tags(call: Invocation): Promise<ExitCode> {
  const [tag] = call.words;
  const bucket = call.option('bucket');
  if (tag !== undefined)
    return showTitles(call, (paging) => call.api.tagged({ tag, bucket, prefix: call.option('prefix'), ...paging }));
  return show(call, await call.api.tags({ bucket }), (found) =>
    formatTerminalTable(
      ['tag', 'notes'],
      found.tags.map((one) => [showName(one.tag), one.count]),
    ),
  );
}

export async function titles(call: Invocation): Promise<ExitCode> {
  const bucket = call.either(call.option('bucket'), call.words[0]);
  const prefix = call.either(call.option('prefix'), call.words[1]);
  return showTitles(call, (paging) => call.api.titles({ bucket, prefix, ...paging }));
}

async function showTitles(call: Invocation, read: (paging: Paging) => Promise<TitlePage>): Promise<ExitCode> {
  const page = await readPages(call, { field: 'keys', read });
  const textOf = await keyTexts(call, page.keys);
  return printPage(call, page, ({ keys }) => {
    const rows = keys.map(({ bucket, key, writtenAt }) => [
      showName(bucket),
      showName(textOf({ bucket, key })),
      writtenAt,
    ]);
    return formatTerminalTable(['bucket', 'key', 'written'], rows);
  });
}

async function show<T extends Indexed>(call: Invocation, found: T, format: (found: T) => string): Promise<ExitCode> {
  await requireWhole(call, 'this list', found);
  return call.print(found, format);
}
