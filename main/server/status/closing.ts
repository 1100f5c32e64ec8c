/**
 * Decides whether this device is safe to close. `safetyOf` answers for the window, the quit dialog and the command
 * line. `closingOf` answers for programs, and counts only the writes made here since startup and the queued hints.
 * `withFiles` completes both.
 */
import type { SafetySnapshot } from '../../../p2p/index.ts';
import type { HeldSave } from '../../base/disk/saves.ts';
import type { TeamAccess } from '../../contract/team/access.ts';
import type { ClosingVerdict, Closing, Safety } from '../../contract/device/closing.ts';
import type { Conversion } from '../../contract/device/data-encryption.ts';
import type { WorkingCopy } from '../../contract/exchange/editing.ts';
import type { Phrase } from '../../contract/phrase.ts';
import { t } from '../../shared/messages/closing.ts';
import { nameList, plainCount, sentences } from '../../shared/phrases.ts';
import { describeHeld, unstoredFilesOf } from './unstored-files.ts';

export interface ClosingFacts {
  /** The disk's error message, or `null` if it is writable. */
  readonly readOnly: string | null;
  /** False if this device has left its team or was removed. */
  readonly isMember: boolean;
  /** Members of the team, this one included. */
  readonly members: number;
  /** The members that may only read. Their copies count for nothing. */
  readonly readers?: number;
  readonly access?: Pick<TeamAccess, 'own' | 'handingOver' | 'kept'>;
  /** Names of the other members that are still in their first sync. */
  readonly joining: readonly string[];
  /** Queued hints per target member. */
  readonly hints: readonly { readonly name: string; readonly count: number; readonly isIndirect?: boolean }[];
  /** The working copies whose last save is not stored. */
  readonly unstored: readonly WorkingCopy[];
  readonly writes: {
    readonly underWay: number;
    readonly unconfirmed: number;
    readonly hereOnly: number;
    /** False if there may be more unconfirmed writes than were counted. */
    readonly isWhole: boolean;
    readonly inherited: number;
  };
}

export interface SafetyFacts extends ClosingFacts {
  readonly safety: SafetySnapshot;
  /** The number of people's changes that no other machine has. */
  readonly changes: number;
  /** Names of the other editors that are offline. */
  readonly offline: readonly string[];
  /** Names of the other editors that only teammates reach. */
  readonly indirect: readonly string[];
  /** Names of the other editors with this machine's id. */
  readonly sameMachine: readonly string[];
  /** The buckets whose `n` is 1. */
  readonly singleCopyBuckets: readonly string[];
}

const NAMES_MAX = 3;

/** Programs get `waiting` for changes from before the start, but the window names them like later ones. */
export function safetyOf(facts: SafetyFacts): Safety {
  const safety = safetySinceStart(facts);
  const isPending = safety.verdict === 'waiting' || (safety.verdict === 'saving' && facts.unstored.length === 0);
  if (!isPending || facts.changes === 0 || facts.access?.own === 'reader') return safety;
  return { ...safety, phrases: { ...windowPhrases('here-only', facts), verdict: 'here-only' } };
}

function safetySinceStart(facts: SafetyFacts): Safety {
  const { unconfirmed, isChecked, hasOnlyCopy, hasUnsyncedSettings } = facts.safety;
  const known = { ...facts, writes: { ...facts.safety, isWhole: true, inherited: 0 } };
  const { inherited: _, ...closing } = closingOf(known);
  const base = { ...closing, phrases: windowPhrases(closing.verdict, known) };
  const says = (verdict: Safety['verdict'], words: Phrase, detail: Phrase): Safety => ({
    ...base,
    verdict,
    isSafe: verdict === 'safe' || verdict === 'covered',
    words: words.text,
    detail: detail.text,
    phrases: { words, detail },
  });
  const isReplicating = base.verdict === 'safe' || base.verdict === 'covered' || base.verdict === 'waiting';
  if (!isReplicating || facts.access?.own === 'reader') return base;
  if (hasOnlyCopy) return says('one-copy', t.phrase('oneCopy'), oneCopyDetail(facts));
  if (areAllOthersJoining(facts)) return base;
  if (hasUnsyncedSettings) return says('waiting', t.phrase('waiting'), t.phrase('unsyncedSettingsDetail'));
  if (!isChecked) return says('waiting', t.phrase('waiting'), t.phrase('uncheckedDetail'));
  const absent = [...describeDevices('catchUp', facts.offline), ...describeDevices('indirect', facts.indirect)];
  if (unconfirmed > 0 || absent.length === 0) return base;
  return says(base.verdict, t.phrase('safe'), sentences(t.phrase('copiedDetail'), ...absent));
}

/** Adds the files that are not stored yet to a verdict. Only a read-only disk is worse than a held save. */
export function withFiles<T extends Safety>(before: T, held: readonly HeldSave[], isArriving: boolean): T {
  if (held.length > 0 && before.verdict !== 'read-only') return unsafe(before, 'unstored', unstoredPhrases(held));
  if (!isArriving || (!before.isSafe && before.verdict !== 'one-copy')) return before;
  return unsafe(before, 'saving', { words: t.phrase('syncing'), detail: t.phrase('receivingDetail') });
}

function unsafe<T extends Safety>(
  before: T,
  verdict: ClosingVerdict,
  phrases: Required<NonNullable<Closing['phrases']>>,
): T {
  return { ...before, verdict, isSafe: false, words: phrases.words.text, detail: phrases.detail.text, phrases };
}

/** Programs rely on `words` and `detail`, which count keys and hints. The window's only figure is `changes`. */
function windowPhrases(verdict: ClosingVerdict, facts: SafetyFacts): NonNullable<Closing['phrases']> {
  const { changes, safety, unstored, access } = facts;
  if (verdict === 'here-only') {
    if (changes === 0) return { words: t.phrase('waiting'), detail: t.phrase('otherDataDetail') };
    // An unconfirmed store may hold changes that are not tracked, such as those of an earlier release.
    const words = t.phrase(safety.isChecked ? 'changesHere' : 'changesHereAtLeast', { count: changes });
    return { words, detail: t.phrase('changesHereDetail') };
  }
  if (verdict === 'saving' && unstored.length === 0)
    return { words: t.phrase('syncing'), detail: t.phrase('syncingDetail') };
  const phrases = phrasesOf(verdict, { ...facts, hints: [] });
  const needsCopies = verdict === 'waiting' && safety.unconfirmed > 0 && access?.handingOver !== true;
  return needsCopies ? { ...phrases, detail: t.phrase('needsCopiesDetail') } : phrases;
}

function describeDevices(id: 'catchUp' | 'indirect', names: readonly string[]): readonly Phrase[] {
  return names.length === 0 ? [] : [t.phrase(id, { names: nameList(names, NAMES_MAX), count: names.length })];
}

function oneCopyDetail({ members, readers = 0, sameMachine, singleCopyBuckets }: SafetyFacts): Phrase {
  const isShared = sameMachine.length === members - readers - 1;
  if (singleCopyBuckets.length > 0 && !isShared) {
    const names = nameList(singleCopyBuckets, NAMES_MAX);
    return t.phrase('singleCopyDetail', { names, count: singleCopyBuckets.length });
  }
  if (sameMachine.length === 0) return t.phrase('noKeepersDetail');
  return t.phrase('sharedCopyDetail', { names: nameList(sameMachine, NAMES_MAX) });
}

export function closingOf(facts: ClosingFacts): Closing {
  const { unconfirmed, hereOnly, inherited } = facts.writes;
  const underWay = facts.writes.underWay + facts.unstored.filter(({ state }) => state === 'saving').length;
  const verdict = verdictOf(facts);
  const isSafe = verdict === 'safe' || verdict === 'covered' || verdict === 'alone';
  const phrases = phrasesOf(verdict, facts);
  const detail = phrases.detail?.text ?? facts.readOnly ?? '';
  return { verdict, isSafe, words: phrases.words.text, detail, phrases, underWay, unconfirmed, hereOnly, inherited };
}

/** The verdict during a conversion of the data folder. A lasting warning from before it takes precedence. */
export function closingWhileConverting<T extends Safety>(before: T, { to }: Conversion): T {
  if (!before.isSafe && before.verdict !== 'saving') return before;
  return unsafe(before, 'saving', { words: t.phrase('converting', { to }), detail: t.phrase('convertingDetail') });
}

/** Returns the worst verdict that applies. */
function verdictOf(facts: ClosingFacts): ClosingVerdict {
  const { readOnly, isMember, members, readers = 0, access, hints, writes, unstored } = facts;
  if (readOnly !== null) return 'read-only';
  if (unstored.length > 0) return unstored.some(({ state }) => state === 'failed') ? 'unstored' : 'saving';
  if (isMember && access?.own === 'reader') return access.handingOver ? 'waiting' : 'safe';
  if (!isMember || members - readers <= 1) return 'alone';
  if (writes.hereOnly > 0) return 'here-only';
  if (writes.underWay > 0) return 'saving';
  if (writes.unconfirmed > 0 || writes.inherited > 0 || !writes.isWhole || areAllOthersJoining(facts)) return 'waiting';
  return hints.some(({ count }) => count > 0) ? 'covered' : 'safe';
}

/** Records written before anyone joined have no other copy until one member finishes its first sync. */
function areAllOthersJoining({ members, readers = 0, joining }: ClosingFacts): boolean {
  return joining.length > 0 && joining.length === members - readers - 1;
}

function phrasesOf(verdict: ClosingVerdict, facts: ClosingFacts): NonNullable<Closing['phrases']> {
  const { underWay, hereOnly, isWhole } = facts.writes;
  switch (verdict) {
    case 'read-only':
      return { words: t.phrase('readOnly') };
    case 'alone':
      return facts.isMember
        ? { words: t.phrase('alone'), detail: t.phrase(facts.members > 1 ? 'onlyReadersDetail' : 'aloneDetail') }
        : { words: t.phrase('noTeam'), detail: t.phrase('noTeamDetail') };
    case 'here-only': {
      const records = recordCount(hereOnly, isWhole);
      const detail = sentences(t.phrase('localOnlyDetail', records), ...queuedHints(facts), t.phrase('keepOn'));
      return { words: t.phrase('localOnly', records), detail };
    }
    case 'unstored':
      return unstoredPhrases(unstoredFilesOf(facts.unstored).held);
    case 'saving':
      if (facts.unstored.length > 0) return { words: t.phrase('storing'), detail: t.phrase('storingDetail') };
      return {
        words: t.phrase('copying', { digits: String(underWay) }),
        detail: t.phrase('copyingDetail', plainCount(underWay)),
      };
    case 'waiting':
      if (facts.access?.handingOver === true)
        return { words: t.phrase('handingOver'), detail: sentences(t.phrase('handingOverDetail'), t.phrase('keepOn')) };
      return { words: t.phrase(isAllCopied(facts) ? 'copied' : 'waiting'), detail: waitingDetail(facts) };
    case 'covered':
      return { words: t.phrase('safe'), detail: sentences(t.phrase('coveredDetail'), ...queuedHints(facts)) };
    case 'safe':
      return { words: t.phrase('safe'), detail: safeDetail(facts) };
  }
}

/** Whether every waiting write is known to be on at least one other device. */
function isAllCopied(facts: ClosingFacts): boolean {
  return facts.writes.isWhole && facts.writes.inherited === 0 && !areAllOthersJoining(facts);
}

function safeDetail({ access }: ClosingFacts): Phrase {
  const detail = t.phrase(access?.own === 'reader' ? 'readerDetail' : 'safeDetail');
  if (access === undefined || access.kept === 0) return detail;
  return sentences(detail, t.phrase('keptDetail', plainCount(access.kept)));
}

function unstoredPhrases(held: readonly HeldSave[]): Required<NonNullable<Closing['phrases']>> {
  return { words: t.phrase('unstored'), detail: sentences(...describeHeld(held, NAMES_MAX)) };
}

function waitingDetail(facts: ClosingFacts): Phrase {
  const { unconfirmed, isWhole, inherited } = facts.writes;
  if (unconfirmed > 0 || !isWhole)
    return sentences(t.phrase('waitingDetail', recordCount(unconfirmed, isWhole)), ...queuedHints(facts));
  if (inherited > 0) return sentences(t.phrase('inheritedHints', plainCount(inherited)), ...queuedHints(facts));
  const names = nameList(facts.joining.slice(0, NAMES_MAX));
  return sentences(t.phrase('stillJoining', { names, count: facts.joining.length }), t.phrase('keepOn'));
}

function queuedHints({ hints }: ClosingFacts): readonly Phrase[] {
  const targets = hints.filter(({ count }) => count > 0);
  const indirect = targets.filter(({ isIndirect }) => isIndirect === true).map(({ name }) => name);
  const others = targets.filter(({ isIndirect }) => isIndirect !== true);
  return [...describeHints(others), ...describeDevices('indirect', indirect)];
}

function describeHints(targets: ClosingFacts['hints']): readonly Phrase[] {
  if (targets.length === 0) return [];
  const copies = targets.reduce((sum, { count }) => sum + count, 0);
  const names = nameList(
    targets.map(({ name }) => name),
    NAMES_MAX,
  );
  return [t.phrase(targets.length === 1 ? 'hintsForOne' : 'hintsForSeveral', { names, ...plainCount(copies) })];
}

function recordCount(
  count: number,
  isExact: boolean,
): { readonly amount: number | 'atLeast'; readonly digits: string } {
  return { amount: isExact ? count : 'atLeast', digits: String(count) };
}
