/**
 * Converts the jobs whose record has no `layout`. The journal comes first and the record last, so a conversion that a
 * crash interrupts is repeated. An unreadable record stays as it is, with its files.
 */
import * as v from 'valibot';
import { JOB_LAYOUT } from '../base/runtime/job.ts';
import { listSavedJobs } from '../base/runtime/jobs.ts';
import { savedFile, savedValueOrUndefined } from '../base/runtime/saved.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { migrateJournal, NO_TABLE_COUNTS } from './journal.ts';

const RECORD = v.looseObject({
  format: v.number(),
  layout: v.optional(v.number()),
  team: v.string(),
  status: v.string(),
  state: v.looseObject({}),
});
const info = v.looseObject({ id: v.string(), state: v.string(), error: v.optional(v.unknown()) });

/** The record of an import of release 0.3. */
const IMPORT_RECORD = v.pipe(
  v.looseObject({ format: v.literal(1), team: v.string(), startedAt: v.number(), info }),
  v.transform(({ format, team, startedAt, info: { id: _, state, error, ...report }, ...options }): unknown => ({
    format,
    team,
    startedAt,
    status: state === 'importing' ? 'running' : state,
    error,
    state: { ...report, ...options },
  })),
  RECORD,
);

/** The record of a copy to another team of release 0.3. */
const COPY_RECORD = v.pipe(
  v.looseObject({ version: v.literal(1), sourceTeamId: v.string(), startedAt: v.number(), info }),
  v.transform(({ version, sourceTeamId, startedAt, info: { id: _, state, error, ...report }, ...rest }): unknown => ({
    format: version,
    team: sourceTeamId,
    startedAt,
    status: state === 'copying' || state === 'removing' ? 'running' : state,
    error,
    state: { ...report, ...rest, phase: state === 'removing' ? state : 'copying' },
  })),
  RECORD,
);
const ANY_RECORD = v.union([RECORD, IMPORT_RECORD, COPY_RECORD]);

/** By kind, the values of the fields that the state of an earlier release lacks. */
const STATE_DEFAULTS = new Map<string, object>([
  // Earlier releases replaced the team's versions, and an interrupted import finishes the same way.
  ['import', { onConflict: 'overwrite' }],
  // The reading of a workbook changed in 0.8 and in 0.9.
  ['sheet-import', { readsMarkup: false, checksRange: false }],
  ['table-change', NO_TABLE_COUNTS],
]);

/** @returns The folders of the jobs that are current except for their record, which could not be written. */
export async function migrateJobs({ files, log }: Scope): Promise<ReadonlySet<string>> {
  const checked = new Set<string>();
  const warn = (error: unknown): undefined => void log('warn', 'A job could not be migrated.', { err: error });
  for (const { kind, folder, record: path } of await listSavedJobs(files.dir, warn)) {
    const file = savedFile(files, path, { schema: ANY_RECORD });
    const record = savedValueOrUndefined(await file.read());
    if (record === undefined || record.layout !== undefined) continue;
    try {
      await migrateJournal({ files, folder }, kind);
      // The kind's schema still refuses a record that needs the write below.
      checked.add(folder);
      // Every import now makes folders, and an unknown field would appear in its report.
      const { makesFolders: _, ...state } = record.state;
      await file.write({ ...record, layout: JOB_LAYOUT, state: { ...STATE_DEFAULTS.get(kind), ...state } });
      checked.delete(folder);
    } catch (error) {
      warn(error);
    }
  }
  return checked;
}
