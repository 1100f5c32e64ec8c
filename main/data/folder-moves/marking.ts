/** Marks what is created under a moved prefix. No clock could tell it from what an absent device had created before. */
import { COLUMNS_BUCKET, contextOfToken, covers, EMPTY_CONTEXT, union, withoutMarks } from '../../../p2p/index.ts';
import type { CausalContext, KeyCommand, Outcome } from '../../../p2p/index.ts';
import { writeTraits } from '../../../p2p/write-id.ts';
import { declaresAnything } from '../columns/late-columns.ts';
import { dotOf, hasMark, isLive } from '../../base/formats/versions.ts';
import { arrivalsIn, hasOpenDeletion, numberedMark } from '../moves/record/marks.ts';
import { asContext, CARRIED, decodeFolderMoveMarks } from './marks.ts';
import type { Routes } from './routes.ts';
import type { EngineStep, KeyEngine } from '../../base/engine/steps.ts';

type Put = Extract<KeyCommand, { readonly kind: 'put' }>;
type Import = Extract<KeyCommand, { readonly kind: 'import' }>;

export function markMovedFolders(routes: () => Routes): EngineStep {
  return (command, next) => {
    if (command.kind !== 'import' && (command.kind !== 'put' || !isLive(command))) return next.execute(command);
    const name = command.bucket === COLUMNS_BUCKET ? { bucket: command.key, key: '' } : command;
    const known = routes();
    if (!known.rulesAt(name).some(({ forwards }) => forwards)) return next.execute(command);
    const marks = asContext(known.marksAt(name));
    return command.kind === 'put' ? write(next, command, marks) : restore(next, command, marks);
  };
}

async function write(engine: KeyEngine, put: Put, marks: CausalContext): Promise<Outcome> {
  const { bucket, key, context = '', past = EMPTY_CONTEXT } = put;
  const seen = union(past, contextOfToken(bucket, key, context));
  const isMarked =
    !hasMark(seen, marks) &&
    (bucket === COLUMNS_BUCKET ? declaresAnything(put.value) : await putCreatesRecord(engine, put, seen));
  return engine.execute(isMarked ? { ...put, past: union(past, marks) } : put);
}

/** A backup of this team has the marks of its keys. */
async function restore(engine: KeyEngine, command: Import, marks: CausalContext): Promise<Outcome> {
  const trial = await engine.execute({ ...command, dryRun: true, isNew: true });
  if (trial.kind !== 'imported') return trial;
  if (trial.isForeign !== true) return engine.execute(command);
  const siblings = command.siblings.map((one) => ({ ...one, past: union(one.past ?? EMPTY_CONTEXT, marks) }));
  return engine.execute({ ...command, siblings });
}

/** An undelete and a late edit continue a record, and the move of a prefix marks its own copies. */
export async function putCreatesRecord(
  engine: KeyEngine,
  put: Pick<Put, 'bucket' | 'key' | 'batch' | 'writeId' | 'past'>,
  seen: CausalContext,
): Promise<boolean> {
  const { bucket, key, batch, past = EMPTY_CONTEXT } = put;
  if (!writeTraits(put).mayCreate || hasMark(past, numberedMark())) return false;
  const isArrival = withoutMarks(past).upper.size === 0 && arrivalsIn(past).length > 0;
  if (isArrival) return !Object.values(decodeFolderMoveMarks(past)).includes(CARRIED);
  if (withoutMarks(seen).upper.size === 0) return true;
  const read = await engine.execute({
    kind: 'get',
    bucket,
    key,
    r: 'one',
    policy: 'available',
    ...(batch && { batch }),
  });
  if (read.kind !== 'read') return true;
  const replaced = read.siblings.filter(({ dot }) => covers(seen, dotOf(dot)));
  return !replaced.some(isLive) && (replaced.length > 0 || hasOpenDeletion(seen));
}
