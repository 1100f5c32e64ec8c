/** The work of a job on one key. Each function can be repeated after a restart. */
import { isAscii, isUtf8 } from 'node:buffer';
import { ApiError } from '../../contract/api-error.ts';
import type { JobRequest, KeyName } from '../../contract/index.ts';
import { updateIdsAt } from '../ids/ids.ts';
import type { IdEngine } from '../ids/registry.ts';
import { alignedDeleted } from '../moves/counted.ts';
import { covering } from '../moves/marks.ts';
import { hasArrived, moveKey } from '../moves/move-key.ts';
import type { MovePorts } from '../moves/move-log.ts';
import { isDeparture, isLive, RELINKED, writeStep } from '../moves/writes.ts';
import { inKeyOrder } from '../../base/engine/key-order.ts';
import { keyId } from '../../shared/same-key.ts';
import { relinked, type Rewrite } from '../../shared/links/rewrites.ts';
import { t } from '../../shared/messages/errors.ts';
import { hasCode } from '../../shared/reads.ts';
import { DELETION, entryOf, hashOfVersion, type UndoJournal } from '../undo/journal.ts';
import type { JobStep } from './plan.ts';

const OTHER_CHARSET = /;\s*charset=(?!"?utf-?8\b)/i;

export interface StepContext {
  readonly engine: IdEngine;
  readonly ports: MovePorts;
  readonly kind: JobRequest['kind'];
  readonly isUndo: boolean;
  /** Wall time in ms. */
  readonly startedAt: number;
  /** A deletion's journal, which its undeletion reads. */
  readonly journal: UndoJournal;
  /** The job began before the member started, so the step may be done already. */
  readonly isResumed: boolean;
}

/**
 * @returns The step that reverts this one.
 * @throws ApiError if the key is left as it was.
 */
export async function runStep(context: StepContext, { from, to, versions = [], restored }: JobStep): Promise<JobStep> {
  if (to !== undefined) {
    // Two moves onto one key would both find it free. A fixed order of the locks rules out a deadlock.
    const [first, second] = keyId(from) < keyId(to) ? [from, to] : [to, from];
    await inKeyOrder(context.ports, first, () => inKeyOrder(context.ports, second, () => move(context, from, to)));
    return { from: to, to: from };
  }
  if (context.kind === 'deletion') return { from, versions: await remove(context, from, restored) };
  return { from, restored: await undelete(context, from, versions) };
}

/** Returns the step that reverts this one, if this one was made before a restart. */
export async function findStep(
  { ports, kind, journal }: StepContext,
  { from, to }: JobStep,
): Promise<JobStep | undefined> {
  if (to !== undefined) return (await hasArrived(ports, from, to)) ? { from: to, to: from } : undefined;
  const live = (await ports.keys.read(from)).siblings.filter(isLive);
  if (kind === 'undeletion') return live.length > 0 ? { from, restored: live.map(hashOfVersion) } : undefined;
  return live.length === 0 && (await journal.replaced(from)).length > 0 ? { from } : undefined;
}

async function move({ engine, ports, isUndo, isResumed }: StepContext, from: KeyName, to: KeyName): Promise<void> {
  // After a failure, `IdUpdater` makes the update.
  const updateIds = (...names: KeyName[]): Promise<void> => updateIdsAt(engine, names).catch(() => undefined);
  await updateIds(from);
  try {
    // An undo must not take along another note that has the title now.
    if (isUndo && !(await hasArrived(ports, to, from))) throw changed();
    await moveKey(ports, from, to);
  } catch (error) {
    const mayBeDone = (['NOT_FOUND', 'KEY_EXISTS', 'CHANGED_MEANWHILE'] as const).some((code) => hasCode(error, code));
    if (!isResumed || !mayBeDone || !(await hasArrived(ports, from, to))) throw error;
  }
  await updateIds(to, from);
}

/** Returns the dots of the deleted versions; none if the key was deleted before a restart. */
async function remove(
  { ports: { keys }, journal, startedAt, isResumed }: StepContext,
  name: KeyName,
  restored: readonly string[] | undefined,
): Promise<readonly string[]> {
  const { siblings, context } = await keys.read(name);
  const live = siblings.filter(isLive);
  if (isResumed && live.some(({ writtenAt }) => writtenAt > startedAt)) throw changed();
  if (restored !== undefined && live.some((one) => !restored.includes(hashOfVersion(one)))) throw changed();
  if (live.length > 0) await journal.append([entryOf(name, siblings, DELETION)]);
  if (live.length > 0) await keys.write({ ...name, ...DELETION, context });
  else if (!isResumed) throw new ApiError('NOT_FOUND', t.phrase('moveSourceMissing'));
  return live.map(({ dot }) => dot);
}

/**
 * Restores the given versions, so that an open conflict returns whole. It prefers the history, which has the presses of
 * counts, to the journal. Without either, it restores the last version.
 * @returns The hashes of the restored versions.
 */
export async function undelete(
  { ports, isResumed, journal }: Pick<StepContext, 'ports' | 'isResumed' | 'journal'>,
  name: KeyName,
  dots: readonly string[],
): Promise<readonly string[]> {
  const { keys } = ports;
  const history = await keys.history(name);
  const { siblings, context } = history;
  if (siblings.some(isLive) && isResumed) return siblings.filter(isLive).map(hashOfVersion);
  if (siblings.some(isLive) || (siblings.length > 0 && siblings.every(isDeparture))) throw changed();
  const versions = await alignedDeleted(ports, name, history);
  const deleted = versions.filter(({ dot }) => dots.includes(dot));
  const saved = deleted.length > 0 && deleted.length === dots.length ? deleted : await journal.replaced(name);
  const restored = [saved, deleted, versions.slice(0, 1)].find(({ length }) => length > 0) ?? [];
  if (restored.length === 0) throw new ApiError('NOT_FOUND', t.phrase('noEarlierVersion'));
  for (const { value, contentType } of restored) await keys.write({ ...name, value, contentType, context });
  return restored.map(hashOfVersion);
}

/** Rewrites the links in each sibling of a key. `skipped` means that this would have changed a text's charset. */
export async function relink(
  ports: MovePorts,
  name: KeyName,
  rewrites: readonly Rewrite[],
): Promise<'changed' | 'same' | 'skipped'> {
  const results = new Set<'changed' | 'skipped'>();
  for (const sibling of (await ports.keys.read(name)).siblings) {
    const bytes = Buffer.from(sibling.value ?? []);
    // In other charsets, Latin-1 maps each byte to itself. Only links in ASCII are then found and written.
    const isUnicode = isUtf8(bytes) && !OTHER_CHARSET.test(sibling.contentType);
    const charset = isUnicode ? 'utf8' : 'latin1';
    const usable = rewrites.filter(({ from, to, label = '' }) => isUnicode || isAscii(Buffer.from(from + to + label)));
    if (usable.length < rewrites.length || bytes.includes(0)) results.add('skipped');
    const value = Buffer.from(relinked(bytes.toString(charset), sibling.contentType, usable), charset);
    if (value.equals(bytes)) continue;
    await writeStep(
      ports,
      name,
      { ...sibling, value },
      { id: [sibling.dot], past: covering([sibling]), prefix: RELINKED },
    );
    results.add('changed');
  }
  return results.has('skipped') ? 'skipped' : results.has('changed') ? 'changed' : 'same';
}

function changed(): ApiError {
  return new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
}
