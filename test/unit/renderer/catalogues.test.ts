/** Checks every message catalogue on disk: those of the window, the desktop app and the member. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { parse, type Translations } from '../../../main/shared/i18n/translator.ts';

interface Catalogue {
  readonly file: string;
  readonly name: string;
  readonly english: Readonly<Record<string, string>>;
  readonly german: Translations;
}

const ROOT = join(import.meta.dirname, '../../..');
const sources = new Map(
  globSync('{main,renderer}/**/*.{ts,svelte}', { cwd: ROOT }).map((file) => [
    join(ROOT, file),
    readFileSync(join(ROOT, file), 'utf8'),
  ]),
);
const catalogues = await Promise.all(
  [...sources].filter(([, text]) => text.includes(' = translator(')).map(([file]) => load(file)),
);

async function load(file: string): Promise<Catalogue> {
  const { t } = await import(pathToFileURL(file).href);
  const german = await import(pathToFileURL(file.replace(/\.ts$/, '.de.ts')).href);
  return { file, name: t.catalog, english: t.english, german: german.default };
}

/** The ids, prefixed with their catalogue's name, of all messages for which `isFaulty` holds. */
function messagesWhere(isFaulty: (english: string, german: string) => boolean): readonly string[] {
  return catalogues.flatMap(({ name, english, german }) =>
    Object.entries(english)
      .filter(([id, pattern]) => isFaulty(pattern, german[name]?.[id] ?? ''))
      .map(([id]) => `${name}.${id}`),
  );
}

function isSubset(some: readonly string[] | null, all: readonly string[] | null): boolean {
  return (some ?? []).every((item) => all?.includes(item));
}

/** Fluent silently ends a pattern at some syntax errors, so a marker is appended and must survive parsing. */
function isValid(pattern: string): boolean {
  try {
    return pattern !== '' && JSON.stringify(parse(`${pattern}∎`)).includes('∎');
  } catch {
    return false;
  }
}

test('catalogue names are unique, and German has the same names and ids', () => {
  assert.ok(catalogues.length > 10, 'expected over 10 catalogues');
  const names = catalogues.map(({ name }) => name);
  assert.deepEqual(names, [...new Set(names)]);
  for (const { name, english, german } of catalogues) {
    assert.deepEqual(Object.keys(german), [name]);
    assert.deepEqual(Object.keys(german[name] ?? {}).toSorted(), Object.keys(english).toSorted(), name);
  }
});

test('every pattern is valid Fluent', () => {
  // Only patterns with a placeable are parsed at run time.
  const isBroken = (pattern: string): boolean => pattern === '' || (pattern.includes('{') && !isValid(pattern));
  assert.deepEqual(
    messagesWhere((english, german) => isBroken(english) || isBroken(german)),
    [],
  );
});

test('every variable is spaced so that the compiler finds it', () => {
  assert.deepEqual(
    messagesWhere((english) => /\{\$|\$\w+\}/.test(english)),
    [],
  );
});

test('German has the same variables and tags as English', () => {
  const all = /(?<=\{\s*)\$\w+|<\w+(?=\s*\/?>)/g;
  // German may omit a variable that only selects a variant, such as the count behind "was" and "were".
  const printed = /(?<=\{\s*)\$\w+(?=\s*\})|<\w+(?=\s*\/?>)/g;
  const agree = (english: string, german: string): boolean =>
    isSubset(german.match(all), english.match(all)) && isSubset(english.match(printed), german.match(all));
  assert.deepEqual(
    messagesWhere((english, german) => !agree(english, german)),
    [],
  );
});

// @tier ci, portable
test('every message is used in the source', () => {
  const unused = catalogues.flatMap(({ file, name, english }) => {
    const code = codeThatCanName(file);
    const templates = [...code.matchAll(/(?:\bt|\.rich|\.phrase)\(`([^`]+)`/g)].map(
      ([, id = '']) => new RegExp(`^${id.replaceAll(/\$\{[^}]*\}/g, '.+')}$`),
    );
    // `textsOf` names a finding's other two messages by its title.
    const isOfUsedTitle = (id: string): boolean => {
      const title = id.replace(/(Seen|Todo)$/, '');
      return (
        name === 'findings' &&
        [title, `${title}Seen`, `${title}Todo`].every((one) => one in english) &&
        code.includes(`'${title}'`)
      );
    };
    return Object.keys(english)
      .filter((id) => !code.includes(`'${id}'`) && !isOfUsedTitle(id))
      .filter((id) => !templates.some((template) => template.test(id)))
      .map((id) => `${name}.${id}`);
  });
  assert.deepEqual(unused, []);
});

/** The files that import a catalogue, and their own imports and the contract, whose union types can serve as ids. */
function codeThatCanName(catalogue: string): string {
  const users = [...sources.keys()].filter((file) => importsOf(file).includes(catalogue));
  const contract = [...sources.keys()].filter((file) => file.startsWith(join(ROOT, 'main/contract') + sep));
  const files = new Set([...users, ...users.flatMap(importsOf), ...contract]);
  const isCatalogue = (file: string): boolean => file.endsWith('.de.ts') || catalogues.some((one) => one.file === file);
  const texts = [...files].flatMap((file) => (isCatalogue(file) ? [] : (sources.get(file) ?? [])));
  // The contract takes the outcomes of a dial from the network layer.
  return [...texts, readFileSync(join(ROOT, 'p2p/libp2p/dialling/facts.ts'), 'utf8')].join('\n');
}

function importsOf(file: string): readonly string[] {
  const text = sources.get(file) ?? '';
  return [...text.matchAll(/from '(\.[^']+\.ts)'/g)].map(([, path = '']) => join(dirname(file), path));
}
