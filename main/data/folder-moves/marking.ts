/** Marks what is created under a moved prefix. No clock could tell it from what an absent device had created before. */
import { COLUMNS_BUCKET, contextOfToken, covers, EMPTY_CONTEXT, union, withoutMarks } from '../../../p2p/index.ts';
import type { CausalContext, KeyCommand, Outcome } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { declaresAnything } from '../columns/late-columns.ts';
import { arrivalsIn, dotOf, hasMark, hasOpenDeletion } from '../moves/marks.ts';
import { isLive, REVIVED } from '../moves/writes.ts';
import { asContext, CARRIED, marksIn, type Routes } from './routes.ts';

type Put = Extract<KeyCommand, { readonly kind: 'put' }>;

const FOLLOWED = 'followed-';

export function withFolderMarks(engine: Engine, routes: () => Routes): Engine {
  async function write(put: Put, marks: CausalContext): Promise<Outcome> {
    const { bucket, key, context = '', past = EMPTY_CONTEXT } = put;
    const seen = union(past, contextOfToken(bucket, key, context));
    const isMarked =
      !hasMark(seen, marks) &&
      (bucket === COLUMNS_BUCKET ? declaresAnything(put.value) : await isCreation(engine, put, seen));
    return engine.execute(isMarked ? { ...put, past: union(past, marks) } : put);
  }

  return {
    ...engine,
    execute(command) {
      if (command.kind !== 'put' || command.value === undefined) return engine.execute(command);
      const name = command.bucket === COLUMNS_BUCKET ? { bucket: command.key, key: '' } : command;
      const known = routes();
      if (!known.rulesAt(name).some(({ forwards }) => forwards)) return engine.execute(command);
      return write(command, asContext(known.marksAt(name)));
    },
  };
}

/** An undelete and a late edit continue a record, and the move of a prefix marks its own copies. */
async function isCreation(engine: Engine, put: Put, seen: CausalContext): Promise<boolean> {
  const { bucket, key, batch, writeId = '', past = EMPTY_CONTEXT } = put;
  if (writeId.startsWith(REVIVED) || writeId.startsWith(FOLLOWED)) return false;
  const isArrival = withoutMarks(past).upper.size === 0 && arrivalsIn(past).length > 0;
  if (isArrival) return !Object.values(marksIn(past)).includes(CARRIED);
  if (withoutMarks(seen).upper.size === 0) return true;
  const read = await engine.execute({ kind: 'get', bucket, key, r: 'one', acceptsMiss: true, ...(batch && { batch }) });
  if (read.kind !== 'read') return true;
  const replaced = read.siblings.filter(({ dot }) => covers(seen, dotOf(dot)));
  return !replaced.some(isLive) && (replaced.length > 0 || hasOpenDeletion(seen));
}
