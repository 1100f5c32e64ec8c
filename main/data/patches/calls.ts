/** The calls that change fields of a record, and that resolve labels and titles for programs. */
import { randomUUID } from 'node:crypto';
import * as v from 'valibot';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { bucket, context, optionalFlag, keyName, list, optional, writeOptions } from '../../base/formats/schemas.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Params, PatchResult, ReadResult } from '../../contract/index.ts';
import { withField } from '../../shared/fields/record.ts';
import { readForWrite, readOptionsOf } from '../../shared/reads.ts';
import { amendRecord } from '../records/disputes/amend.ts';
import { titleOfRow } from '../../shared/meaning/rows.ts';
import { defaultsOf, withFields } from '../../shared/columns/auto-values.ts';
import { type ActorHost, autoContext } from '../columns/auto-context.ts';
import { readPeriods, readSchema } from '../columns/schemas.ts';
import { hasAddition } from '../counts/add.ts';
import type { CountsHost } from '../counts/calls.ts';
import { toAddition } from '../counts/counts.ts';
import type { WriteHost } from '../files/calls.ts';
import { movePortsOf } from '../moves/ports.ts';
import { readRowTitles } from '../queries/row-titles.ts';
import { namedKeys, recordApi } from '../records/calls.ts';
import {
  compareWithStored,
  type Comparison,
  conditions,
  hasWrite,
  isConditional,
  withTag,
} from '../records/conditions.ts';
import { fieldPatches, parseRecord, applyRecordPatch, patchWriteId } from '../records/patch.ts';
import { readRows } from '../records/record-rows.ts';
import { toTableRow } from '../../shared/table/rows.ts';
import { type LabelsHost, openReader, readChanges } from './labels.ts';

type PatchHost = WriteHost & CountsHost & LabelsHost & ActorHost;

const ADDITIONS_MAX = 64;

const changes = {
  fields: fieldPatches,
  add: optional(list(v.strictObject({ field: v.string(), amount: v.string() }), ADDITIONS_MAX)),
};

export const PATCH_CALLS = defineCalls<PatchHost>()({
  // See api/http/routes/keys.ts for the route.
  patch: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      ...writeOptions,
      ...conditions,
      ...changes,
      labels: optionalFlag,
      inConflict: optionalFlag,
      seen: optional(v.strictObject({ text: v.string(), context: v.union([v.literal(''), context]) })),
    }),
    phone: true,
    scoped: true,
    handle: (host, { labels, ...params }, _phone, grant) =>
      engineOf(host).keyOrder.run(params, async () => {
        const write = isConditional(params) ? patchIf : patchAndAdd;
        if (labels === undefined) return write(host, params);
        const reader = await openReader(host, params.bucket, labels, grant);
        const read = await readChanges(reader, params.key, params, labels);
        return { ...(await write(host, { ...params, ...read })), ...reader.report };
      }),
  },
  resolveFields: {
    needs: 'editor',
    params: v.strictObject({ ...keyName, ...changes }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/resolve-fields',
      summary: 'Resolve labels, typed values and titles without changing the record',
    },
    scoped: true,
    async handle(host, params, _phone, grant) {
      const reader = await openReader(host, params.bucket, true, grant);
      return { ...(await reader.resolve(params.key, params)), ...reader.report };
    },
  },
  // `PUT` calls it for `defaults=true`.
  fillDefaults: {
    needs: 'reader',
    params: v.strictObject({ bucket, text: v.string() }),
    scoped: true,
    async handle(host, { bucket, text }) {
      const given = parseRecord(text)?.fields;
      if (given === undefined) throw new ApiError('BAD_REQUEST', 'defaults: the value must be a JSON object');
      const engine = engineOf(host);
      const { columns } = await readSchema(engine, bucket, { withQuorum: true });
      const missing = columns.filter(({ field }) => !given.has(field));
      return { text: withFields(text, defaultsOf(missing, await autoContext(host, engine))) };
    },
  },
  rowTitles: {
    needs: 'reader',
    params: v.strictObject({ bucket, title: optional(v.string()), keys: optional(namedKeys) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/row-titles',
      summary: 'Find the rows with a title, or the titles of rows',
      isReading: true,
    },
    scoped: true,
    async handle(host, { bucket, title, keys = [] }, _phone, _grant, signal) {
      const engine = engineOf(host);
      if (title !== undefined) {
        const { titles, isComplete } = await readRowTitles({ engine, rows: host.session.rows }, bucket, signal);
        return {
          rows: titles.find(title).map((key) => ({ key, title: titles.titleOf(key) ?? title })),
          complete: isComplete,
        };
      }
      const { columns } = await readSchema(engine, bucket);
      const rows = (await readRows(engine, bucket, keys)).flatMap((row) => toTableRow(row) ?? []);
      return {
        rows: rows.map(({ key, values }) => ({ key, title: titleOfRow(key, columns, values) })),
        complete: rows.every(({ text }) => text !== undefined),
      };
    },
  },
});

/** Patches the version that the conditions were compared with. */
async function patchIf(host: PatchHost, params: Params<'patch'>): Promise<PatchResult> {
  const { ifMatch: _, ifNoneMatch: __, ifAbsent: ___, writeId = randomUUID(), ...rest } = params;
  const { bucket, key, fields, add = [] } = params;
  const engine = engineOf(host);
  const comparison = await compareWithStored(engine, params);
  const { stored, quorum, staleness, failure } = comparison;
  const own = { bucket, key, writeId: patchWriteId(writeId, fields) };
  const isRetry = async (): Promise<boolean> =>
    fields.length > 0 || params.writeId === undefined
      ? hasWrite(own, stored)
      : hasAddition(movePortsOf(openKeys(engine, { timeoutMs: params.timeoutMs })), { bucket, key }, stored, writeId);
  if (failure !== undefined && !(await isRetry())) throw failure;
  const result = await patchAndAdd(host, { ...rest, ...quorum, writeId }, comparison);
  if (result.write === undefined) return result;
  return { ...result, write: { ...(add.length > 0 ? result.write : withTag(own, result.write)), ...staleness } };
}

/** The two writes are not atomic, but a retry completes them. @param base The read that the first write builds on. */
async function patchAndAdd(
  host: PatchHost,
  { add = [], inConflict = false, ...params }: Params<'patch'>,
  base?: Comparison,
): Promise<PatchResult> {
  const { fields, seen: _, ...write } = params;
  const names = [...fields, ...add.map(toAddition)].map(({ field }) => field);
  if (new Set(names).size < names.length) throw new ApiError('BAD_REQUEST', 'add: each field only once');
  const { amended, shown = base?.shown } = inConflict
    ? await amendOrRead(host, params, names.slice(fields.length), base?.shown)
    : {};
  const api = { ...recordApi(host), ...(shown && { get: () => Promise.resolve(shown) }) };
  const periods = params.seen && (await readPeriods(engineOf(host), params.bucket));
  if (add.length === 0) return amended ?? applyRecordPatch(api, params, periods);
  const set = fields.length === 0 ? [] : (amended ?? (await applyRecordPatch(api, params, periods))).applied;
  const isFirstWrite = fields.length === 0 && amended === undefined;
  const added = await host.session.counts.add(write, add, isFirstWrite ? base?.stored : undefined);
  return { ...withDispute(added, amended), applied: [...set, ...added.applied] };
}

/** @returns The result of a patch in a conflict, or else the read of a single version, which the patch can build on. */
async function amendOrRead(
  host: PatchHost,
  params: Omit<Params<'patch'>, 'add' | 'inConflict'>,
  counts: readonly string[],
  compared: ReadResult | undefined,
): Promise<{ readonly amended?: PatchResult; readonly shown?: ReadResult }> {
  const get = { bucket: params.bucket, key: params.key, ...readOptionsOf(params) };
  const shown = compared ?? (await readForWrite(params, (choice) => recordApi(host).get({ ...get, ...choice })));
  const amended = await amendRecord({ engine: engineOf(host), self: host.session.counts.self }, params, shown, counts);
  if (amended !== undefined) return { amended };
  return shown.siblings.length < 2 ? { shown } : {};
}

/** The sibling that was added to lacks the changes of the others. */
function withDispute(added: PatchResult, amended: PatchResult | undefined): PatchResult {
  if (amended?.disputed === undefined || amended.text === null) return added;
  const sums = [...(parseRecord(added.text ?? '')?.fields ?? [])].filter(([field]) => added.applied.includes(field));
  const text = sums.reduce((source, [field, sum]) => withField(source, field, sum), amended.text);
  return { ...added, text, disputed: amended.disputed };
}
