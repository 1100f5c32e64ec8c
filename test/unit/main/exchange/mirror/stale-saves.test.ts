/** Saves by an editor that takes no lock, and may have loaded an earlier version of its file. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isCopyName } from '../../../../../main/exchange/mirror/names.ts';
import { addShown, decodeShown, NO_TEXT, VERSIONS_MAX } from '../../../../../main/exchange/mirror/shown-versions.ts';
import { isStaleSave } from '../../../../../main/exchange/mirror/stale-saves.ts';
import { hashText } from '../../../../../main/exchange/mirror/text-hashes.ts';
import { Mirrored } from './mirrored.ts';

const hashed = (text: string) => hashText(Buffer.from(text)) ?? NO_TEXT;

function shownOf(versions: readonly string[]): string | undefined {
  let shown: string | undefined;
  for (const [at, text] of versions.slice(1).entries()) shown = addShown(shown, hashed(versions[at]!), hashed(text));
  return shown;
}

const typed = Array.from({ length: 3 * VERSIONS_MAX }, (_, length) => `price 12\nend\n${'x'.repeat(length)}`);

/** The versions that the file has shown, and then the save. */
const STALE: Readonly<Record<string, readonly string[]>> = {
  'lacks a new line': ['a\nb', 'a\nben\nb', 'a\nb\nada'],
  'has another line in its place': ['a', 'a\n- Call Meier', 'a\n- Call Huber\n- Invite Meier'],
  'lacks a line, and has one that both added': ['a', 'a\nmilk\neggs', 'a\nmilk'],
  'shares only blank lines': ['a', 'a\n\n\n\nben', 'a\n\n\n\nada'],
  'lacks one tick of three': ['- [ ] a\n- [ ] b\n- [ ] c', '- [x] a\n- [x] b\n- [x] c', '- [x] a\n- [x] b\n- [ ] c'],
  'has a removed line': ['a\nb\nc', 'a\nc', 'a\nb\nc\nd'],
  'has edited a removed line': ['a\npay rent\nc', 'a\nc', 'a\npay rent today\nc'],
  'has moved a removed line': ['a\nb\nc\nd', 'b\nc\nd', 'b\nc\nd\na'],
  'has the old order': ['a\nb\nc', 'b\na\nc', 'a\nb\nc\nd'],
  'has moved a third line past two that changed places': ['a\nb\nc', 'c\na\nb', 'b\nc\na'],
  'has edited an item that was unticked': ['- [x] a\nb', '- [ ] a\nb', '- [x] a today\nb'],
  'lacks a repeated line': ['x\na\nx', 'x\na\nx\nx', 'y\nx\na\nx'],
  'has another number': ['price 10', 'price 12', 'price 12.50'],
  'has an old field': ['{"n":10,"s":"a"}', '{"n":9,"s":"a"}', '{"n":10,"s":"b"}'],
  'has the old indentation': ['a:\nb', 'a:\n  b', 'a:\nb\nc'],
  'was made between two versions': ['a', 'a\n1\n2\n3', 'a\n1\n2\n3\n4', 'ada\n1\n2\n3'],
  'has what a teammate added and took back': ['a', 'a\nb', 'a', 'a\nb\nc'],
  'was made from a version that is no longer remembered': [...typed, `ada\n${typed[5]}`],
  'is older than much typing that was deleted again': [
    'price 10\nend',
    ...typed,
    'price 12\nend',
    'price 10\nend\nada',
  ],
  'is no text': ['a', 'b', '\0'],
  'is a text, and the file no longer is': ['a', '\0', 'a\nada'],
  'is older than a binary version': ['a', 'a\nben', '\0', 'a\nben\nmore', 'a\nben\nada'],
  'has a line that only forgotten versions had': [
    'price 12\nend\nold',
    'gone\nprice 12\nend',
    ...typed.slice(1),
    'price 12\nend',
    'ada\ngone\nprice 12\nend',
  ],
  'has edited a removed row': ['a,b\nMeier,open\nc,d', 'a,b\nc,d', 'a,b\nMeier,paid\nc,d'],
  'has edited and moved a removed line': ['a\npay rent\nc\nd', 'a\nc\nd', 'a\nc\nd\npay rent today'],
  'has rewritten an item that was ticked': ['- [ ] a\n- [ ] b', '- [x] a\n- [ ] b', '- [ ] b\n- [ ] c'],
  'has rewritten a moved line in its old place': ['a\nb\nc', 'b\nc\na', 'ada\nb\nc'],
  'has ticked the other of two equal items': ['- [ ] a\nb\n- [ ] a', '- [x] a\nb\n- [ ] a', '- [ ] a\nb\n- [x] a'],
  'has another number with a decimal comma': ['price 10', 'price 12', 'price 12,50'],
  'lacks a blank line': ['a\nb\nc', 'a\n\nb\nc', 'a\nb\nc\nada'],
  'has its own line in place of a blank one': ['a\nb', 'a\n\nb', 'a\nada\nb'],
  'has a removed blank line': ['a\n\nb', 'a\nb', 'a today\n\nb'],
  'lacks trailing spaces': ['a\nb', 'a  \nb', 'a\nb\nada'],
  'lacks the last line break': ['a', 'a\n', 'ada\na'],
  'has the old line endings': ['a\r\nb', 'a\nb', 'a\r\nb\r\nada'],
  'has the old byte order mark': ['\uFEFFa', 'a', '\uFEFFa\nada'],
  'shares only a new indentation': ['a\nb\nc', ' a\n b\n c\nben', ' a\n b\n c\nada'],
  'shares only punctuation': ['[]', '[\n{\n"a": 1\n}\n]', '[\n{\n"b": 2\n}\n]'],
};

const FRESH: Readonly<Record<string, readonly string[]>> = {
  'adds a line beside a new one': ['a', 'a\nben', 'a\nben\nada'],
  'continues a new line': ['a', 'a\nCall Meier', 'a\nCall Meier today'],
  'ticks a new item': ['- [ ] a', '- [ ] a\n- [ ] b', '- [ ] a\n- [x] b'],
  'ticks the item beside a removed one': ['- [ ] a\n- [ ] b', '- [ ] b', '- [x] b'],
  'changes another word of a changed line': [
    'We open at nine on Monday',
    'We open at ten on Monday',
    'We close at ten on Monday',
  ],
  'changes another field': ['{"n":10,"s":"a"}', '{"n":9,"s":"a"}', '{"n":9,"s":"b"}'],
  'rewrites one of three new lines': ['a', 'a\n1\n2\n3', 'a\n1\ntwo\n3'],
  'has other line endings and a byte order mark': ['a\n', 'ben\na\n', '\uFEFFben\r\na\r\nada'],
  'moves a new line': ['a\nb', 'a\nb\nben', 'ben\na\nb'],
  'continues an item that was ticked': ['- [ ] a', '- [x] a', '- [x] a today'],
  'removes an item that was moved': ['a\nb\nc', 'b\nc\na', 'b\nc'],
  'adds an item in place of a removed one': ['- [ ] Call Meier\nend', 'end', '- [ ] Pay rent\nend'],
  'changes another cell of a changed row': ['Meier,Bonn,12,open', 'Meier,Köln,12,open', 'Meier,Köln,12,paid'],
  'edits beside a new blank line': ['a\nb', 'a\n\nb', 'a today\n\nb\nada'],
  'types on a new last line': ['a\n', 'a\n\n', 'a\nada\n'],
  'is binary, like the file': ['a', '\0', '\0ada'],
  'follows much typing': [...typed, `ada\n${typed.at(-1)}`],
};

for (const [cases, isStale] of [
  [STALE, true],
  [FRESH, false],
] as const)
  for (const [title, texts] of Object.entries(cases))
    test(`a save that ${title} is ${isStale ? 'stale' : 'fresh'}`, () => {
      assert.equal(isStaleSave(shownOf(texts.slice(0, -1)), Buffer.from(texts.at(-1)!)), isStale);
    });

test('a save in UTF-16 or a code page is compared as text', () => {
  const shown = shownOf(['Büro', 'Büro\nben']);
  for (const encode of [
    (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
    (text: string) => Buffer.from(text, 'latin1'),
  ])
    assert.deepEqual(
      ['Büro\nada', 'Büro\nben\nada'].map((text) => isStaleSave(shown, encode(text))),
      [true, false],
    );
});

test('what a file remembers is bounded, and has no text', () => {
  const lines = Array.from({ length: 200 }, (_, index) => `Secret line ${index}`);
  const shown = shownOf(typed.map((text) => [...lines, text].join('\n')));
  const { versions, words } = decodeShown(shown);
  assert.equal(versions.length, VERSIONS_MAX);
  assert.ok(shown!.length < 4_000, `${shown!.length}`);
  assert.doesNotMatch(JSON.stringify([versions, [...words]]), /Secret/);
});

const PATH = 'a.md';
const FIRST = 'one\n\ntwo\n\nthree\n';
const BENS = FIRST.replace('three', 'THREE');
const ADAS = FIRST.replace('one', 'ONE');

/** Ada's editor has loaded `FIRST`, and the mirror has then written `BENS`. */
async function withReplacedFile(): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  mirrored.disk.write(PATH, FIRST);
  await mirrored.run(2_000);
  await benSaves(mirrored, BENS);
  return mirrored;
}

async function benSaves(mirrored: Mirrored, text: string | undefined): Promise<void> {
  await mirrored.benWrites(PATH, text);
  await mirrored.run(1_000);
  assert.equal(mirrored.disk.texts[PATH], text);
}

async function adaSaves(mirrored: Mirrored, text: string): Promise<readonly string[] | undefined> {
  mirrored.disk.replace(PATH, text);
  await mirrored.run(12_000);
  return (await mirrored.keys())[PATH];
}

test('a stale save stays a conflict through further saves, until the copy is deleted', async () => {
  const mirrored = await withReplacedFile();
  assert.deepEqual(await adaSaves(mirrored, ADAS), [ADAS, BENS]);
  assert.deepEqual(await adaSaves(mirrored, `zero\n${ADAS}`), [BENS, `zero\n${ADAS}`]);
  mirrored.disk.remove(Object.keys(mirrored.disk.texts).find(isCopyName)!);
  await mirrored.run();
  assert.deepEqual(await adaSaves(mirrored, ADAS), [ADAS]);
});

// @tier ci, portable
test('a file that has lost a conflict may still be open in its editor', async () => {
  for (const [text, versions] of [
    [`${ADAS}four\n`, [`${ADAS}four\n`, BENS]],
    [`${BENS}four\n`, [`${BENS}four\n`]],
  ] as const) {
    const mirrored = await withReplacedFile();
    await adaSaves(mirrored, ADAS);
    mirrored.disk.remove(PATH);
    await mirrored.run();
    assert.deepEqual(mirrored.disk.texts, { [PATH]: BENS });
    assert.deepEqual(await adaSaves(mirrored, text), versions);
  }
});

// @tier ci, portable
test('a file remembers its texts while the team deletes and recreates its key', async () => {
  const mirrored = await withReplacedFile();
  await adaSaves(mirrored, `${BENS}four\n`);
  await benSaves(mirrored, undefined);
  await benSaves(mirrored, `${BENS}five\n`);
  assert.deepEqual(await adaSaves(mirrored, `${BENS}four\nsix\n`), [`${BENS}five\n`, `${BENS}four\nsix\n`]);
});

// @tier ci, portable
test('a file that was missing when a newer version arrived remembers its text', async () => {
  for (const [text, versions] of [
    [ADAS, [ADAS, BENS]],
    [`${BENS}four\n`, [`${BENS}four\n`]],
  ] as const)
    for (const isPaused of [false, true]) {
      const mirrored = await Mirrored.start();
      const paths = isPaused ? [PATH, 'b.md'] : [PATH];
      for (const path of paths) mirrored.disk.write(path, FIRST);
      await mirrored.run(2_000);
      for (const path of paths) mirrored.disk.remove(path);
      await mirrored.run();
      await mirrored.benWrites(PATH, BENS);
      if (isPaused) await mirrored.answer('restore');
      await mirrored.run(2_000);
      assert.equal(mirrored.disk.texts[PATH], BENS);
      assert.deepEqual(await adaSaves(mirrored, text), versions);
    }
});

test('any save is stale after a text that is not known', () => {
  assert.ok(isStaleSave(addShown(undefined, null, hashed('a')), Buffer.from('a\nb')));
});

// @tier ci, portable
test('after a save that has a teammate’s change, the next one may undo it', async () => {
  const mirrored = await withReplacedFile();
  assert.deepEqual(await adaSaves(mirrored, `${BENS}four\n`), [`${BENS}four\n`]);
  assert.deepEqual(await adaSaves(mirrored, FIRST), [FIRST]);
});
