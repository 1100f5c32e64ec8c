/**
 * The tools of `ringleaf mcp`. They are listed by hand, because most calls that a reader may make do not belong to an
 * assistant. The member enforces the scope; the schemas only tell the assistant what it is.
 */
import type { StandardSchemaWithJSON, ToolAnnotations } from '@modelcontextprotocol/server';
import { type ConversionConfig, toStandardJsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { typeOfName } from '../../base/formats/name-type.ts';
import type { ApiErrorBody, KeyName, ReadResult, Sibling, WriteResult } from '../../contract/index.ts';
import type { GapOptions } from '../../shared/read-gaps.ts';
import { hasCode } from '../../shared/reads.ts';
import type { Member } from '../invocation.ts';
import { at, type MemberRequest } from '../connection/member-client.ts';
import { patchBody } from '../connection/patch-body.ts';
import { byKeyOrTitle } from '../connection/titled-rows.ts';
import { CliError, jobError } from '../exit-codes.ts';
import { gapError, type Marks, marksOfMiss } from '../output/gaps.ts';
import { resolveChanges, resolveRow } from './labels.ts';
import type { Session } from './session.ts';
import { WriteIds } from './write-ids.ts';

export interface Tool {
  readonly name: string;
  readonly description: string;
  readonly inputSchema: StandardSchemaWithJSON;
  readonly annotations: ToolAnnotations;
  /** `input` has passed `inputSchema`. `signal` aborts if the assistant cancels the call. */
  readonly run: (input: unknown, session: Session, signal: AbortSignal) => Promise<unknown>;
}

const READS = { readOnlyHint: true, openWorldHint: false };
const ADDS = { readOnlyHint: false, destructiveHint: false, openWorldHint: false };
const CHANGES = { ...ADDS, destructiveHint: true };

/** One `read` returns this much text, shared among the siblings. */
const TEXT_CHARS_MAX = 40_000;
const ROWS_DEFAULT = 50;

const text = (description: string) => v.pipe(v.string(), v.description(description));
const integer = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const key = text('The key within the folder, such as "Meetings/Monday.md".');
const paging = {
  limit: v.optional(integer(1, 100), ROWS_DEFAULT),
  after: v.optional(text('The "next" of the previous answer.')),
};

const acceptance = {
  allowStale: v.optional(
    v.pipe(v.boolean(), v.description('Accepts an answer that may lack the changes on offline devices.')),
  ),
  allowPartial: v.optional(v.pipe(v.boolean(), v.description('Also accepts an answer that omits notes or rows.'))),
};
type Acceptance = Pick<GapOptions, keyof typeof acceptance>;

/** Without a session, the buckets behind titles are unknown and cannot be listed. */
export function bucketSchema(session: Session | undefined): v.GenericSchema<string> {
  return session === undefined ? text('A "bucket" from "folders".') : v.picklist(session.buckets);
}

export function readingTools(bucket: v.GenericSchema<string>): readonly Tool[] {
  return [
    tool('folders', READS, {
      description: 'Lists the folders that you may use, with their titles, table columns and saved views.',
      input: { bucket: v.optional(bucket) },
      async run(input, { api, buckets }) {
        const { titles = {} } = await api.buckets({});
        const describe = async (name: string) => ({
          bucket: name,
          title: Object.hasOwn(titles, name) ? titles[name] : name,
          ...(await api.columns({ bucket: name })),
          ...(await api.views({ bucket: name })),
        });
        return { folders: await Promise.all((input.bucket === undefined ? buckets : [input.bucket]).map(describe)) };
      },
    }),
    tool('list', READS, {
      description: 'Lists the keys of the notes, rows and files in a folder.',
      input: { bucket, prefix: v.optional(text('Only keys that begin with this.')), ...paging, ...acceptance },
      run: whole((input, { api }) => api.keys(input)),
    }),
    tool('search', READS, {
      description: 'Searches titles, text, fields and the text of files. Every word has to match.',
      input: { q: text('The words to find.'), bucket: v.optional(bucket), ...paging, ...acceptance },
      run: whole((input, { api }) => api.search({ ...input, loose: true })),
    }),
    tool('read', READS, {
      description:
        'Reads a note or row. Several siblings are a conflict that people have to merge. A long text continues at "nextOffset". "etag" comes only with a whole text.',
      input: {
        bucket,
        key,
        offset: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0)), 0),
        allowStale: acceptance.allowStale,
      },
      async run({ offset, allowStale, ...given }, session) {
        const { name, result } = await byKeyOrTitle(session, given, async (found) => ({
          name: found,
          result: await read(session, found, allowStale),
        })).catch(async (error: unknown) => {
          await requireAccepted(session, marksOfMiss(error), { allowStale });
          throw error;
        });
        await requireAccepted(session, result, { allowStale });
        return { ...(name.key !== given.key && name), ...excerptOf(result, offset) };
      },
    }),
    tool('query', READS, {
      description: 'Filters and sorts the rows of a table. The values include computed columns.',
      input: {
        bucket,
        prefix: v.optional(text('Only rows whose keys begin with this.')),
        view: v.optional(text('The name of a saved view.')),
        where: v.optional(text('A spreadsheet formula, such as AND([Stock] < [Minimum], [Place] = "Shelf 2").')),
        sort: v.optional(text('Columns, separated by commas. A leading "-" sorts in descending order.')),
        fields: v.optional(text('The columns to return, separated by commas.')),
        ...paging,
        ...acceptance,
      },
      run: whole(async (input, { api }) => {
        const page = await api.queryRecords(input);
        return { ...page, records: page.records.map(({ context: _, ...record }) => record) };
      }),
    }),
    tool('due', READS, {
      description: 'Lists the dates with a reminder that are overdue, due today or coming.',
      input: {
        for: v.optional(v.picklist(['me', 'all']), 'me'),
        days: v.optional(integer(0, 366), 30),
        limit: paging.limit,
        ...acceptance,
      },
      run: whole((input, { api }) => api.due(input)),
    }),
  ];
}

export function writingTools(bucket: v.GenericSchema<string>): readonly Tool[] {
  // `If-Match: *` would replace versions that the assistant has not read.
  const etag = v.pipe(
    text('The "etag" from "read". The write fails if somebody has changed the record since.'),
    v.regex(/^"[^"]*"$/, 'Pass the "etag" from "read" unchanged, with its double quotes.'),
  );
  const ids = new WriteIds();
  const retriable =
    <Input extends object>(run: (input: Input, member: Session, writeId: string) => Promise<unknown>) =>
    (input: Input, member: Session, signal: AbortSignal) =>
      ids.run(input, signal, (writeId) => run(input, member, writeId));
  const write = async (member: Member, name: KeyName, request: Omit<MemberRequest, 'path'>) => {
    const { acks, siblings, maybeStale } = await member.client.json<WriteResult>({ ...request, path: pathOf(name) });
    return { ...name, copies: acks, siblings, maybeStale };
  };
  const put = async (
    member: Member,
    name: KeyName,
    given: string,
    { contentType, before }: { readonly contentType: string; readonly before?: string | undefined },
    headers: Readonly<Record<string, string>>,
  ) => {
    const isJson = contentType.startsWith('application/json');
    const { body, ...report } = isJson ? await resolveRow(member, name, given, before) : { body: given };
    const request = { method: 'PUT', headers: { 'content-type': contentType, ...headers }, body };
    return { ...(await write(member, name, request)), ...report };
  };
  return [
    tool('create', ADDS, {
      description: 'Creates a note (key "Title.md") or a row (key "Title.json"). It fails if the key exists.',
      input: {
        bucket,
        key,
        text: text('Markdown for a note; for a row, a JSON object with the fields of the columns.'),
      },
      run: retriable(({ text: body, ...name }, member, writeId) => {
        const contentType = typeOfName(name.key, Buffer.from(body));
        if (contentType === undefined || !/^(?:text\/|application\/json$)/.test(contentType))
          throw new Error('The key must end in the extension of a text format, such as .md or .json.');
        return put(member, name, body, { contentType }, { 'if-none-match': '*', 'idempotency-key': writeId });
      }),
    }),
    tool('replace', CHANGES, {
      description: 'Replaces the whole text of a note or row. The old text stays in its history.',
      input: { bucket, key, text: text('The whole new text.'), etag },
      run: retriable(({ text: body, etag: tag, ...given }, member, writeId) =>
        byKeyOrTitle(member, given, async (name) => {
          const current = (await read(member, name, true)).siblings.find(({ deleted }) => !deleted);
          if (current === undefined || textOf(current) === undefined) throw new Error('This key holds no text.');
          const contentType = current.contentType.replace(/charset=[^;]*/i, 'charset=utf-8');
          return put(
            member,
            name,
            body,
            { contentType, before: textOf(current) },
            { 'if-match': tag, 'idempotency-key': writeId },
          );
        }),
      ),
    }),
    tool('patch', CHANGES, {
      description:
        'Changes fields of a row. Use "add" for stock and other counts, so that concurrent changes add up. A failed call that you repeat unchanged counts once. "belowQuorum" means that the change is saved, and reaches offline devices later.',
      input: {
        bucket,
        key,
        set: v.optional(v.record(v.string(), v.unknown())),
        unset: v.optional(v.array(v.string())),
        add: v.optional(v.record(v.string(), v.number())),
        etag: v.optional(etag),
      },
      run: retriable(({ set = {}, unset = [], add = {}, etag: tag, ...given }, member, writeId) =>
        byKeyOrTitle(member, given, async (name) => {
          const { warnings, ...changes } = await resolveChanges(member, name, {
            fields: [
              ...Object.entries(set).map(([field, value]) => ({ field, to: JSON.stringify(value) })),
              ...unset.map((field) => ({ field, to: null })),
            ],
            add: Object.entries(add).map(([field, amount]) => ({ field, amount: JSON.stringify(amount) })),
          });
          const headers = { 'if-match': tag, 'idempotency-key': writeId };
          const request = { method: 'PATCH', headers, body: patchBody(changes) };
          try {
            return { ...(await write(member, name, request)), warnings };
          } catch (error) {
            if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
            return { ...(await write(member, name, { ...request, query: { w: 'any' } })), belowQuorum: true, warnings };
          }
        }),
      ),
    }),
  ];
}

function tool<Entries extends v.ObjectEntries>(
  name: string,
  annotations: ToolAnnotations,
  declared: {
    readonly description: string;
    readonly input: Entries;
    readonly run: (
      input: v.InferOutput<v.StrictObjectSchema<Entries, undefined>>,
      session: Session,
      signal: AbortSignal,
    ) => Promise<unknown>;
  },
): Tool {
  const advice = `is an unknown argument. Remove it; the arguments are ${Object.keys(declared.input).join(', ')}`;
  const inputSchema = portableSchema(
    v.strictObject(declared.input, ({ expected, received, message }) =>
      expected === 'never' ? `${received} ${advice}` : message,
    ),
  );
  const run = declared.run as Tool['run'];
  return {
    name,
    description: declared.description,
    inputSchema,
    annotations,
    async run(input, session, signal) {
      const given = input as { readonly bucket?: string };
      const bucket = session.bucketOf.get(given.bucket ?? '');
      return run(bucket === undefined ? given : { ...given, bucket }, session, signal);
    },
  };
}

/** Omits `propertyNames`, which some assistants refuse. It would only say that keys are strings. */
function portableSchema(schema: v.GenericSchema): StandardSchemaWithJSON {
  const { jsonSchema, ...standard } = toStandardJsonSchema(schema)['~standard'];
  const libraryOptions = {
    overrideSchema: ({ jsonSchema: { propertyNames: _, ...rest } }) => rest,
  } satisfies ConversionConfig;
  const input: typeof jsonSchema.input = (options) => jsonSchema.input({ ...options, libraryOptions });
  return { '~standard': { ...standard, jsonSchema: { ...jsonSchema, input } } };
}

/** Makes a read fail if its answer has a gap that the assistant has not accepted. */
function whole<Input extends Acceptance>(
  run: (input: Omit<Input, keyof Acceptance>, session: Session) => Promise<Marks>,
): (input: Input, session: Session) => Promise<Marks> {
  return async ({ allowStale, allowPartial, ...input }, session) => {
    const answer = await run(input, session);
    await requireAccepted(session, answer, { allowStale: allowPartial === true || allowStale, allowPartial });
    return answer;
  };
}

async function requireAccepted({ team }: Session, marks: Marks, options: Acceptance): Promise<void> {
  const refusal = await gapError(team, marks, options, ({ kind }) =>
    kind === 'stale' ? 'allowStale: true' : 'allowPartial: true',
  );
  if (refusal !== undefined) throw jobError(refusal);
}

function pathOf({ bucket, key: name }: KeyName): string {
  return at('buckets', bucket, 'keys', name);
}

/** @param allowStale Returns what the reachable devices have if no quorum answers. */
async function read(session: Session, name: KeyName, allowStale = false): Promise<ReadResult> {
  const request = { path: pathOf(name), headers: { accept: 'application/json' } };
  try {
    return await session.client.json<ReadResult>(request);
  } catch (error) {
    if (!(error instanceof CliError) || error.api?.code !== 'QUORUM_UNREACHABLE') throw error;
    const { silent } = JSON.parse(error.api.body) as ApiErrorBody;
    await requireAccepted(session, { maybeStale: true, away: silent }, { allowStale });
    return { ...(await session.client.json<ReadResult>({ ...request, query: { r: 'one' } })), maybeStale: true };
  }
}

/** Withholds the tag from a partial text, so that `replace` cannot drop what the assistant has not seen. */
function excerptOf({ siblings, etag, maybeStale, movedTo }: ReadResult, offset: number): object {
  const texts = siblings.map(textOf);
  const end = offset + Math.floor(TEXT_CHARS_MAX / siblings.length);
  const isCut = texts.some((one) => one !== undefined && one.length > end);
  return {
    siblings: siblings.map(({ deleted, contentType, file, writtenByPerson, writtenByName, writtenAt }, index) => ({
      ...(deleted ? { deleted } : { contentType: file?.contentType ?? contentType, size: file?.size }),
      text: texts[index]?.slice(offset, end),
      writtenBy: writtenByPerson ?? writtenByName,
      writtenAt,
    })),
    ...(isCut ? { nextOffset: end } : offset === 0 && { etag }),
    maybeStale,
    movedTo,
  };
}

/** `undefined` for a deletion, a binary value and a file in parts. */
function textOf({ value, encoding, text: decoded, file }: Sibling): string | undefined {
  if (file !== undefined) return undefined;
  return decoded?.value ?? (encoding === 'utf8' ? (value ?? undefined) : undefined);
}
