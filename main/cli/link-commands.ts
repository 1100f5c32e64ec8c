/** Commands that list links, tags and recently changed keys. */
import type { Indexed, KeyLinks, KeyName, Result, TitlePage } from '../contract/index.ts';
import type { ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at, type MemberRequest } from './member-client.ts';
import { showName, table } from './table.ts';

export function links(call: Invocation): Promise<ExitCode> {
  const path = at('buckets', call.word(0, 'the bucket'), 'keys', call.word(1, 'the key'), 'links');
  const cells = (name: KeyName | null): readonly string[] =>
    name === null ? ['', '(missing)'] : [showName(name.bucket), showName(name.key)];
  return show<KeyLinks>(call, { path }, (found) =>
    table(
      ['kind', 'written', 'bucket', 'key'],
      [
        ...found.links.map(({ target, embed, to }) => [embed ? 'embed' : 'link', showName(target), ...cells(to)]),
        ...found.backlinks.map((source) => ['backlink', '', ...cells(source)]),
        ...found.tags.map((tag) => ['tag', showName(`#${tag}`), '', '']),
      ],
    ),
  );
}

export function tags(call: Invocation): Promise<ExitCode> {
  const [tag] = call.words;
  const bucket = call.option('bucket');
  if (tag !== undefined) return showTitles(call, at('tags', tag), { bucket, prefix: call.option('prefix') });
  return show<Result<'tags'>>(call, { path: at('tags'), query: { bucket } }, (found) =>
    table(
      ['tag', 'notes'],
      found.tags.map((one) => [showName(one.tag), one.count]),
    ),
  );
}

export function titles(call: Invocation): Promise<ExitCode> {
  return showTitles(call, at('titles'), {
    bucket: call.either(call.option('bucket'), call.words[0]),
    prefix: call.either(call.option('prefix'), call.words[1]),
  });
}

function showTitles(call: Invocation, path: string, scope: MemberRequest['query']): Promise<ExitCode> {
  const query = { ...scope, after: call.option('after'), limit: call.option('limit') };
  return show<TitlePage>(call, { path, query }, ({ keys, next }) => {
    const rows = keys.map(({ bucket, key, writtenAt }) => [showName(bucket), showName(key), writtenAt]);
    return table(['bucket', 'key', 'written'], rows) + (next === undefined ? '' : `more: --after ${next}\n`);
  });
}

async function show<T extends Indexed>(
  call: Invocation,
  request: MemberRequest,
  format: (found: T) => string,
): Promise<ExitCode> {
  const found = (await call.client.json(request)) as T;
  call.out(call.json ? `${JSON.stringify(found)}\n` : format(found));
  if (!found.complete) call.warn('the index is being made: there may be more');
  if (found.partial === true) call.warn('this device keeps only a part of this bucket: there may be more');
  return 0;
}
