/** Calls that report on this member's health, and that repair its replicas. */
import * as v from 'valibot';
import { DISK_REFUSES_WRITES } from '../../contract/api-error.ts';
import type { Safety, Status } from '../../contract/index.ts';
import { ownCommand } from '../../base/device/own-command.ts';
import { execute } from '../../base/engine/outcomes.ts';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import { bucket, integer, KEYS_LIMIT_MAX, noParams, optional, pageLimit } from '../../base/formats/schemas.ts';
import type { ActivityLog } from './activity.ts';
import { memberReport, type ReportSource } from './member-report.ts';
import type { StatusSource } from './status.ts';
import { listUnsyncedChanges } from './unsynced-changes.ts';

export type StatusHost = StatusSource &
  ReportSource & { readonly activity: Pick<ActivityLog, 'page'>; status(): Status };

// The HTTP bodies leave out phrases, which are for the window only. `JSON.stringify` omits undefined fields.
export const STATUS_CALLS = defineCalls<StatusHost>()({
  status: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/status',
      summary: 'Read the status of this member',
      body: ({ windowKeys: _, ...status }) => ({
        ...status,
        closing: { ...status.closing, phrases: undefined },
        safety: { ...status.safety, phrases: undefined },
        warningPhrases: undefined,
      }),
    },
    phone: ({ windowKeys: _, ...status }, { name, isReadOnly }) => ({
      ...withoutSetup(status),
      teamAccess: { ...status.teamAccess, kept: 0, ...(isReadOnly && { own: 'reader' }) },
      phone: { name },
    }),
    handle: (host) => host.status(),
  },
  unsyncedChanges: { needs: 'reader', params: noParams, handle: (host) => listUnsyncedChanges(engineOf(host)) },
  commandLine: { needs: 'reader', params: noParams, handle: (host) => ({ ...ownCommand(), dataDir: host.dataDir }) },
  doctor: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/doctor',
      summary: 'Diagnose connection problems',
      body: (report) => ({ ...report, findings: report.findings.map((one) => ({ ...one, phrases: undefined })) }),
    },
    handle: memberReport,
  },
  activity: {
    needs: 'reader',
    params: v.strictObject({ after: optional(integer(0)), limit: optional(pageLimit), all: optional(v.boolean()) }),
    http: {
      method: 'GET',
      path: '/v1/activity',
      summary: 'List recent writes and events',
      query: { after: 'number', limit: 'number', all: 'boolean' },
    },
    handle(host, { after = 0, limit = KEYS_LIMIT_MAX, all = false }) {
      engineOf(host); // Throws without a team.
      return host.activity.page({ after, limit, all });
    },
  },
  repair: {
    needs: 'reader',
    params: v.strictObject({ bucket: optional(bucket) }),
    http: {
      method: 'POST',
      path: '/v1/repair',
      summary: 'Compare and repair replicas with every live member',
      query: { bucket: 'text' },
    },
    async handle(host, scope) {
      const report = await execute(engineOf(host), { kind: 'repair', ...scope }, 'repaired');
      const { partitions, exchanged, differing, repaired, leftOut } = report;
      return { partitions, exchanged, differing, repaired, ...(leftOut && { leftOut }) };
    },
  },
});

/**
 * Hides this computer's paths and addresses from a phone. Warnings are hidden too: they contain paths, and can only be
 * acted on at the computer.
 */
function withoutSetup({ setAside: _, warningPhrases: __, backup: ___, ...status }: Status): Status {
  const { access, closing, safety, disk } = status;
  return {
    ...status,
    dataDir: '',
    listen: [],
    access: { http: null, key: { file: '', mode: null, isProtected: access.key.isProtected, protectedBy: null } },
    warnings: [],
    ...(closing.verdict === 'unstored' && { closing: withoutDetail(closing) }),
    ...(safety.verdict === 'unstored' && { safety: withoutDetail(safety) }),
    ...(disk.readOnly !== null && {
      disk: { ...disk, readOnly: DISK_REFUSES_WRITES },
      closing: { ...closing, detail: DISK_REFUSES_WRITES },
      safety: { ...safety, detail: DISK_REFUSES_WRITES },
    }),
  };
}

function withoutDetail<T extends Safety>(said: T): T {
  return { ...said, detail: '', ...(said.phrases && { phrases: { words: said.phrases.words } }) };
}
