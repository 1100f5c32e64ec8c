/** Calls for daily backups. They name paths on this device, so phones have none of them. */
import { basename } from 'node:path';
import * as v from 'valibot';
import { PASSPHRASE_CHARS_MAX, PASSPHRASE_CHARS_MIN } from '../../../../p2p/bounds.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { defineCalls } from '../../../base/engine/call.ts';
import { optionalFlag, integer, noParams, optional, text, timeoutMs } from '../../../base/formats/schemas.ts';
import { withoutPhrases } from '../../../data/jobs/calls.ts';
import { t } from '../../../shared/messages/backups.ts';
import { absolutePath, backupSource, type BackupHost } from '../calls.ts';

const KEEP_MAX = 1_000;

const passphrase = v.pipe(
  text(PASSPHRASE_CHARS_MAX),
  v.check((typed) => typed.length >= PASSPHRASE_CHARS_MIN, `at least ${PASSPHRASE_CHARS_MIN} characters`),
);

export const DAILY_BACKUP_CALLS = defineCalls<BackupHost>()({
  backups: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/backups', summary: 'Read the state of daily backups', body: withoutPhrases },
    handle: ({ backups }) => backups.state(),
  },
  setBackups: {
    needs: 'reader',
    params: v.strictObject({
      dir: optional(absolutePath),
      keep: optional(integer(1, KEEP_MAX)),
      passphrase: optional(v.nullable(passphrase)),
    }),
    http: { method: 'PUT', path: '/v1/backups', summary: 'Set up daily backups', body: withoutPhrases },
    async handle({ backups }, choice) {
      await backups.configure(choice);
      return backups.state();
    },
  },
  stopBackups: {
    needs: 'reader',
    params: noParams,
    http: { method: 'DELETE', path: '/v1/backups', summary: 'Switch daily backups off', query: {} },
    async handle({ backups }) {
      await backups.switchOff();
      return backups.state();
    },
  },
  answerPlainBackups: {
    needs: 'reader',
    params: v.strictObject({ action: v.picklist(['delete', 'keep']) }),
    http: {
      method: 'POST',
      path: '/v1/backups/plain',
      summary: 'Delete or keep the earlier unencrypted backups',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    async handle({ backups }, { action }) {
      await backups.answerPlain(action);
      return backups.state();
    },
  },
  runBackup: {
    needs: 'reader',
    params: v.strictObject({ waitMs: optional(timeoutMs) }),
    http: {
      method: 'POST',
      path: '/v1/backups/run',
      summary: 'Back up now',
      query: { waitMs: 'number' },
      body: withoutPhrases,
    },
    async handle({ backups }, { waitMs }) {
      await backups.run(waitMs);
      return backups.state();
    },
  },
  listBackups: {
    needs: 'reader',
    params: v.strictObject({ dir: optional(absolutePath) }),
    http: { method: 'GET', path: '/v1/backups/list', summary: 'List the backups in a folder', query: { dir: 'text' } },
    async handle({ backups }, { dir = backups.state().dir }) {
      if (dir === null) throw new ApiError('BAD_REQUEST', t.phrase('notSetUp'));
      return { backups: await (await import('./backup-set.ts')).listBackups(dir) };
    },
  },
  restoreBackup: {
    needs: 'editor',
    params: v.strictObject({
      ...backupSource.entries,
      dryRun: optionalFlag,
      bringBack: optionalFlag,
      fallback: optionalFlag,
    }),
    http: {
      method: 'POST',
      path: '/v1/backups/restore',
      summary: 'Merge a daily backup into the team’s data',
      errors: ['NOT_FOUND'],
    },
    handle: ({ session }, { dryRun = false, bringBack = false, fallback = false, ...backup }) =>
      session.backupRestores.restore({ name: basename(backup.file), backup, bringBack, fallback }, dryRun),
  },
});
