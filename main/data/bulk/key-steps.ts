/** The work of a job on one key. Each function can be repeated after a restart. */
import { asLastChanged, type ReadSibling } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { JobRequest, KeyName } from '../../contract/index.ts';
import { expiredVersions } from '../expiry/restored.ts';
import { updateIdsAt } from '../ids/ids.ts';
import { type NotePictures, withNoteId } from '../links/note-pictures.ts';
import { isLive } from '../../base/formats/versions.ts';
import { t } from '../../shared/messages/errors.ts';
import { hasCode } from '../../shared/reads.ts';
import { hasArrivedFrom, moveKey, type MoveOptions, cameFrom, revive, resolveRecordOrigin } from '../moves/index.ts';
import { DELETION, entryOf, hashOfVersion, type UndoJournal } from '../undo/journal.ts';
import { applyNameEdit, reversed } from './name-fields.ts';
import type { JobStep } from './plan.ts';
import { undeleteVersions } from './undeletion.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';

export interface StepContext {
  readonly engine: KeyEngine;
  readonly ports: Keys;
  readonly pictures: Pick<NotePictures, 'deleteWith'>;
  readonly kind: JobRequest['kind'];
  readonly isUndo: boolean;
  readonly optionsFor: (from: KeyName, to: KeyName) => MoveOptions;
  /** Wall time in ms. */
  readonly startedAt: number;
  /** A deletion's journal, which its undeletion reads. */
  readonly journal: UndoJournal;
  /** The job began before the member started, so the step may be done already. */
  readonly isResumed: boolean;
  /** Receives the wall time of each version that a deletion replaces. */
  readonly onDeleted: (writtenAt: number) => void;
  /** A row has moved to this key, but its name column has kept the former name. */
  readonly onFormerName: (name: KeyName, error: ApiError) => void;
}

/**
 * @returns The step that reverts this one.
 * @throws ApiError if the key is left as it was.
 */
export async function runStep(context: StepContext, step: JobStep): Promise<JobStep> {
  const { from, to, role, versions = [], origin } = step;
  const keys = context.ports;
  if (to !== undefined) {
    // The target is held too, because two moves onto one key would both find it free.
    return keys.inTurn([from, to], async () => {
      await moveWithIds(context, from, to);
      return finishMove(context, { ...step, to });
    });
  }
  const revert = await keys.inTurn(from, () => {
    if (context.kind !== 'deletion') return undeleteVersions(context, from, versions, origin);
    return role === 'chosen' ? context.pictures.deleteWith(from, () => remove(context, step)) : remove(context, step);
  });
  return { ...revert, ...(role && { role }) };
}

/** Returns the step that reverts this one, if this one was made before a restart. */
export async function findStep(context: StepContext, step: JobStep): Promise<JobStep | undefined> {
  const { ports, kind, journal } = context;
  const { from, to } = step;
  if (to !== undefined) {
    const hasMoved = await hasArrivedFrom(ports, from, to);
    return hasMoved ? ports.inTurn(to, () => finishMove(context, { ...step, to })) : undefined;
  }
  const { siblings } = await ports.read(from);
  const live = siblings.filter(isLive);
  if (kind === 'undeletion') return live.length > 0 ? { from, restored: live.map(hashOfVersion) } : undefined;
  if (live.length > 0 || (await journal.replaced(from)).length === 0) return undefined;
  const origin = siblings[0] && (await resolveRecordOrigin(ports, from, siblings[0]));
  return { from, ...(origin !== undefined && { origin }) };
}

/** Returns the step that reverts the move. */
async function finishMove(
  { ports, onFormerName }: StepContext,
  step: JobStep & { readonly to: KeyName },
): Promise<JobStep> {
  const error = await applyNameEdit(ports, step.to, step.nameEdit);
  if (error !== undefined) onFormerName(step.to, error);
  return reversed(step);
}

/** Moves a record, and updates its permanent ids. The caller holds both keys in the key order. */
export async function moveWithIds(
  {
    engine,
    ports,
    isUndo,
    isResumed,
    optionsFor,
  }: Pick<StepContext, 'engine' | 'ports' | 'isUndo' | 'isResumed' | 'optionsFor'>,
  from: KeyName,
  to: KeyName,
): Promise<void> {
  // After a failure, `IdUpdater` makes the update.
  const updateIds = (...names: KeyName[]): Promise<void> => updateIdsAt(engine, names).catch(() => undefined);
  await updateIds(from);
  try {
    // An undo must not take along another note that has the title now.
    if (isUndo && !(await hasArrivedFrom(ports, to, from)) && !(await reviveExpired(ports, to, from))) throw changed();
    await moveKey(acceptingUnfetched(ports, from, to), from, to, optionsFor(from, to));
  } catch (error) {
    const mayBeDone = (['NOT_FOUND', 'KEY_EXISTS', 'CHANGED_MEANWHILE'] as const).some((code) => hasCode(error, code));
    if (!isResumed || !mayBeDone || !(await hasArrivedFrom(ports, from, to))) throw error;
  }
  await updateIds(to, from);
}

/**
 * Lets an offline device move a record before it has fetched all its keys, as during a join. The target may turn out to
 * be taken, so this applies only where members give one of two records at a key a numbered key.
 */
function acceptingUnfetched(ports: Keys, from: KeyName, to: KeyName): Keys {
  if (![from, to].every(({ bucket }) => mergesAutomatically(ports, bucket) && ports.bucketSettings(bucket).n === 'all'))
    return ports;
  const read: Keys['read'] = (name) =>
    ports.read(name).catch((error: unknown) => {
      if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
      return ports.read({ ...name, policy: 'unfetched' });
    });
  return { ...ports, read };
}

/** Undeletes the record that came from another bucket's key `source`, if the rule at `name` has expired it. */
async function reviveExpired(ports: Keys, source: KeyName, name: KeyName): Promise<boolean> {
  if (source.bucket === name.bucket) return false;
  const contents = await expiredVersions(ports, name, (await ports.read(name)).siblings);
  const [version] = contents;
  if (version === undefined) return false;
  const origin = await resolveRecordOrigin(ports, name, version);
  if (origin === undefined || !(await cameFrom(ports, name, version, source))) return false;
  await revive(ports, name, origin, { contents });
  return hasArrivedFrom(ports, source, name);
}

/** The returned step names no versions if the key was deleted before a restart. */
async function remove(
  { ports, journal, startedAt, isResumed, onDeleted }: StepContext,
  { from: name, role, restored }: JobStep,
): Promise<JobStep> {
  const keys = ports;
  const { siblings, context } = await keys.read(name);
  const live = siblings.filter(isLive);
  if (isResumed && live.some((one) => editedAt(one) > startedAt)) throw changed();
  if (restored !== undefined && live.some((one) => !restored.includes(hashOfVersion(one)))) throw changed();
  const [version] = [...live, ...siblings];
  const origin = version && (await resolveRecordOrigin(ports, name, version));
  if (live.length > 0) await journal.append([entryOf(name, siblings, DELETION)]);
  const id = role === 'picture' && { writeId: withNoteId(live) };
  if (live.length > 0) await keys.write({ ...name, ...DELETION, context, ...id });
  else if (!isResumed) throw new ApiError('NOT_FOUND', t.phrase('noSuchRecord'));
  for (const { writtenAt } of live) onDeleted(writtenAt);
  return { from: name, versions: live.map(({ dot }) => dot), ...(origin !== undefined && { origin }) };
}

/** The job itself may have rewritten the version's links. */
function editedAt(version: ReadSibling): number {
  return (writeKind(version) === 'relink' ? asLastChanged(version) : version).writtenAt;
}

function changed(): ApiError {
  return new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
}
