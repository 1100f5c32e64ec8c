/** Calls that move, duplicate and delete keys and folders, and that change many records. */
import * as v from 'valibot';
import type { Keys } from '../../base/engine/keys.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, MoveItem } from '../../contract/index.ts';
import { defineCalls } from '../../base/engine/call.ts';
import { bucket, optionalFlag, hexId, keyName, list, optional, prefix } from '../../base/formats/schemas.ts';
import { internalBucket } from '../../base/formats/internal-buckets.ts';
import type { JobRunner, Jobs } from '../../base/runtime/jobs.ts';
import { choiceRenames } from '../columns/validation.ts';
import type { ExpiryPorts } from '../expiry/scan.ts';
import { expiryWarnings } from '../expiry/warnings.ts';
import { isLive } from '../../base/formats/versions.ts';
import { t } from '../../shared/messages/errors.ts';
import { withoutPaths, withoutPhrases } from '../jobs/calls.ts';
import { type MovingKeys, unusedKey } from '../moves/index.ts';
import { type LabelsHost, readRecordChanges } from '../patches/labels.ts';
import type { Bulk } from './bulk.ts';
import type { ChoiceRenames } from './choice-rename.ts';
import { recordChange, startTableChange, type TableChangeState } from './table-change.ts';

export interface BulkHost {
  readonly session: {
    readonly bulk: Bulk;
    readonly moves: MovingKeys;
    readonly jobs: Jobs;
    readonly expiry: ExpiryPorts;
    readonly choiceRenames: ChoiceRenames;
    readonly tableChanges: JobRunner<TableChangeState>;
  };
}

const ITEMS_MAX = 100_000;
const EMPTY_KEY = 'a key is empty only with "folder"';

const place = v.strictObject({
  bucket: v.pipe(
    bucket,
    v.check((name) => internalBucket(name) === undefined, 'this bucket is reserved for Ringleaf itself'),
  ),
  key: prefix,
});
const moveItem = v.pipe(
  v.strictObject({ from: place, to: place, folder: optionalFlag }),
  v.check(({ from, to, folder }) => folder === true || (from.key !== '' && to.key !== ''), EMPTY_KEY),
);
const deletionItem = v.pipe(
  v.strictObject({ ...place.entries, folder: optionalFlag }),
  v.check(({ key, folder }) => folder === true || key !== '', EMPTY_KEY),
);

export const BULK_CALLS = defineCalls<BulkHost & LabelsHost>()({
  move: {
    needs: 'editor',
    params: moveItem,
    http: {
      method: 'POST',
      path: '/v1/move',
      summary: 'Move a key or a folder, and wait for the result',
      errors: ['NOT_FOUND', 'KEY_EXISTS', 'HAS_SIBLINGS'],
    },
    async handle({ session: { bulk, expiry } }, item) {
      const started = await bulk.startMove([item]);
      const { id, done, relinked, linksIncomplete, attachmentsLeft, unindexed, failures } = await bulk.awaitMoveResult(
        started.id,
      );
      return {
        moved: done,
        relinked,
        ...(linksIncomplete && { linksIncomplete }),
        ...(attachmentsLeft && { attachmentsLeft }),
        ...(unindexed && { unindexed }),
        failures: failures.map(({ phrase: _, ...failure }) => failure),
        job: id,
        ...(await expiryWarnings(expiry, enteredBuckets([item]))),
      };
    },
  },
  startMove: {
    needs: 'editor',
    params: v.strictObject({ items: list(moveItem, ITEMS_MAX) }),
    http: {
      method: 'POST',
      path: '/v1/moves',
      summary: 'Start moving keys and folders',
      errors: ['NOT_FOUND', 'KEY_EXISTS', 'HAS_SIBLINGS'],
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: async ({ session: { bulk, expiry } }, { items }) => ({
      ...(await expiryWarnings(expiry, enteredBuckets(items))),
      ...(await bulk.startMove(items)),
    }),
  },
  startDeletion: {
    needs: 'editor',
    params: v.strictObject({ items: list(deletionItem, ITEMS_MAX), withPictures: optionalFlag }),
    http: {
      method: 'POST',
      path: '/v1/deletions',
      summary: 'Start deleting keys and folders',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: (host, { items, withPictures }) => host.session.bulk.startDeletion(items, withPictures),
  },
  previewDeletion: {
    needs: 'reader',
    params: v.strictObject({ items: list(deletionItem, ITEMS_MAX) }),
    phone: true,
    handle: (host, { items }) => host.session.bulk.previewDeletion(items),
  },
  startTableChange: {
    needs: 'editor',
    params: v.strictObject({
      bucket: place.entries.bucket,
      records: list(recordChange, ITEMS_MAX),
      more: optionalFlag,
      labels: optionalFlag,
      id: optional(hexId(16)),
    }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/changes',
      summary: 'Start changing, creating and deleting many records',
      query: { labels: 'boolean' },
      hasBody: true,
      defaults: { labels: false },
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    phone: withoutPaths,
    async handle(host, params) {
      const { records, ...report } = await readRecordChanges(host, params);
      const { id } = await startTableChange(host.session.tableChanges, { ...params, records });
      return { ...(await host.session.jobs.use(id)), ...report };
    },
  },
  renameChoices: {
    needs: 'editor',
    params: v.strictObject({ bucket: place.entries.bucket, field: v.string(), renames: choiceRenames }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/choice-renames',
      summary: 'Start renaming choices of a column',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: async ({ session }, params) => session.jobs.use(await session.choiceRenames.start(params)),
  },
  duplicate: {
    needs: 'editor',
    params: v.strictObject(keyName),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/duplicate',
      summary: 'Copy a key to an unused name',
      errors: ['NOT_FOUND', 'HAS_SIBLINGS', 'KEY_EXISTS'],
      query: {},
    },
    phone: true,
    handle: (host, name) => duplicate(host.session.moves, name),
  },
  keepTitle: {
    needs: 'editor',
    params: v.strictObject(keyName),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/keep-title',
      summary: 'Keep the current key of a record that was moved twice',
      query: {},
    },
    phone: true,
    async handle(host, name) {
      await host.session.bulk.keepTitle(name);
      return {};
    },
  },
});

function enteredBuckets(items: readonly MoveItem[]): readonly string[] {
  return items.flatMap(({ from, to }) => (from.bucket === to.bucket ? [] : [to.bucket]));
}

async function duplicate(keys: Keys, name: KeyName): Promise<KeyName> {
  const [original, ...others] = (await keys.read(name)).siblings.filter(isLive);
  if (original === undefined) throw new ApiError('NOT_FOUND', t.phrase('noSuchRecord'));
  if (others.length > 0) throw new ApiError('HAS_SIBLINGS', t.phrase('mergeBeforeDuplicate'));
  const copy = await unusedKey(keys, name);
  await keys.write({ ...copy, value: original.value, contentType: original.contentType });
  return copy;
}
