/**
 * In a folder, a device that has signed off does not count as silent, so the reads that users ask for are not marked
 * because of it. Conditions, jobs and collectors read without this step.
 */
import { type Command, isInternalBucket, type Outcome } from '../../../p2p/index.ts';
import { execute } from './outcomes.ts';
import { type KeyEngine, withSteps } from './steps.ts';

type Read = Extract<Command, { readonly kind: 'get' | 'list' | 'history' | 'export' }>;
type Answer = Extract<Outcome, { readonly kind: 'read' | 'listed' | 'history' | 'exported' }>;

export function excusingSignedOff<E extends KeyEngine>(engine: E): E {
  return withSteps<E>(engine, [
    (command, next) => (isFolderRead(next, command) ? read(next, command) : next.execute(command)),
  ]);
}

/** Includes the internal buckets that hold a folder's columns and comments. */
function isFolderRead(engine: KeyEngine, command: Command): command is Read {
  if (command.kind !== 'get' && command.kind !== 'list' && command.kind !== 'history' && command.kind !== 'export')
    return false;
  const { n, merging } = engine.bucketSettings(command.bucket);
  return n === 'all' && (merging === 'auto' || isInternalBucket(command.bucket));
}

async function read(engine: KeyEngine, command: Read): Promise<Outcome> {
  const outcome = await engine.execute(command);
  if (outcome.kind !== 'unreachable') return isAnswer(outcome) ? excuse(engine, command, outcome) : outcome;
  // The engine refuses to report a key as missing while the silent owners could have written it.
  const { silent = [] } = outcome;
  if (silent.length === 0 || (command.kind !== 'get' && command.kind !== 'history')) return outcome;
  if ((await silentOwners(engine, command, silent)).away.length > 0) return outcome;
  const again = await engine.execute(
    command.kind === 'get' ? { ...command, policy: 'available' } : { ...command, acceptsMiss: true },
  );
  const excused = isAnswer(again) ? await excuse(engine, command, again) : undefined;
  return excused === undefined || excused.away !== undefined ? outcome : excused;
}

function isAnswer(outcome: Outcome): outcome is Answer {
  return ['read', 'listed', 'history', 'exported'].includes(outcome.kind);
}

async function excuse(engine: KeyEngine, command: Read, answer: Answer): Promise<Answer> {
  const { away: marked = [], unheard: doubted = [], ...rest } = answer;
  const silent = answer.kind === 'history' ? answer.silent : [];
  if (marked.length + doubted.length + silent.length === 0) return answer;
  const replied =
    'replies' in answer
      ? answer.replies.filter(({ member, role }) => role === 'primary' && !silent.includes(member))
      : undefined;
  const { signedOff, inAllRings, away } = await silentOwners(
    engine,
    command,
    marked,
    replied?.map(({ member }) => member),
  );
  if (signedOff.length === 0) return answer;
  const unheard = doubted.filter((member) => !inAllRings.includes(member));
  const marks = { ...(away.length > 0 && { away }), ...(unheard.length > 0 && { unheard }) };
  if (rest.kind === 'history') return { ...rest, ...marks, silent: silent.filter((one) => !signedOff.includes(one)) };
  if (rest.kind !== 'read') return { ...rest, ...marks };
  const { ownersChanging: _, ...found } = rest;
  const ownersChanging = away.length === 0 && unheard.length > 0;
  return {
    ...found,
    ...marks,
    isMaybeStale: away.length > 0 || ownersChanging,
    ...(ownersChanging && { ownersChanging }),
  };
}

function silentOwners(engine: KeyEngine, command: Read, away: readonly string[], replied?: readonly string[]) {
  const r = 'r' in command ? command.r : undefined;
  return execute(engine, { kind: 'silent-owners', bucket: command.bucket, r, away, replied }, 'silent-owners');
}
