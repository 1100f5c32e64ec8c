/** Commands about one key: get, put, del, resolve, history, restore. */
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { isUtf8 } from 'node:buffer';
import type {
  ApiErrorBody,
  FieldPatch,
  FieldWarnings,
  HistoryResult,
  KeyName,
  ReadResult,
  RestoreReport,
  Sibling,
  WriteResult,
} from '../../contract/index.ts';
import { typeOfName } from '../../base/formats/name-type.ts';
import { formatAuthor } from '../../base/formats/author.ts';
import { refusedWithNames, warnOfAbsent } from '../output/absent.ts';
import { decodeManifest, encodeManifest, storedTypeOf } from '../../base/formats/manifest.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import { saveTo } from '../input/files.ts';
import { requireSureMiss, requireWhole, warnOfGap } from '../output/gaps.ts';
import { PAGE_ROWS_MAX, printsAll } from '../output/pages.ts';
import { withProgress } from '../output/follow-job.ts';
import { keyNamed, type Invocation } from '../invocation.ts';
import { givenBody, receiveLarge, sendLarge, type LargeBody } from './large-files.ts';
import { at, ConnectionLost, type MemberRequest, orAdvice } from '../connection/member-client.ts';
import { patchBody } from '../connection/patch-body.ts';
import { byKeyOrTitle } from '../connection/titled-rows.ts';
import { warnOfNoBucket } from '../output/no-bucket.ts';
import { shellWord } from '../../base/formats/shell-word.ts';
import { type ReadChoice, readForWrite } from '../../shared/reads.ts';
import { show, showName, formatTerminalTable, summaryTable, textOfLines } from '../output/table.ts';

const PREVIEW_CHARS = 40;
const HALF_RESTORED =
  'the member stopped during the restore. If it had started writing, it resumes at the next start. Check with "ringleaf jobs --all"';
/** The longest UTF-8 sequence. */
const LETTER_BYTES_MAX = 4;

export async function get(call: Invocation): Promise<ExitCode> {
  const contexts = call.has('contexts') ? ({ contexts: true } as const) : {};
  const { result, choice } = await orReachable(call, (asked) => fetchKey(call, { ...asked, ...contexts }));
  await requireWhole(call, 'this value', result);
  const [only, ...more] = result.siblings;
  const target = call.option('file') ?? '-';
  const isToFile = target !== '-' && only !== undefined && more.length === 0;
  if (only?.file !== undefined && more.length === 0 && (isToFile || !call.json)) {
    const bytes = Readable.from(
      receiveLarge(call, { path: keyPath(call), query: { ...readQuery(call), ...choice } }, only),
      { objectMode: false },
    );
    await (isToFile ? saveTo(target, bytes) : pipeline(bytes, process.stdout, { end: false }));
  } else if (isToFile) await saveTo(target, bytesOf(only));
  else if (call.json) call.out(`${JSON.stringify(result)}\n`);
  else if (only === undefined || more.length > 0) printSiblings(call, result);
  else call.out(process.stdout.isTTY ? forTerminal(only) : bytesOf(only));
  if (more.length === 0) return 0;
  if (target !== '-')
    call.warn(`${target} was not written, because the key has siblings. Run "ringleaf resolve" first`);
  return 3;
}

export async function put(call: Invocation): Promise<ExitCode> {
  call.word(0, 'BUCKET');
  const key = call.word(1, 'KEY');
  const value = await givenValue(call, 2);
  if (value === undefined) throw new CliError(1, 'VALUE (or --file F, or -) is missing');
  const whole = value instanceof Uint8Array ? value : undefined;
  return write(
    call,
    value,
    call.option('context'),
    call.option('type') ?? typeOfName(key, whole) ?? typeOfName(call.option('file') ?? '', whole),
  );
}

export function patchCommand(call: Invocation): Promise<ExitCode> {
  const name = keyNamed(call);
  if (!call.has('set') && !call.has('unset') && !call.has('add'))
    throw new CliError(1, '--set, --unset or --add is missing');
  const add = assignments(call, 'add').map(({ field, to }) => ({ field, amount: to }));
  const body = patchBody({ fields: givenFields(call), add }, call.has('labels'));
  const query = { ...writeQuery(call), ...(call.has('in-conflict') && { inConflict: 'true' }) };
  const send = ({ bucket, key }: KeyName): Promise<ExitCode> =>
    sendWrite(call, { method: 'PATCH', path: at('buckets', bucket, 'keys', key), query, body });
  return call.has('labels') ? byKeyOrTitle(call, name, send) : send(name);
}

/** The changes of `--set` and `--unset`. */
export function givenFields(call: Invocation): readonly FieldPatch[] {
  return [...assignments(call, 'set'), ...call.all('unset').map((field) => ({ field, to: null }))];
}

/** The fields that an option names, with their values as JSON. */
function assignments(call: Invocation, option: 'set' | 'add'): readonly { field: string; to: string }[] {
  return call.all(option).map((pair) => {
    const at = pair.indexOf('=');
    if (at < 1) throw new CliError(1, `--${option}: "${pair}" is not FIELD=VALUE`);
    const value = pair.slice(at + 1);
    return { field: pair.slice(0, at), to: jsonOrText(option === 'add' ? value.replace(/^\+/, '') : value) };
  });
}

export async function movements(call: Invocation): Promise<ExitCode> {
  const limit = printsAll(call) ? PAGE_ROWS_MAX : call.option('limit');
  const result = await call.api.movements({ ...keyNamed(call), limit });
  const isFull = printsAll(call) && result.movements.length >= PAGE_ROWS_MAX;
  const omitted = isFull ? `At most ${PAGE_ROWS_MAX} movements are listed; add --limit.` : undefined;
  await requireWhole(call, 'this list', { ...result, omitted });
  const rows = result.movements.map(({ at, field, amount, byName, byPerson }) => [
    at,
    field,
    `${amount > 0 ? '+' : ''}${amount}`,
    byPerson ?? byName,
  ]);
  return call.print(result, () => formatTerminalTable(['when', 'field', 'amount', 'by'], rows));
}

function jsonOrText(value: string): string {
  try {
    JSON.parse(value);
    return value;
  } catch {
    return JSON.stringify(value);
  }
}

export async function undeleteCommand(call: Invocation): Promise<ExitCode> {
  const result = await call.api.undelete({ ...keyNamed(call), version: call.option('version') });
  call.print(result, () =>
    textOfLines(result.undeleted.map(({ bucket, key }) => `undeleted ${show(bucket)} ${show(key)}`)),
  );
  if (result.undeleted.length === 0) call.warn('the key is not deleted');
  if (result.maybeNewerOn !== undefined) call.warn('an offline device may have a newer value');
  return 0;
}

/** Without `--context` or a condition, deletes a single value, but only prints several siblings. */
export async function del(call: Invocation): Promise<ExitCode> {
  if (isConditional(call)) return remove(call, call.option('context'));
  const context = await seenContext(
    call,
    'nothing was deleted, because the key has siblings. Run "ringleaf resolve" first, or add --context CONTEXT to delete them all',
  ).catch((error: unknown) => requireSureMiss(call, error));
  return context === undefined ? 3 : remove(call, context);
}

/**
 * Returns `--context`, or the context of the key's single value. With several siblings, prints them and returns
 * `undefined`.
 */
async function seenContext(call: Invocation, severalAre: string): Promise<string | undefined> {
  const given = call.option('context');
  if (given !== undefined) return given;
  const result = await beforeWrite(call, read);
  if (result.siblings.length < 2) return result.context;
  printSiblings(call, result);
  call.warn(severalAre);
  return undefined;
}

/** Replaces the siblings that `--context` covers with one value. Only a context says which ones the user has seen. */
export async function resolveCommand(call: Invocation): Promise<ExitCode> {
  const result = await beforeWrite(call, read);
  const context = call.option('context');
  const take = call.option('take');
  const taken = result.siblings.find(({ dot }) => dot === take);
  if (take !== undefined && taken === undefined) throw new CliError(2, `no sibling has the dot ${take}`);
  const value = await givenValue(call, 2);
  if (taken !== undefined && value !== undefined)
    throw new CliError(1, 'specify either a new value or --take, not both');
  if (context !== undefined && taken !== undefined)
    return taken.deleted ? remove(call, context) : writeAgain(call, taken, context, call.option('type'));
  if (context === undefined || value === undefined) {
    printSiblings(call, result);
    call.warn(
      'nothing was written. To replace the siblings above, pass their context with --context, and either a new value or --take DOT',
    );
    return 3;
  }
  const replaced = result.siblings.find(({ deleted }) => !deleted);
  return write(call, value, context, call.option('type') ?? (replaced && typeOf(replaced)));
}

export async function history(call: Invocation): Promise<ExitCode> {
  const { result } = await orReachable(call, (choice) => earlier(call, choice));
  await requireWhole(call, 'this history', result);
  return call.print(result, ({ versions, context }) => {
    const rows = versions.map((one) => [one.dot, one.writtenAt, writerOf(one), typeOf(one), preview(one)]);
    return `${formatTerminalTable(['version', 'written', 'by', 'type', 'value'], rows)}context ${context}\n`;
  });
}

/** Replaces the key's single value, or the siblings covered by `--context`, with an earlier version. */
export async function restoreCommand(call: Invocation): Promise<ExitCode> {
  const time = call.option('at');
  if (time !== undefined) return restoreBucket(call, time);
  const dot = call.word(2, 'DOT (a version from "ringleaf history")');
  if (call.dryRun)
    throw new CliError(1, '--dry-run requires --at; nothing was done. To preview a version, run "ringleaf history"');
  const { versions, context: known, partial } = await beforeWrite(call, earlier);
  const version = versions.find((candidate) => candidate.dot === dot);
  const silent = partial?.silent.length ?? 0;
  if (version === undefined && silent > 0)
    throw new CliError(4, `couldn't find version ${dot}. Replicas that may have it but didn't respond: ${silent}`);
  if (version === undefined) throw new CliError(2, `no earlier version has the dot ${dot}`);
  const context = await seenContext(
    call,
    'nothing was written, because the key has siblings. Run "ringleaf resolve" first, or add --context CONTEXT to replace them all',
  ).catch((error: unknown) => contextOfDeleted(error) ?? known);
  return context === undefined ? 3 : writeAgain(call, version, context);
}

/** Extracts the deletion's context from a `NOT_FOUND` error. Rethrows any other error. */
function contextOfDeleted(error: unknown): string | undefined {
  if (!(error instanceof CliError) || error.api?.code !== 'NOT_FOUND') throw error;
  return (JSON.parse(error.api.body) as Partial<ApiErrorBody>).context;
}

async function restoreBucket(call: Invocation, time: string): Promise<ExitCode> {
  const bucket = call.word(0, 'BUCKET');
  if (call.words.length > 1)
    throw new CliError(
      1,
      `--at restores a whole bucket. For one key, see "ringleaf history ${shellWord(bucket)} ${shellWord(call.words[1] ?? '')}"; for keys with a common prefix, use --prefix`,
    );
  const query = { at: time, prefix: call.option('prefix'), dryRun: call.dryRun };
  const request = withProgress(call, 'restore', call.api.restoreBucket({ bucket, ...query }));
  const report = await orAdvice(request, call.dryRun, HALF_RESTORED);
  if (report.restored + report.unchanged + report.unknowns === 0) await warnOfNoBucket(call, bucket);
  if (call.json) call.out(`${JSON.stringify(report)}\n`);
  else {
    call.out(
      summaryTable([
        ['as of', report.at],
        [call.dryRun ? 'would be written' : 'written', report.restored],
        ['unchanged', report.unchanged],
        ['no longer known', report.unknowns],
        ['returning columns', report.columns?.map(showName).join(', ')],
        ['job', report.job],
      ]),
    );
    for (const key of report.unknown) call.out(`no longer known: ${showName(key)}\n`);
    const prefix = query.prefix === undefined ? '' : ` --prefix=${shellWord(query.prefix)}`;
    await warnOfAbsent(call, 'some records may be missing', report.away);
    printUndo(call, bucket, prefix, report);
  }
  return 0;
}

function printUndo(
  call: Invocation,
  bucket: string,
  prefix: string,
  { restored, undoAt, undoApart = [], undoneApart = 0 }: RestoreReport,
): void {
  const name = shellWord(bucket);
  if (undoAt !== undefined && restored > undoneApart)
    call.out(`to undo: ringleaf restore ${name}${prefix} --at ${undoAt}\n`);
  for (const { key, version } of undoApart)
    call.out(
      `to undo: ringleaf ${version === null ? 'del' : 'restore'} ${name} ${shellWord(key)}${version === null ? '' : ` ${version}`}\n`,
    );
  if (undoneApart > undoApart.length)
    call.out(`to undo ${undoneApart - undoApart.length} more: "ringleaf history" names what was there\n`);
}

/** Runs the read that a write is based on. `--w any` and `--fallback` apply to that read too. */
function beforeWrite<T>(call: Invocation, run: (call: Invocation, choice: ReadChoice) => Promise<T>): Promise<T> {
  const options = { r: call.option('r'), w: call.option('w'), fallback: call.has('fallback') };
  return readForWrite(options, (choice) => run(call, choice));
}

/** Runs the read of `get` or `history`. With `--reachable`, one device is enough if no quorum answers. */
async function orReachable<T extends object>(
  call: Invocation,
  run: (choice: ReadChoice) => Promise<T>,
): Promise<{ readonly result: T; readonly choice: ReadChoice }> {
  return readForWrite({ r: call.option('r'), fallback: call.has('reachable') }, async (choice) => ({
    result: { ...(await run(choice)), ...(choice.r && { maybeStale: true }) },
    choice,
  })).catch((error: unknown) => requireSureMiss(call, error));
}

async function earlier(call: Invocation, { r }: ReadChoice = {}): Promise<HistoryResult> {
  return call.api.history({ ...keyNamed(call), r: r ?? call.option('r'), timeoutMs: call.option('timeout-ms') });
}

/** The first line of a text, truncated for a table. */
function preview(sibling: Sibling): string {
  const text = textOf(sibling);
  if (text === undefined) return `(${sizeOf(sibling)} bytes)`;
  const [line = '', ...more] = text.split('\n');
  return line.length > PREVIEW_CHARS || more.length > 0
    ? `${line.slice(0, PREVIEW_CHARS)}… (${sizeOf(sibling)} bytes)`
    : line;
}

/** The read before a write. A mark does not stop the write, which replaces only the versions that were read. */
async function read(call: Invocation, choice: ReadChoice = {}): Promise<ReadResult> {
  const result = await fetchKey(call, choice);
  await warnOfGap(call, 'this value', result);
  return result;
}

function fetchKey(call: Invocation, { r, contexts }: ReadChoice): Promise<ReadResult> {
  const query = { ...readQuery(call), ...(r && { r }), ...(contexts && { contexts }) };
  return call.client
    .json<ReadResult>({ path: keyPath(call), query, headers: { accept: 'application/json' } })
    .catch((error: unknown) => refusedWithNames(call, error));
}

async function write(
  call: Invocation,
  value: Uint8Array | LargeBody,
  context: string | undefined,
  type?: string,
): Promise<ExitCode> {
  const headers = { 'x-causal-context': context, 'content-type': type ?? usualType(value) };
  const query = {
    ...writeQuery(call),
    ...(call.has('defaults') && { defaults: true }),
    ...(call.has('keep-apart') && { keepApart: true }),
  };
  const ask = { method: 'PUT', path: keyPath(call), query, headers } as const;
  return value instanceof Uint8Array
    ? sendWrite(call, { ...ask, body: value })
    : sendWrite(call, ask, (write) => sendLarge(call, value, write));
}

/** @param type Overrides the version's content type. For a file, the type inside its manifest is rewritten. */
async function writeAgain(call: Invocation, version: Sibling, context: string, type?: string): Promise<ExitCode> {
  const value = bytesOf(version);
  const file = type === undefined ? undefined : decodeManifest(value, version.contentType);
  if (type === undefined || file === undefined) return write(call, value, context, type ?? version.contentType);
  const retyped = { ...file, contentType: type };
  const record = encodeManifest(retyped);
  const storedType = storedTypeOf(retyped);
  if (decodeManifest(record, storedType) === undefined)
    throw new CliError(1, `--type: "${type}" is not a valid content type`);
  return write(call, record, context, storedType);
}

async function remove(call: Invocation, context: string | undefined): Promise<ExitCode> {
  return sendWrite(call, {
    method: 'DELETE',
    path: keyPath(call),
    query: writeQuery(call),
    headers: { 'x-causal-context': context },
  });
}

/** A failed write may have reached some devices. Retrying with the same id avoids a second sibling. */
async function sendWrite(
  call: Invocation,
  ask: MemberRequest,
  send: (ask: MemberRequest) => Promise<WriteResult> = call.client.json,
): Promise<ExitCode> {
  const id = call.option('write-id') ?? randomUUID();
  const headers = { ...ask.headers, ...conditionsOf(call), 'idempotency-key': id };
  try {
    return printWritten(call, await send({ ...ask, headers }));
  } catch (error) {
    const isInDoubt =
      error instanceof ConnectionLost || (error instanceof CliError && error.api?.code === 'QUORUM_UNREACHABLE');
    if (isInDoubt)
      call.warn(`the write may have reached some devices. To retry without duplicating it, add --write-id ${id}`);
    throw error;
  }
}

function isConditional(call: Invocation): boolean {
  return call.has('if-match') || call.has('if-absent');
}

/** A shell removes the quotes of a pasted tag, so they are optional. */
function conditionsOf(call: Invocation): MemberRequest['headers'] {
  const tag = call.option('if-match');
  if (tag !== undefined && !/^[ -~]+$/.test(tag)) throw new CliError(1, '--if-match: not an etag');
  return {
    'if-match': tag === undefined || tag === '*' || tag.includes('"') ? tag : `"${tag}"`,
    'if-none-match': call.has('if-absent') ? '*' : undefined,
  };
}

/** Omits the charset for a large text, because only its start has been checked. */
function usualType(value: Uint8Array | LargeBody): string {
  if (!isUtf8(headOf(value))) return 'application/octet-stream';
  return value instanceof Uint8Array ? 'text/plain; charset=utf-8' : 'text/plain';
}

/** The start of a value, without a trailing partial UTF-8 sequence. */
function headOf(value: Uint8Array | LargeBody): Uint8Array {
  if (value instanceof Uint8Array) return value;
  const end = value.head.findLastIndex((byte) => byte < 0x80);
  return value.head.subarray(0, end < value.head.length - LETTER_BYTES_MAX ? undefined : end + 1);
}

function printWritten(call: Invocation, answer: WriteResult & FieldWarnings): ExitCode {
  for (const { message } of answer.warnings ?? []) call.warn(show(message));
  if (answer.maybeStale === true)
    call.warn('the condition was checked only on the reachable devices; another may have a later value');
  return call.print(answer, ({ acks, needed, copies, siblings, context, etag }) => {
    const more = siblings > 1 ? `; the key has ${siblings} siblings: ringleaf resolve` : '';
    return `kept by ${acks} (${needed} needed), ${copies.filter(({ durable }) => durable).length} durable${more}\ncontext ${context}\n${etag === undefined ? '' : `etag ${etag}\n`}`;
  });
}

function writerOf({ writtenBy, writtenByName, writtenByPerson }: Sibling): string {
  return formatAuthor({ id: writtenBy, name: writtenByName, person: writtenByPerson });
}

function printSiblings(call: Invocation, result: ReadResult): void {
  if (call.json) {
    call.out(`${JSON.stringify(result)}\n`);
    return;
  }
  for (const sibling of result.siblings) {
    const context = sibling.context === undefined ? '' : `  context ${sibling.context}`;
    call.out(
      `--- ${sibling.dot}  ${show(writerOf(sibling))}  ${sibling.writtenAt}  ${show(typeOf(sibling))}${context}\n`,
    );
    const text = textOf(sibling) ?? `(${sizeOf(sibling)} bytes)`;
    call.out(sibling.deleted ? '(deleted)\n' : `${text.split('\n').map(show).join('\n')}\n`);
  }
  call.out(`context ${result.context}\n`);
}

function keyPath(call: Invocation): string {
  return at('buckets', call.word(0, 'BUCKET'), 'keys', call.word(1, 'KEY'));
}

export function readQuery(call: Invocation): NonNullable<MemberRequest['query']> {
  return { r: call.option('r'), sloppy: call.option('sloppy'), timeoutMs: call.option('timeout-ms') };
}

export function writeQuery(call: Invocation): NonNullable<MemberRequest['query']> {
  return {
    w: call.option('w'),
    fallback: call.has('fallback'),
    sloppy: call.option('sloppy'),
    timeoutMs: call.option('timeout-ms'),
  };
}

async function givenValue(call: Invocation, index: number): Promise<Uint8Array | LargeBody | undefined> {
  const file = call.option('file');
  const word = call.words[index];
  if (word !== undefined && file !== undefined) throw new CliError(1, `specify either VALUE or --file, not both`);
  if (file !== undefined && file !== '-') return givenBody(file);
  if (file === '-' || word === '-') return givenBody(undefined);
  return word === undefined ? undefined : Buffer.from(word);
}

/** For a file, returns the file's type instead of its manifest's. */
function typeOf({ file, contentType }: Sibling): string {
  return file?.contentType ?? contentType;
}

function sizeOf(sibling: Sibling): number {
  return sibling.file?.size ?? bytesOf(sibling).length;
}

function bytesOf({ value, encoding }: Sibling): Uint8Array {
  return Buffer.from(value ?? '', encoding === 'utf8' ? 'utf8' : 'base64');
}

/** Returns the decoded text, or `undefined` for a binary value. */
function textOf({ value, encoding, text }: Sibling): string | undefined {
  return text?.value ?? (encoding === 'utf8' ? (value ?? '') : undefined);
}

/** Ends text with a line break, so that the prompt starts on a new line. */
function forTerminal(sibling: Sibling): string | Uint8Array {
  const text = textOf(sibling);
  return text === undefined ? bytesOf(sibling) : text.replace(/[^\n]$/u, '$&\n');
}
