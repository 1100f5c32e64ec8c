/** Commands that list and change comments, and that read the inbox. */
import type { CommentName, RecordComment, ThreadComment, ThreadStatus } from '../../contract/index.ts';
import { keyTexts } from '../connection/titled-rows.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import { type Invocation, keyNamed } from '../invocation.ts';
import { requireWhole } from '../output/gaps.ts';
import { PAGE_ROWS_MAX, printsAll } from '../output/pages.ts';
import { readJsonInput } from '../input/json-input.ts';
import { show, showName, textOfLines } from '../output/table.ts';

export async function comments(call: Invocation): Promise<ExitCode> {
  const thread = await call.api.comments(keyNamed(call));
  await requireWhole(call, 'this list', thread);
  if (!thread.found) throw new CliError(2, 'There is no record with this key.');
  return call.print(thread, () => thread.comments.map(process.stdout.isTTY ? showInThread : showComment).join('\n'));
}

export async function comment(call: Invocation): Promise<ExitCode> {
  const question = call.option('reply-to');
  const added = await call.api.addComment({
    ...keyNamed(call),
    text: call.word(2, 'TEXT'),
    mentions: call.all('mention'),
    quote: call.option('quote'),
    quotePrefix: call.option('quote-prefix'),
    quoteSuffix: call.option('quote-suffix'),
    replyTo: question === undefined ? undefined : parseCommentName(question).id,
    writeId: call.option('write-id'),
  });
  return call.print(added, ({ record, id }) => `${record}/${id}\n`);
}

export async function editCommentCommand(call: Invocation): Promise<ExitCode> {
  const mentions = call.has('mention') ? call.all('mention').filter((name) => name !== '') : undefined;
  const edited = await call.api.editComment({ ...commentNamed(call), text: call.word(1, 'TEXT'), mentions });
  return call.print(edited, showComment);
}

export async function deleteCommentCommand(call: Invocation): Promise<ExitCode> {
  return call.print(await call.api.deleteComment(commentNamed(call)), (deleted) => `deleted ${showComment(deleted)}`);
}

export async function restoreCommentCommand(call: Invocation): Promise<ExitCode> {
  const deleted = (await readJsonInput(call.option('file') ?? '-')) as RecordComment;
  return call.print(await call.api.restoreComment({ ...deleted }), showComment);
}

export async function resolveCommentCommand(call: Invocation): Promise<ExitCode> {
  return call.print(await call.api.resolveComment(commentNamed(call)), showStatus);
}

export async function reopenCommentCommand(call: Invocation): Promise<ExitCode> {
  return call.print(await call.api.reopenComment(commentNamed(call)), showStatus);
}

export async function inbox(call: Invocation): Promise<ExitCode> {
  const list = await call.api.inbox({
    unread: call.has('unread'),
    limit: printsAll(call) ? PAGE_ROWS_MAX : call.option('limit'),
    ...(call.has('notices') && { notices: true }),
    ...(call.has('clashes') && { clashes: true }),
  });
  const { notices = [], clashes = [] } = list;
  const isFull = printsAll(call) && [list.items, notices, clashes].some(({ length }) => length >= PAGE_ROWS_MAX);
  const omitted = isFull ? `At most ${PAGE_ROWS_MAX} items are listed; add --unread or --limit.` : undefined;
  await requireWhole(call, 'this list', { ...list, omitted });
  const others = clashes.map(({ bucket, other }) => ({ bucket, ...other }));
  const keyText = await keyTexts(call, [...list.items, ...notices, ...clashes, ...others]);
  const headed = list.items.map(
    (item) =>
      `${item.isRead ? '' : 'unread '}${item.reason} in ${showName(item.bucket)} ${showName(keyText(item))}\n${showComment(item)}`,
  );
  for (const one of notices) {
    const heading = `${one.isRead ? '' : 'unread '}${one.reason} in ${showName(one.bucket)} ${showName(keyText(one))}`;
    headed.push(`${heading}\n${one.id}  ${showName(one.by)}  ${one.at}  ${showName(one.version ?? one.text)}\n`);
  }
  for (const { other, resource, ...own } of clashes) {
    const { bucket } = own;
    const line = ({ key, start, end }: Pick<typeof other, 'key' | 'start' | 'end'>): string =>
      `${showName(keyText({ bucket, key }))}  ${showName(end === undefined ? start : `${start} to ${end}`)}`;
    const heading = `clash in ${showName(bucket)}${resource === undefined ? '' : ` for ${showName(resource)}`}`;
    headed.push(`${heading}\n${line(own)}\n${line(other)}  ${other.by.map(showName).join(', ')}\n`);
  }
  return call.print(list, () => headed.join('\n'));
}

export async function markRead(call: Invocation): Promise<ExitCode> {
  const ids = [call.word(0, 'COMMENT'), ...call.words.slice(1)].map((word) => word.slice(word.indexOf('/') + 1));
  return call.print(await call.api.markRead({ ids }), ({ marked }) => `${marked} marked as read\n`);
}

function commentNamed(call: Invocation): CommentName {
  return parseCommentName(call.word(0, 'COMMENT'));
}

function parseCommentName(text: string): CommentName {
  const [, record, id] = /^(\w+)\/(\w+)$/.exec(text) ?? [];
  if (record === undefined || id === undefined)
    throw new CliError(1, 'COMMENT has the form RECORD/ID, as "ringleaf comments" prints it');
  return { record, id };
}

function showStatus({ record, id, resolved }: ThreadStatus): string {
  return `${resolved === undefined ? 'reopened' : 'resolved'} ${record}/${id}\n`;
}

/** Only a terminal shows threads, because scripts read the piped text. */
function showInThread(comment: ThreadComment): string {
  const { record, replyTo, resolved } = comment;
  const [heading = '', ...rest] = showComment(comment).split(/(?<=\n)/);
  const facts = [
    ...(replyTo === undefined ? [] : [`  reply to ${record}/${replyTo}\n`]),
    ...(resolved === undefined ? [] : [`  resolved ${resolved.at} by ${showName(resolved.by)}\n`]),
  ];
  return [heading, ...facts, ...rest].join('');
}

/** A user's lines are indented, so that none can pass for the heading of another comment. */
function showComment({ record, id, at, by, mentions, edited, quote, text, otherTexts = [] }: RecordComment): string {
  const indent = (lines: string, prefix = '    '): string[] =>
    lines.split(/\r?\n/).map((line) => prefix + line.split('\t').map(show).join('\t'));
  return textOfLines([
    `${record}/${id}  ${at}  ${showName(by)}`,
    ...(mentions.length === 0 ? [] : [`  mentions ${mentions.map(showName).join(', ')}`]),
    ...(edited === undefined ? [] : [`  edited ${edited.at} by ${showName(edited.by)}`]),
    ...(quote === undefined ? [] : indent(quote, '  > ')),
    ...indent(text),
    ...otherTexts.flatMap((other) => ['  a concurrent edit:', ...indent(other)]),
  ]);
}
