/** The work of a job on one key. Each function can be repeated after a restart. */
import { covers } from '../../p2p/index.ts';
import { ApiError } from '../contract/api-error.ts';
import type { KeyName } from '../contract/index.ts';
import { readText } from '../formats/charset.ts';
import { encodeValue } from '../formats/values.ts';
import { covering, dotOf } from '../moves/marks.ts';
import { hasArrived, moveKey } from '../moves/move-key.ts';
import type { MovePorts } from '../moves/move-log.ts';
import { trailOf } from '../moves/trail.ts';
import { isLive, writeStep } from '../moves/writes.ts';
import { essenceOf } from '../shared/content-type.ts';
import { relinked, type Rewrite } from '../shared/links/rewrites.ts';
import { t } from '../shared/messages/errors.ts';
import { hasCode } from '../shared/reads.ts';
import type { JobRecord, JobStep } from './journal.ts';

export interface StepContext {
  readonly ports: MovePorts;
  readonly job: JobRecord;
  /** The job began before the member started, so the step may be done already. */
  readonly isResumed: boolean;
}

/** @throws ApiError if the key is left as it was. */
export function runStep(context: StepContext, { from, to }: JobStep): Promise<void> {
  if (to !== undefined) return move(context, from, to);
  return context.job.kind === 'deletion' ? remove(context, from) : undelete(context, from);
}

async function move({ ports, job, isResumed }: StepContext, from: KeyName, to: KeyName): Promise<void> {
  try {
    // An undo must not take along another note that has the title now.
    if (job.undoes !== undefined && !(await hasArrived(ports, to, from))) throw changed();
    await moveKey(ports, from, to);
  } catch (error) {
    const mayBeDone = (['NOT_FOUND', 'KEY_EXISTS', 'CHANGED_MEANWHILE'] as const).some((code) => hasCode(error, code));
    if (!isResumed || !mayBeDone || !(await hasArrived(ports, from, to))) throw error;
  }
}

async function remove({ ports: { keys }, job, isResumed }: StepContext, name: KeyName): Promise<void> {
  const { siblings, context } = await keys.read(name);
  if (isResumed && siblings.some((sibling) => isLive(sibling) && sibling.writtenAt > job.startedAt)) throw changed();
  if (siblings.some(isLive)) await keys.write({ ...name, value: undefined, contentType: '', context });
  else if (!isResumed) throw new ApiError('NOT_FOUND', t.phrase('moveSourceMissing'));
}

/** Restores every version that the deletion replaced, so that an open conflict returns whole. */
async function undelete({ ports, isResumed }: StepContext, name: KeyName): Promise<void> {
  const { siblings, context, versions: all } = await trailOf(ports, name, await ports.keys.history(name));
  if (siblings.some(isLive)) {
    if (isResumed) return;
    throw changed();
  }
  const versions = all.filter(({ at }) => at === undefined);
  const last = versions.filter(({ dot }) => !versions.some(({ past }) => covers(past, dotOf(dot))));
  // A write in a last-writer-wins bucket replaces versions that it has not seen.
  const restored = ports.settingsOf(name.bucket).resolution === 'lww' ? versions.slice(0, 1) : last;
  if (restored.length === 0) throw new ApiError('NOT_FOUND', t.phrase('noEarlierVersion'));
  for (const { value, contentType } of restored) await ports.keys.write({ ...name, value, contentType, context });
}

/** Rewrites the links in each sibling of a key. Returns whether a text changed. */
export async function relink(ports: MovePorts, name: KeyName, rewrites: readonly Rewrite[]): Promise<boolean> {
  let isChanged = false;
  for (const sibling of (await ports.keys.read(name)).siblings) {
    const text = sibling.value && textOf(sibling.value, sibling.contentType);
    const next = text === undefined ? undefined : relinked(text.value, sibling.contentType, rewrites);
    if (text === undefined || next === undefined || next === text.value) continue;
    const content = { ...sibling, value: Buffer.from(next), contentType: text.contentType };
    await writeStep(ports, name, content, { id: ['relink', sibling.dot], past: covering([sibling]) });
    isChanged = true;
  }
  return isChanged;
}

/** A text in another charset is saved as UTF-8, as the editor does. */
function textOf(
  bytes: Uint8Array,
  contentType: string,
): { readonly value: string; readonly contentType: string } | undefined {
  const { value, encoding } = encodeValue(bytes);
  if (encoding === 'utf8' && !value.includes('\0')) return { value, contentType };
  const text = readText(bytes, contentType);
  return text && { value: text.value, contentType: `${essenceOf(contentType)}; charset=utf-8` };
}

function changed(): ApiError {
  return new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
}
