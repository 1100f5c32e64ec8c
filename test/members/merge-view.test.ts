/**
 * Properties of the merge view's model, with two windows on real members. Every edit writes a word that nobody else
 * writes, so the test can follow each change without merging anything itself.
 */
import '../unit/renderer/svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { Api, KeyName } from '../../main/contract/index.ts';
import { withColumns } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import type { Question } from '../../renderer/workspace/conflicts/model/questions.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const { Merge } = await import('../../renderer/workspace/conflicts/merge.svelte.ts');

const FIELDS = ['a', 'b', 'c', 'd', 'e'];
const ROW = {
  contentType: 'application/json',
  value: JSON.stringify(Object.fromEntries(FIELDS.map((field) => [field, field]))),
  edit: (value: string, place: number, word: string) =>
    JSON.stringify({ ...(JSON.parse(value) as object), [FIELDS[place] ?? '']: word }),
};
const NOTE: typeof ROW = {
  contentType: 'text/markdown',
  value: FIELDS.map((line) => `${line}\n`).join(''),
  edit: (value, place, word) => `${value.trimEnd().split('\n').toSpliced(place, 1, word).join('\n')}\n`,
};

const wordsIn = (value: unknown): Set<string> => new Set(JSON.stringify(value ?? '').match(/W[a-z]+W/g));
const without = (words: Iterable<string>, ...others: ReadonlySet<string>[]): string[] =>
  [...words].filter((word) => !others.some((other) => other.has(word)));
const pick = <T>(items: readonly T[], index: number): T | undefined => items[index % items.length];

function apiOf(device: Device): Api {
  return new Proxy({} as Api, { get: (_, call: 'get') => (params: KeyName) => device.call(call, params) });
}

async function openMerge(device: Device, name: KeyName, drafts = new Map<string, string>()) {
  const storage = {
    getItem: (id: string) => drafts.get(id) ?? null,
    setItem: (id: string, text: string) => void drafts.set(id, text),
    removeItem: (id: string) => void drafts.delete(id),
  };
  const merge = new Merge(name, { api: apiOf(device), storage, onEvent: () => () => {}, team: '', self: '' });
  await merge.load();
  return merge;
}

/** One key, and what has become of each word written to it. */
class Story {
  readonly name: KeyName;
  readonly #format: typeof ROW;
  readonly #versions: { value: string; context?: string }[] = [];
  #count = 0;
  /** The words that must be in a current version. */
  readonly expected = new Set<string>();
  /** The words that an editor saw and replaced. */
  readonly overwritten = new Set<string>();

  constructor(name: KeyName, format: typeof ROW) {
    this.name = name;
    this.#format = format;
  }

  newWord(): string {
    return `W${String(this.#count++).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)))}W`;
  }

  async put(device: Device, version: { value: string; context?: string }): Promise<void> {
    const { contentType } = this.#format;
    const { context } = await device.call('put', { ...this.name, ...version, contentType, encoding: 'utf8', w: 'all' });
    this.#versions.push({ ...version, context });
  }

  /** Edits an earlier version, as a device that was offline would. Without places, deletes it. */
  async edit(device: Device, version: number, places: readonly number[]): Promise<void> {
    const { value: before, context = '' } = pick(this.#versions, version) ?? assert.fail();
    const value = places.reduce((text, place) => this.#format.edit(text, place, this.newWord()), before);
    if (places.length === 0) await device.call('delete', { ...this.name, context, w: 'all' });
    else await this.put(device, { value, context });
    const after = wordsIn(places.length === 0 ? '' : value);
    for (const word of without(wordsIn(before), after)) this.overwritten.add(word);
    for (const word of without(after, wordsIn(before))) this.expected.add(word);
  }

  async check(device: Device): Promise<void> {
    const { siblings } = await device.call('get', { ...this.name, r: 'all', base: false });
    const stored = wordsIn(siblings.map(({ value }) => value));
    assert.deepEqual(without(this.expected, this.overwritten, stored), [], 'no change is lost');
  }
}

interface Resolver {
  readonly story: Story;
  readonly device: Device;
  readonly drafts: Map<string, string>;
  merge: InstanceType<typeof Merge>;
  /** The words that were on screen in a question when the user answered it. */
  decided: Set<string>;
  /** The words that the last save dropped, and those that it added. */
  saved?: { readonly dropped: string[]; readonly added: string[] };
}

const shownWords = ({ merge }: Resolver): Set<string> => wordsIn(merge.read?.siblings.map(({ value }) => value));
const allQuestions = ({ merge }: Resolver): readonly Question[] => [...merge.questions, ...merge.automatic];
const isDeletion = ({ merge: { outcome } }: Resolver): boolean =>
  outcome?.ready === true && outcome.plan.do === 'delete';

function noteDecided(user: Resolver, questions: readonly Question[]): void {
  const deletes = isDeletion(user) && questions.some(({ id }) => id === 'existence');
  const cells = questions.flatMap((question) => user.merge.optionsOf(question).map((option) => option.cells));
  for (const word of deletes ? shownWords(user) : wordsIn(cells)) user.decided.add(word);
}

function choose(user: Resolver, question: Question | undefined, option: number): void {
  if (question === undefined) return;
  const { merge } = user;
  if (merge.stateOf(question) === 'review' && option % 2 === 0) merge.confirm(question);
  else merge.chooseAll(pick(merge.optionsOf(question), option)?.choices ?? assert.fail());
  noteDecided(user, [question]);
}

async function keepingTypedText(user: Resolver, load: () => Promise<void>): Promise<void> {
  const typed = (): Set<string> =>
    wordsIn([Object.values(user.merge.resolution.choices).filter(({ take }) => take === 'edit'), user.merge.unplaced]);
  const before = user.merge.phase === 'saved' ? [] : typed();
  await load();
  assert.deepEqual(without(before, typed()), [], 'typed text stays on screen');
}

const ACTIONS: Record<string, (user: Resolver, first: number, second: number) => Promise<void> | void> = {
  choose: (user, question, option) => choose(user, pick(allQuestions(user), question), option),
  type(user, index) {
    const question = pick(allQuestions(user), index);
    if (question === undefined || question.id === 'existence') return;
    const text = user.story.newWord() + (question.decisions[0].kind === 'text' ? '\n' : '');
    user.merge.choose(question.id, { take: 'edit', text });
    noteDecided(user, [question]);
  },
  answerFrom(user, column) {
    const { merge } = user;
    const open = merge.questions.filter((question) => merge.stateOf(question) === 'open');
    merge.answerFrom(column % (merge.model?.columns.length ?? 1));
    noteDecided(
      user,
      open.filter((question) => merge.stateOf(question) === 'chosen'),
    );
  },
  takeVersion(user, index) {
    const column = index % (user.merge.model?.columns.length ?? 1);
    user.merge.takeVersion(column);
    noteDecided(
      user,
      user.merge.discardedBy(column).map(({ question }) => question),
    );
  },
  lateEdit: ({ story, device }, version, place) =>
    story.edit(device, version % 3 === 0 ? version / 3 : 0, place < 18 ? [place % FIELDS.length] : []),
  loadLatest: (user) =>
    keepingTypedText(user, async () => {
      const [api, { name }] = [apiOf(user.device), user.story];
      user.merge.newer = await withColumns(api, name, api.get(name));
      user.merge.loadNewer();
    }),
  reopen: (user) =>
    keepingTypedText(user, async () => {
      if (user.merge.phase === 'saved') user.decided = new Set();
      user.merge = await openMerge(user.device, user.story.name, user.drafts);
    }),
  async save(user, option) {
    const { merge, story } = user;
    if (merge.phase !== 'merging') return;
    for (const question of merge.questions) if (merge.stateOf(question) !== 'chosen') choose(user, question, option);
    const result = wordsIn(merge.outcome?.preview);
    await merge.save();
    assert.deepEqual([merge.phase, merge.error], ['saved', null]);
    const dropped = without(shownWords(user), result).filter(
      (word) => user.decided.has(word) && story.expected.has(word),
    );
    const added = without(result, story.expected);
    for (const word of dropped) story.expected.delete(word);
    for (const word of added) story.expected.add(word);
    user.saved = { dropped, added };
  },
  async undo({ merge, story, saved }) {
    if (merge.phase !== 'saved' || saved === undefined) return merge.undoChoice();
    await merge.undoSave();
    if (merge.saved !== null) return;
    for (const word of saved.added) story.expected.delete(word);
    for (const word of saved.dropped) story.expected.add(word);
  },
};

function checkCounts(user: Resolver): void {
  const { merge } = user;
  if (merge.phase !== 'merging') return;
  const { questions, resolved, automatic, overruled } = merge.counts;
  assert.equal(questions - resolved, merge.outcome?.ready === false ? merge.outcome.open.length : 0);
  assert.equal(merge.canSave, questions === resolved);
  const inResult = merge.automatic.filter(({ decisions: [{ verdict, ...decision }] }) => {
    if (isDeletion(user) || verdict.state !== 'auto') return decision.kind === 'existence';
    const isTaken = JSON.stringify(merge.cellOf({ ...decision, verdict })) === JSON.stringify(verdict.take);
    return isTaken && without(wordsIn(verdict.take), wordsIn(merge.outcome?.preview)).length === 0;
  });
  assert.deepEqual(
    [automatic, overruled],
    [inResult.length, isDeletion(user) ? 0 : merge.automatic.length - automatic],
  );
}

const edits = fc.array(fc.uniqueArray(fc.nat(FIELDS.length - 1), { maxLength: 3 }), { minLength: 2, maxLength: 3 });
const steps = fc.array(fc.tuple(fc.nat(2), fc.constantFrom(...Object.keys(ACTIONS)), fc.nat(20), fc.nat(20)), {
  maxLength: 40,
  size: 'max',
});

for (const [kind, format] of Object.entries({ row: ROW, note: NOTE }))
  // @tier ci, portable
  test(
    `in a ${kind}, a change disappears only if it was shown and decided, and the counts are true`,
    TIMEOUT,
    async (t) => {
      const { anna, ben } = await formTeam(t, ['anna', 'ben']);
      let runs = 0;
      const property = fc.property(edits, steps, async (first, actions) => {
        const story = new Story({ bucket: 'office', key: `k${runs++}` }, format);
        await story.put(anna, { value: format.value });
        for (const [index, places] of first.entries()) await story.edit(index === 0 ? anna : ben, 0, places);
        const users: Resolver[] = [];
        for (const device of [anna, ben]) {
          const drafts = new Map<string, string>();
          users.push({ story, device, drafts, merge: await openMerge(device, story.name, drafts), decided: new Set() });
        }
        for (const [who, action, index, option] of [
          ...actions,
          [0, 'reopen', 0, 0] as const,
          [0, 'save', 0, 0] as const,
        ]) {
          const user = pick(users, who) ?? assert.fail();
          await ACTIONS[action]?.(user, index, option);
          checkCounts(user);
          if (action === 'save' || action === 'undo') await story.check(anna);
        }
      });
      await fc.assert(property, { seed: 1, numRuns: 100 });
    },
  );

test('two resolutions of one conflict are a question without an original', TIMEOUT, async (t) => {
  const { anna, ben } = await formTeam(t, ['anna', 'ben']);
  const name = { bucket: 'office', key: 'Kitchen' };
  const row = { ...name, encoding: 'utf8', contentType: 'application/json', w: 'all' } as const;
  const { context } = await anna.call('put', { ...row, value: '{"price":900}' });
  await anna.call('put', { ...row, value: '{"price":950}', context });
  await ben.call('put', { ...row, value: '{"price":990}', context });
  const windows = [await openMerge(anna, name), await openMerge(ben, name)];
  for (const [column, merge] of windows.entries()) {
    assert.equal(merge.read?.hasResolutions, undefined);
    merge.answerFrom(column);
    await merge.save();
  }
  const merge = await openMerge(anna, name);
  const options = merge.questions.flatMap((question) => merge.optionsOf(question));
  assert.deepEqual(
    options.map(({ cells, columns: [column = -1], isOriginal }) => [
      merge.model?.columns[column]?.authors[0].dot,
      cells,
      isOriginal,
    ]),
    [950, 990].map((value) => [
      merge.read?.siblings.find((one) => one.value?.includes(String(value)))?.dot,
      [{ is: 'value', value }],
      false,
    ]),
  );
  assert.deepEqual([merge.read?.hasResolutions, merge.canSave], [true, false]);
});
