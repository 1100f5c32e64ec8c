/** The call registry: the calls of all features, and what their handlers need from the member. */
import { ACCESS_CALLS, type AccessHost } from '../access/calls.ts';
import { BACKUP_CALLS, type BackupHost } from '../backup/calls.ts';
import { DAILY_BACKUP_CALLS } from '../backup/daily/calls.ts';
import { COLUMN_CALLS, type ColumnsHost } from '../columns/calls.ts';
import type { CallName } from '../contract/index.ts';
import { COUNT_CALLS } from '../counts/calls.ts';
import { DEVICE_CALLS, type DeviceHost } from '../device/calls.ts';
import { EDITING_CALLS, type EditingHost } from '../editing/calls.ts';
import type { Call } from '../engine/call.ts';
import { EXPORT_CALLS, type ExportsHost } from '../exports/calls.ts';
import { FILE_CALLS, type FilesHost } from '../files/calls.ts';
import { LOCAL_CALLS, type LocalHost } from '../files/local/calls.ts';
import { HISTORY_CALLS } from '../history/calls.ts';
import { ID_CALLS } from '../ids/calls.ts';
import { IMPORT_CALLS, type ImportsHost } from '../imports/calls.ts';
import { LINK_CALLS, type LinksHost } from '../links/calls.ts';
import { JOB_CALLS, type JobsHost } from '../jobs/calls.ts';
import { MIRROR_CALLS, type MirrorHost } from '../mirror/calls.ts';
import { RECORD_CALLS, type RecordsHost } from '../records/calls.ts';
import { REMINDER_CALLS, type RemindersHost } from '../reminders/calls.ts';
import { SEARCH_CALLS, type SearchHost } from '../search/calls.ts';
import { SHEET_CALLS, type SheetsHost } from '../sheets/calls.ts';
import { STATUS_CALLS, type StatusHost } from '../status/calls.ts';
import { TEAM_CALLS, type TeamHost } from '../team/calls.ts';
import { TEAM_COPY_CALLS, TEAM_LIST_CALLS, type TeamsHost } from '../teams/calls.ts';
import { TRASH_CALLS, type TrashHost } from '../trash/calls.ts';

/** A host's `session` holds the services that exist only in a team. Reading it without a team throws `NO_TEAM`. */
export type CallHost = AccessHost &
  BackupHost &
  ColumnsHost &
  DeviceHost &
  EditingHost &
  ExportsHost &
  FilesHost &
  ImportsHost &
  LinksHost &
  LocalHost &
  MirrorHost &
  JobsHost &
  RecordsHost &
  RemindersHost &
  SearchHost &
  SheetsHost &
  StatusHost &
  TeamHost &
  TeamsHost &
  TrashHost;

const DECLARED = {
  ...RECORD_CALLS,
  ...COUNT_CALLS,
  ...COLUMN_CALLS,
  ...REMINDER_CALLS,
  ...HISTORY_CALLS,
  ...TRASH_CALLS,
  ...JOB_CALLS,
  ...FILE_CALLS,
  ...EDITING_CALLS,
  ...MIRROR_CALLS,
  ...LOCAL_CALLS,
  ...ID_CALLS,
  ...SEARCH_CALLS,
  ...LINK_CALLS,
  ...BACKUP_CALLS,
  ...DAILY_BACKUP_CALLS,
  ...EXPORT_CALLS,
  ...SHEET_CALLS,
  ...IMPORT_CALLS,
  ...TEAM_CALLS,
  ...ACCESS_CALLS,
  ...TEAM_LIST_CALLS,
  ...TEAM_COPY_CALLS,
  ...DEVICE_CALLS,
  ...STATUS_CALLS,
};

/** If a call is in the contract but no feature declares it, the compiler names the missing property here. */
type SchemaOf<Name extends CallName> = Pick<typeof DECLARED, CallName>[Name]['params'];

export const CALLS: { readonly [Name in CallName]: Call<Name, CallHost, SchemaOf<Name>> } = DECLARED;

export function isCallName(name: unknown): name is CallName {
  return typeof name === 'string' && Object.hasOwn(CALLS, name);
}

export const CALL_NAMES: readonly CallName[] = Object.keys(CALLS).filter(isCallName);
export const PHONE_CALL_NAMES: readonly CallName[] = CALL_NAMES.filter((name) => CALLS[name].phone !== undefined);
