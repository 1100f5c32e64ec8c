/** The call registry: the calls of all features, and what their handlers need from the member. */
import { ACCESS_CALLS, type AccessHost } from '../../team/access/calls.ts';
import { BACKUP_CALLS, type BackupHost } from '../../exchange/backup/calls.ts';
import { DAILY_BACKUP_CALLS } from '../../exchange/backup/daily/calls.ts';
import { CHANGE_CALLS, type ChangesHost } from '../../data/changes/calls.ts';
import { COLUMN_CALLS, type ColumnsHost } from '../../data/columns/calls.ts';
import { INBOX_CALLS, type InboxHost } from '../../data/inbox/calls.ts';
import { COMMENT_CALLS, type CommentsHost } from '../../data/comments/calls.ts';
import type { Access, CallName } from '../../contract/index.ts';
import { COUNT_CALLS, type CountsHost } from '../../data/counts/calls.ts';
import { DEVICE_CALLS, type DeviceHost } from '../../base/device/calls.ts';
import { EDITING_CALLS, type EditingHost } from '../../exchange/working-copies/calls.ts';
import type { Call } from '../../base/engine/call.ts';
import { ENCRYPTION_CALLS, type EncryptionHost } from '../encryption/calls.ts';
import { EXPORT_CALLS, type ExportsHost } from '../../exchange/exports/calls.ts';
import { FILE_TEXT_CALLS, type FileTextHost } from '../../exchange/file-text/calls.ts';
import { FILE_CALLS, type FilesHost } from '../../data/files/calls.ts';
import { LOCAL_CALLS, type LocalHost } from '../../data/files/local/calls.ts';
import { EXPIRY_CALLS, type ExpiryHost } from '../../data/expiry/calls.ts';
import { FOLDER_CALLS, type FoldersHost } from '../../data/folders/calls.ts';
import { HISTORY_CALLS, type RestoresHost } from '../../data/history/calls.ts';
import { ID_CALLS } from '../../data/ids/calls.ts';
import { DUPLICATE_CALLS, type DuplicatesHost } from '../../exchange/duplicates/calls.ts';
import { IMPORT_CALLS, type ImportsHost } from '../../exchange/imports/calls.ts';
import { LINK_CALLS, type LinksHost } from '../../data/links/calls.ts';
import { BULK_CALLS, type BulkHost } from '../../data/bulk/calls.ts';
import { JOB_CALLS, type JobsHost } from '../../data/jobs/calls.ts';
import { MIRROR_CALLS, type MirrorHost } from '../../exchange/mirror/calls.ts';
import { PEOPLE_CALLS, type PeopleHost } from '../../data/people/calls.ts';
import { PATCH_CALLS } from '../../data/patches/calls.ts';
import { QUERY_CALLS } from '../../data/queries/calls.ts';
import { RECORD_CALLS, type RecordsHost } from '../../data/records/calls.ts';
import { REMINDER_CALLS, type RemindersHost } from '../../data/reminders/calls.ts';
import { ROW_ORDER_CALLS } from '../../data/row-order/calls.ts';
import { SEARCH_CALLS, type SearchHost } from '../../data/search/calls.ts';
import { SHEET_CALLS, type SheetsHost } from '../../exchange/sheets/calls.ts';
import { STATUS_CALLS, type StatusHost } from '../status/calls.ts';
import { TEAM_CALLS, type TeamHost } from '../../team/calls.ts';
import { TEAM_COPY_CALLS, TEAM_LIST_CALLS, type TeamsHost } from '../../exchange/other-teams/calls.ts';
import { checkParams } from '../../base/formats/schemas.ts';
import { TOKEN_CALLS, type TokensHost } from './tokens/calls.ts';
import { TRASH_CALLS, type TrashHost } from '../../data/trash/calls.ts';

/** A host's `session` holds the services that exist only in a team. Reading it without a team throws `NO_TEAM`. */
export type CallHost = AccessHost &
  BackupHost &
  ChangesHost &
  ColumnsHost &
  CommentsHost &
  InboxHost &
  DeviceHost &
  EditingHost &
  EncryptionHost &
  ExportsHost &
  FilesHost &
  FileTextHost &
  FoldersHost &
  ExpiryHost &
  DuplicatesHost &
  ImportsHost &
  LinksHost &
  LocalHost &
  MirrorHost &
  JobsHost &
  BulkHost &
  PeopleHost &
  RecordsHost &
  CountsHost &
  RemindersHost &
  RestoresHost &
  SearchHost &
  SheetsHost &
  StatusHost &
  TeamHost &
  TeamsHost &
  TokensHost &
  TrashHost;

const DECLARED = {
  ...RECORD_CALLS,
  ...PATCH_CALLS,
  ...CHANGE_CALLS,
  ...COUNT_CALLS,
  ...COLUMN_CALLS,
  ...QUERY_CALLS,
  ...ROW_ORDER_CALLS,
  ...FOLDER_CALLS,
  ...EXPIRY_CALLS,
  ...REMINDER_CALLS,
  ...COMMENT_CALLS,
  ...INBOX_CALLS,
  ...HISTORY_CALLS,
  ...TRASH_CALLS,
  ...BULK_CALLS,
  ...JOB_CALLS,
  ...FILE_CALLS,
  ...FILE_TEXT_CALLS,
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
  ...DUPLICATE_CALLS,
  ...IMPORT_CALLS,
  ...TEAM_CALLS,
  ...PEOPLE_CALLS,
  ...ACCESS_CALLS,
  ...TEAM_LIST_CALLS,
  ...TEAM_COPY_CALLS,
  ...DEVICE_CALLS,
  ...ENCRYPTION_CALLS,
  ...TOKEN_CALLS,
  ...STATUS_CALLS,
};

/** If a call is in the contract but no feature declares it, the compiler names the missing property here. */
type SchemaOf<Name extends CallName> = Pick<typeof DECLARED, CallName>[Name]['params'];

export const CALLS: { readonly [Name in CallName]: Call<Name, CallHost, SchemaOf<Name>> } = DECLARED;

/** The JSON of one call's parameters, over HTTP or a WebSocket. It fits a move of 100,000 keys of 130 bytes each. */
export const CALL_BYTES_MAX = 32 * 1024 * 1024;

export function isCallName(name: unknown): name is CallName {
  return typeof name === 'string' && Object.hasOwn(CALLS, name);
}

/** @throws ApiError `BAD_REQUEST` if the access depends on parameters that are invalid. */
export function neededAccess<C extends CallName>(name: C, params: unknown): Access {
  const call: (typeof CALLS)[C] = CALLS[name];
  const { needs } = call;
  return typeof needs === 'string' ? needs : needs(checkParams(call.params, params));
}

export const CALL_NAMES: readonly CallName[] = Object.keys(CALLS).filter(isCallName);
export const PHONE_CALL_NAMES: readonly CallName[] = CALL_NAMES.filter((name) => CALLS[name].phone !== undefined);
