/** One entry for each kind of job. `contract.test.ts` checks the same rules for all of them. */
import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Job } from '../../../../../main/contract/index.ts';
import type { SessionDispatch } from '../../../../../main/server/api/socket/frames.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';

/** More than one group of keys, so that a stop leaves some. */
export const KEYS = Array.from({ length: 130 }, (_, n) => `${1_000 + n}.json`);

export interface Place {
  readonly call: SessionDispatch['call'];
  /** Has the record `{"n":1}` under each of `KEYS`. A job may also write to `${bucket}-to`, and to the other team. */
  readonly bucket: string;
  readonly otherTeam: string;
  /** An empty directory. */
  readonly dir: string;
}

export interface KindEntry {
  readonly kind: Job['kind'];
  /** Runs before the test notes the state to which an undo must return. */
  readonly prepare?: (place: Place) => Promise<unknown>;
  /** Starts a job on all keys, and does not wait for its end. The test finds the job by its kind and bucket. */
  readonly start: (place: Place) => Promise<unknown>;
  /** The keys that a complete job changes, as a multiple of `KEYS`. */
  readonly changes: number;
  /** For a kind that changes no keys: how many of them its output has. */
  readonly output?: (place: Place) => number;
}

const JSON_TYPE = 'application/json';
const COPIES = 13;

const whole = (bucket: string) => ({ bucket, key: '' });

/** The previews that wait for their start, by bucket. */
const previews = new Map<string, string>();

async function overwrite({ call, bucket }: Place, value = '{"n":2}'): Promise<void> {
  const { gets } = await call('batch', { bucket, gets: KEYS });
  await call('batch', { bucket, puts: gets.map((read) => ({ key: read.key, value, context: read.context })) });
}

export const KINDS: readonly KindEntry[] = [
  {
    kind: 'move',
    start: ({ call, bucket }) =>
      call('startMove', { items: [{ from: whole(bucket), to: whole(`${bucket}-to`), folder: true }] }),
    changes: 2,
  },
  {
    kind: 'deletion',
    prepare: ({ call, bucket }) => call('setBucket', { bucket, historyVersions: 0 }),
    start: ({ call, bucket }) => call('startDeletion', { items: [{ ...whole(bucket), folder: true }] }),
    changes: 1,
  },
  {
    kind: 'import',
    start({ call, bucket, dir }) {
      for (const key of KEYS) writeFileSync(join(dir, key), '{"n":2}');
      return call('startFileImport', { bucket, paths: [dir], onConflict: 'overwrite' });
    },
    changes: 1,
  },
  {
    kind: 'sheet-import',
    async start({ call, bucket }) {
      const { id } = await call('openSheetImport', { name: 'a.csv', bucket, dryRun: false, overwrites: true });
      const file = ['key,n', ...KEYS.map((key) => `${key},2`)].join('\n');
      return call('uploadSheet', { id, bytes: Buffer.from(file).toString('base64'), isLast: true });
    },
    changes: 1,
  },
  {
    kind: 'table-change',
    start: ({ call, bucket }) =>
      call('startTableChange', { bucket, records: KEYS.map((key) => ({ key, fields: [{ field: 'n', to: '2' }] })) }),
    changes: 1,
  },
  {
    kind: 'choice-rename',
    async prepare(place) {
      await overwrite(place, '{"n":"a"}');
      await place.call('setColumns', {
        bucket: place.bucket,
        columns: [{ field: 'n', kind: 'choice', choices: ['a'] }],
      });
    },
    start: ({ call, bucket }) => call('renameChoices', { bucket, field: 'n', renames: [{ from: 'a', to: 'b' }] }),
    changes: 1,
  },
  {
    kind: 'keep-both',
    async prepare({ call, bucket }) {
      for (let n = 2; n <= COPIES + 1; n += 1) {
        // Siblings of one millisecond have no newest one for a row to show.
        const at = Date.now();
        await soon(async () => assert.ok(Date.now() > at));
        await call('put', { bucket, key: KEYS[0], value: `{"n":${n}}`, encoding: 'utf8', contentType: JSON_TYPE });
      }
    },
    async start({ call, bucket }) {
      const { siblings } = await call('get', { bucket, key: KEYS[0] });
      const dot = siblings.find(({ value }) => value === `{"n":${COPIES + 1}}`)?.dot;
      return call('keepBoth', { bucket, key: KEYS[0], dot });
    },
    changes: COPIES / KEYS.length,
  },
  {
    kind: 'duplicate',
    start: ({ call, bucket }) => call('duplicateFolder', { bucket, title: `${bucket}-to` }),
    changes: 1,
  },
  {
    kind: 'copy',
    start: ({ call, bucket, otherTeam }) =>
      call('startTeamCopy', { team: otherTeam, bucket, folders: [''], move: true, erase: false }),
    changes: 2,
  },
  {
    kind: 'restore',
    async prepare(place) {
      const { call, bucket } = place;
      const at = new Date();
      await soon(async () => assert.ok(Date.now() > at.getTime()));
      await overwrite(place);
      const { id } = await call('previewRestore', { bucket, at: at.toISOString() });
      previews.set(bucket, (await call('awaitJob', { id })).id);
    },
    start: ({ call, bucket }) => call('runRestore', { id: previews.get(bucket) }),
    changes: 1,
  },
  {
    kind: 'backup-restore',
    async prepare(place) {
      const { call, bucket } = place;
      const { id } = await call('openBackupRestore', { name: bucket });
      const { transferId } = await call('startExport', { bucket });
      for (let isDone = false; !isDone;) {
        const part = await call('nextExport', { transferId });
        await call('uploadBackup', { id, bytes: Buffer.from(part.text).toString('base64') });
        ({ isDone } = part);
      }
      await overwrite(place);
      await call('previewBackupRestore', { id, bringBack: true });
      previews.set(bucket, (await call('awaitJob', { id })).id);
    },
    start: ({ call, bucket }) => call('runBackupRestore', { id: previews.get(bucket) }),
    changes: 1,
  },
  {
    kind: 'export',
    start: ({ call, bucket, dir }) => call('startFolderExport', { bucket, dir }),
    changes: 0,
    output: ({ dir }) => readdirSync(dir).filter((name) => KEYS.includes(name)).length,
  },
];
