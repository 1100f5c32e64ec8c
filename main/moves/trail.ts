/** Reads along moves: where a note went, which versions it had under earlier keys, and which other title it was given. */
import { covers, unionOf } from '../../p2p/index.ts';
import type { CausalContext, EarlierVersion, HistoryOutcome, KeyState, ReadSibling } from '../../p2p/index.ts';
import type { KeyName } from '../contract/index.ts';
import { homeAfter, HOPS_MAX, lineageOf, type Lineage } from './lineage.ts';
import {
  answerMark,
  arrivalsIn,
  covering,
  departureMark,
  departuresIn,
  dotOf,
  hasMark,
  openQuestionsIn,
  type MoveRef,
} from './marks.ts';
import { isFollowedIn, readMoves, type Move, type MovePorts } from './move-log.ts';
import { isDeparture, isLive, writeStep } from './writes.ts';

/**
 * The key of the note that last left `name`. `undefined` if no note left, if another note has been there since, or if
 * a late edit cannot follow and a user has to decide.
 */
export async function movedTo(ports: MovePorts, name: KeyName, state: KeyState): Promise<KeyName | undefined> {
  const { siblings } = state;
  if (!siblings.some(isDeparture)) return undefined;
  const lineage = await lineageOf(ports, name, state);
  const isLast = (move: Move): boolean => !lineage.moves.some(({ context }) => hasMark(context, departureMark(move)));
  const move = lineage.moves.find(isLast);
  if (move === undefined || siblings.some((one) => !isDeparture(one) && !lineage.departureOf(one))) return undefined;
  const home = (await homeAfter(ports, move))?.name ?? move.to;
  const canFollow = isFollowedIn(ports, name.bucket) && ports.settingsOf(home.bucket).resolution !== 'lww';
  return canFollow || !siblings.some(isLive) ? home : undefined;
}

export interface TrailVersion extends EarlierVersion {
  /** The key that stores this version, if the note has moved since. */
  readonly at?: KeyName;
}

export interface Trail extends HistoryOutcome {
  readonly versions: readonly TrailVersion[];
}

/** A key's history, without the notes that have left it, and with the note's versions under its earlier keys. */
export async function trailOf(ports: MovePorts, name: KeyName, history: HistoryOutcome): Promise<Trail> {
  const { siblings } = history;
  const context = covering(siblings);
  const isPlain = arrivalsIn(context).length + departuresIn(context).length === 0;
  // A vacated key keeps the history of the note that left.
  if (isPlain || siblings.every(isDeparture)) return history;
  const lineage = await lineageOf(ports, name, history, history.versions);
  const versions: TrailVersion[] = [...ownVersions(lineage, context, history.versions)];
  const silent = new Set(history.silent);
  let { isWhole } = history;
  let [arrival] = lineage.arrivalsOf(context);
  for (let hop = 0; arrival !== undefined && hop < HOPS_MAX; hop += 1) {
    const move = await findMove(ports, arrival);
    isWhole &&= move !== undefined;
    if (move === undefined) break;
    const old = await ports.keys.history(move.from);
    const before = await lineageOf(ports, move.from, old, old.versions);
    const moved = ownVersions(before, move.context, [...old.siblings, ...old.versions]).filter(({ dot }) =>
      covers(move.context, dotOf(dot)),
    );
    versions.push(...moved.map((version) => ({ ...version, at: move.from })));
    for (const member of old.silent) silent.add(member);
    isWhole &&= old.isWhole;
    [arrival] = before.arrivalsOf(move.context);
  }
  const unbroken = Math.min(history.unbroken, versions.length);
  return { ...history, versions, unbroken, silent: [...silent], isWhole };
}

/** Drops the versions of notes that had left the key before the note with this context was written. */
function ownVersions<Version extends ReadSibling>(
  lineage: Lineage,
  context: CausalContext,
  versions: readonly Version[],
): readonly Version[] {
  const gone = lineage.seenBy(context);
  const left = unionOf(gone.map((move) => move.context));
  const isLate = (version: Version): boolean => gone.some((move) => lineage.hasTaken(move, version.past));
  return versions.filter((version) => isLive(version) && !covers(left, dotOf(version.dot)) && !isLate(version));
}

/** The other key that the note was moved to at the same time, until a user has chosen between the two. */
export async function otherTitleOf(ports: MovePorts, name: KeyName, state: KeyState): Promise<KeyName | undefined> {
  const { siblings } = state;
  const context = covering(siblings);
  const questions = openQuestionsIn(context);
  if (questions.length === 0 || !siblings.some(isLive)) return undefined;
  const gone = (await lineageOf(ports, name, state)).seenBy(context);
  const earlier = gone.flatMap((move) => openQuestionsIn(move.context).map(({ id }) => id));
  const question = questions.find(({ id }) => !earlier.includes(id));
  return question && (await findMove(ports, question))?.from;
}

/** Answers the question of `otherTitleOf` in favour of the current key. */
export async function keepTitle(ports: MovePorts, name: KeyName): Promise<void> {
  const { siblings } = await ports.keys.read(name);
  const answers = openQuestionsIn(covering(siblings)).map(answerMark);
  const note = siblings.find(isLive);
  if (answers.length === 0 || note === undefined) return;
  await writeStep(ports, name, note, { id: ['title', note.dot], past: unionOf([covering([note]), ...answers]) });
}

async function findMove(ports: MovePorts, { log, id }: MoveRef): Promise<Move | undefined> {
  return (await readMoves(ports, log)).find((move) => move.id === id);
}
