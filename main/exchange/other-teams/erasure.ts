/** The last step of a move that erases: it empties the records that it has deleted from the source's Trash. */
import { covers, type HistoryOutcome, type ReadSibling } from '../../../p2p/index.ts';
import { ApiError, errorWithPhrase } from '../../contract/api-error.ts';
import { groupsOf, HISTORY_BYTES } from '../../base/engine/groups.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import { covering, dotOf, isDeparture, isIn, isLive } from '../../base/formats/versions.ts';
import type { KeyFailure } from '../../base/runtime/job-progress.ts';
import { type JobFolder, STOPPED } from '../../base/runtime/job.ts';
import { hasDeparted, locate, stillArriving } from '../../data/moves/index.ts';
import { markersOf } from '../../data/trash/markers.ts';
import { deletedRecordsIn, type TrashItem } from '../../data/trash/trash-items.ts';
import { t } from '../../shared/messages/teams.ts';
import { keyNameOf } from '../../shared/same-key.ts';
import { isOneOffline } from '../exports/source.ts';
import { type MovedRecord, readAsMoved, readMoved } from './moved-records.ts';
import type { CopyTeam, MoveTeams } from './ports.ts';

/** `undeleted`: the move has logged the record, but not deleted it. `gone`: the source has nothing left to erase. */
type Finding = TrashItem | KeyFailure | 'undeleted' | 'gone';

/**
 * Can be repeated. A stop does not interrupt it, because the records that have moved must not stay readable.
 * @returns A failure for each deleted record that stays readable.
 */
export async function eraseMoved(
  teams: MoveTeams,
  job: JobFolder,
  signal: AbortSignal,
): Promise<{ readonly erased: number; readonly failures: readonly KeyFailure[] }> {
  const { source } = teams;
  const keys = openKeys(source.engine, { batched: true });
  const find = (record: MovedRecord): Promise<Finding> =>
    findErasable(teams, keys, record).catch((error: unknown) => {
      const { code, message, phrase } = errorWithPhrase(error);
      return { key: record.key, error: new ApiError(code, t.phrase('notErased', { reason: phrase ?? message })) };
    });
  const findings: Finding[] = [];
  for (const group of groupsOf(await readMoved(job), () => HISTORY_BYTES)) {
    findings.push(...(await Promise.all(group.map(find))));
    if (signal.reason !== STOPPED) signal.throwIfAborted();
  }
  const items = findings.filter((one) => typeof one === 'object' && 'versions' in one);
  if (items.length > 0) await source.emptyings.start(markersOf(items));
  return {
    erased: items.length + findings.filter((one) => one === 'gone').length,
    failures: findings.filter((one) => typeof one === 'object' && 'error' in one),
  };
}

/** @throws ApiError if erasing would remove something that the target lacks. */
async function findErasable(teams: MoveTeams, keys: Keys, record: MovedRecord): Promise<Finding> {
  const name = keyNameOf(record);
  const history = await keys.history(name);
  const { siblings, versions } = history;
  if (siblings.some(({ dot }) => dot === record.dot)) return 'undeleted';
  if (!covers(covering(siblings), dotOf(record.dot)) && isOneOffline(teams.source.engine))
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('offline'));
  const deletion = siblings.find(({ writeId }) => writeId === record.writeId);
  if (deletion === undefined && !versions.some(({ dot }) => dot === record.dot)) return 'gone';
  if (!(await holds(await teams.openTarget(), record))) throw new ApiError('NOT_FOUND', t.phrase('missingInTarget'));
  // A history keeps no deletion. Once another record has taken the key, only a mark shows that this one has left.
  const isOwnDeletion = deletion
    ? !hasUnseenEdit(history, deletion)
    : hasDeparted(await locate(keys, { ...name, origin: record.origin }));
  const items = isOwnDeletion ? await deletedRecordsIn(keys, name, history) : [];
  const item = items.find(({ dots }) => dots.includes(deletion?.dot ?? record.dot));
  if (item === undefined) throw new ApiError('CHANGED_MEANWHILE', t.phrase('editedMeanwhile'));
  // Without the key's whole move log, the item names no version.
  if (item.versions.every(({ context }) => context.upper.size === 0)) throw stillArriving();
  return item;
}

/** Whether the target has the moved content, and has not deleted its copy. It may have edited or renamed it. */
async function holds(target: CopyTeam, record: MovedRecord): Promise<boolean> {
  const { siblings } = await openKeys(target.engine, { batched: true }).read(keyNameOf(record.copy));
  return siblings.some((one) => isLive(one) || isDeparture(one)) && (await readAsMoved(target, record)) !== undefined;
}

/** Whether somebody else has deleted an edit that the move's deletion had not seen. */
function hasUnseenEdit({ siblings, versions }: HistoryOutcome, deletion: ReadSibling): boolean {
  const others = covering(siblings.filter((one) => one !== deletion));
  return versions.some((one) => isLive(one) && isIn(others, one) && !isIn(deletion.past, one));
}
