// @tier ci
/**
 * Ben edits checklists in the team, and Ada saves them in a mirror with an editor that takes no lock. A stale save is made
 * from an earlier version of the file, and a fresh one from the current version. `MIRROR_SEEDS=A-B` sets the seeds.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SeededRandom } from '../sim/world/random.ts';
import { Mirrored } from '../unit/main/exchange/mirror/mirrored.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['MIRROR_SEEDS'] ?? '1-4').split('-').map(Number);
const FILES = 50;
const ROUNDS = 6;
const VERBS = ['Call', 'Ask', 'Pay', 'Invite'];
const WORDS = ['Meier', 'Huber', 'the', 'bank', 'about', 'rent', 'today', 'again', 'for', 'May', '12', '13'];

/** The model knows each item by its `id`, which the text does not show. */
interface Item {
  readonly id: number;
  readonly text: string;
  readonly isDone: boolean;
  readonly hasGap: boolean;
}

type List = readonly Item[];

interface Trial {
  readonly path: string;
  /** Ada's last save, and then each of Ben's versions. */
  readonly versions: readonly List[];
  readonly loaded: List;
  readonly saved: List;
  readonly lineEnd: string;
}

function textOf(list: List, lineEnd = '\n'): string {
  const lines = list.flatMap(({ text, isDone, hasGap }) => [
    ...(hasGap ? [''] : []),
    `- [${isDone ? 'x' : ' '}] ${text}`,
  ]);
  return ['# Tasks', ...lines, ''].join(lineEnd);
}

class Writer {
  readonly #random: SeededRandom;
  readonly #texts = new Set<string>();

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /** Its words are common, but no other item begins like it. */
  item(): Item {
    const random = this.#random;
    for (;;) {
      const text = `${random.pick(VERBS)} ${random.pick(WORDS)} ${random.pick(WORDS)}`;
      if (this.#texts.has(text)) continue;
      this.#texts.add(text);
      return { id: this.#texts.size, text, isDone: false, hasGap: random.chance(0.2) };
    }
  }

  /** Returns the versions of one edit. Typing has several. */
  edit(list: List): readonly List[] {
    const random = this.#random;
    const item = random.pick(list);
    const at = list.indexOf(item);
    const place = random.chance(0.5) ? list.length : at;
    const kinds = ['add', 'type', 'append', 'reword', 'tick', 'tick', 'move', ...(list.length > 2 ? ['remove'] : [])];
    switch (random.pick(kinds)) {
      case 'add':
        return [list.toSpliced(place, 0, this.item())];
      case 'type': {
        const typed = this.item();
        const lengths = [typed.text.length - 4, typed.text.length - 1, typed.text.length];
        return lengths.map((length) =>
          list.toSpliced(place, 0, { ...typed, text: typed.text.slice(0, length).trim() }),
        );
      }
      case 'append':
        return [list.with(at, { ...item, text: `${item.text} ${random.pick(WORDS)}` })];
      case 'reword':
        return [list.with(at, { ...item, text: this.item().text })];
      case 'tick':
        return [list.with(at, { ...item, isDone: !item.isDone })];
      case 'move':
        return [list.toSpliced(at, 1).toSpliced(random.pick([...list.keys()]), 0, item)];
      default:
        return [list.toSpliced(at, 1)];
    }
  }
}

function drawTrial(random: SeededRandom, path: string): Trial {
  const writer = new Writer(random);
  const first = Array.from({ length: random.pick([3, 8, 20]) }, () => ({
    ...writer.item(),
    isDone: random.chance(0.3),
  }));
  let versions: readonly List[] = [first];
  for (let edits = random.pick([1, 1, 2, 3, 5]); edits > 0; edits -= 1) {
    // Edits that follow each other quickly reach the disk as one version.
    const shown = versions.length > 1 && random.chance(0.3) ? versions.slice(0, -1) : versions;
    versions = [...shown, ...writer.edit(versions.at(-1)!)].slice(0, ROUNDS + 1);
  }
  const current = versions.at(-1)!;
  const loaded = random.chance(0.5) ? current : random.pick(versions.slice(0, -1));
  let saved = loaded;
  const shared = current.find(({ id }) => !loaded.some((item) => item.id === id));
  if (shared !== undefined && random.chance(0.4)) saved = saved.toSpliced(current.indexOf(shared), 0, shared);
  // Without an edit, the save is an older file that is copied in.
  for (let edits = random.pick(loaded === current ? [1, 1, 2] : [0, 1, 1, 2]); edits > 0; edits -= 1)
    saved = writer.edit(saved).at(-1)!;
  return { path, versions, loaded, saved, lineEnd: random.pick(['\n', '\n', '\r\n']) };
}

/** Ben's edits from `loaded` to `current` that `saved` lacks. Ada may have continued a line of his. */
function lostEdits(loaded: List, current: List, saved: List): readonly string[] {
  const lost: string[] = [];
  const find = (list: List, { id }: Item) => list.find((item) => item.id === id);
  for (const item of current) {
    const old = find(loaded, item);
    const own = find(saved, item);
    if (old?.text !== item.text && !saved.some(({ text }) => `${text} `.startsWith(`${item.text} `)))
      lost.push(`the text "${item.text}"`);
    if ((old?.isDone ?? false) !== item.isDone && own !== undefined && own.isDone !== item.isDone)
      lost.push(`the tick of "${item.text}"`);
    for (const later of current.slice(current.indexOf(item) + 1)) {
      const isReversed = (list: List): boolean => {
        const [one, other] = [find(list, item), find(list, later)];
        return one !== undefined && other !== undefined && list.indexOf(one) > list.indexOf(other);
      };
      if (isReversed(loaded) && isReversed(saved)) lost.push(`"${item.text}" before "${later.text}"`);
    }
  }
  for (const item of loaded)
    if (find(current, item) === undefined && saved.some(({ text }) => text.startsWith(item.text)))
      lost.push(`the removal of "${item.text}"`);
  return lost;
}

/** Returns the team's versions of each file after Ada's save. */
async function play(trials: readonly Trial[], isRestarted: boolean): ReturnType<Mirrored['keys']> {
  const mirrored = await Mirrored.start();
  for (const { path, versions } of trials) mirrored.disk.write(path, textOf(versions[0]!));
  await mirrored.run(2_000);
  for (let round = 1; round <= ROUNDS; round += 1) {
    const edited = trials.filter(({ versions }) => round < versions.length);
    for (const { path, versions } of edited) await mirrored.benWrites(path, textOf(versions[round]!));
    await mirrored.run(1_000);
    const { texts } = mirrored.disk;
    for (const { path, versions } of edited) assert.equal(texts[path], textOf(versions[round]!));
    if (isRestarted) await mirrored.restart();
  }
  for (const { path, saved, lineEnd } of trials) mirrored.disk.replace(path, textOf(saved, lineEnd));
  // The members would merge within this time.
  await mirrored.run(12_000);
  return mirrored.keys();
}

test('a save without a lock loses no edit of a teammate, and a fresh one is seldom a conflict', async (t) => {
  const losses: string[] = [];
  const count = { stale: 0, fresh: 0, needless: 0 };
  for (let seed = FIRST; seed <= LAST; seed += 1) {
    const random = new SeededRandom(seed, 'stale saves');
    const trials = Array.from({ length: FILES }, (_, index) => drawTrial(random, `${index}.md`));
    const keys = await play(trials, seed % 2 === 0);
    for (const { path, versions, loaded, saved, lineEnd } of trials) {
      const current = versions.at(-1)!;
      const [ada, ben] = [textOf(saved, lineEnd), textOf(current)];
      const isConflict = keys[path]?.length !== 1;
      assert.deepEqual(keys[path], isConflict ? [ada, ben].sort() : [ada], `seed ${seed}, ${path}`);
      count[loaded === current ? 'fresh' : 'stale'] += 1;
      if (loaded === current && isConflict) count.needless += 1;
      const lost = isConflict ? [] : lostEdits(loaded, current, saved);
      if (lost.length > 0) losses.push(`seed ${seed}, ${path}: ${lost.join(', ')}\n${textOf(loaded)}${ben}${ada}`);
    }
  }
  t.diagnostic(`${losses.length} of ${count.stale} stale saves lost an edit`);
  t.diagnostic(`${count.needless} of ${count.fresh} fresh saves were conflicts`);
  assert.deepEqual(losses.slice(0, 3), []);
  assert.ok(count.needless < count.fresh / 7);
});
