/** Checks that the manual's links resolve and that its lists match the product. */
import assert from 'node:assert/strict';
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { OPTIONS } from '../../../main/cli/options.ts';
import { helpOf } from '../../../main/cli/output/help.ts';
import { manifestSchema, parseManifest } from '../../../main/exchange/exports/manifest.ts';
import { anchorsOf } from '../../../main/shared/help-pages.ts';
import { findFiles } from '../../runner/project.ts';
import { blocksOf, pageAt, pages, proseOf, ROOT, type Page } from './documents.ts';

interface Link {
  readonly from: string;
  /** Relative to the project root. */
  readonly to: string;
  readonly heading: string | undefined;
}

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const readAll = (pattern: string): string => globSync(pattern, { cwd: ROOT }).map(read).join('\n');
const isFolderReadme = (path: string): boolean => /^(?!docs\/).+\/README\.md$/.test(path);
const unique = (texts: Iterable<string>): readonly string[] => [...new Set(texts)].sort();
const missingIn = ({ text }: Page, names: readonly string[]): readonly string[] =>
  names.filter((name) => !text.includes(name));

function linksOf(page: Page): readonly Link[] {
  return [...proseOf(page).matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => {
      const [path = '', heading] = target.split('#');
      const to = path === '' ? page.path : posix.join(posix.dirname(page.path), path);
      return { from: page.path, to, heading };
    });
}

function headingsOf(page: Page): readonly string[] {
  return [...proseOf(page).matchAll(/^#+ (.+)$/gm)].map(([, title = '']) => title);
}

function isDead({ to, heading }: Link): boolean {
  return !existsSync(join(ROOT, to)) || (heading !== undefined && !anchorsOf(headingsOf(pageAt(to))).includes(heading));
}

const links = pages.flatMap(linksOf);
const sources = findFiles(['{main,p2p,renderer,storage}/**/*.{ts,svelte}', '*.{ts,yml}']);

test('every link leads to a file and an existing heading', () => {
  assert.deepEqual(links.filter(isDead), []);
});

test('every page and heading that the source names exists', () => {
  const named = sources.flatMap((from) =>
    [...read(from).matchAll(/\b((?:docs|main|p2p|renderer|storage|test)\/[\w/-]+\.md)(?:#([\w-]+))?/g)].map(
      ([, to = '', heading]) => ({ from, to, heading }),
    ),
  );
  assert.ok(named.length > 20);
  assert.deepEqual(named.filter(isDead), []);
});

test('every page of the reference begins with an example', () => {
  const without = pages
    .filter(({ path }) => path.startsWith('docs/reference/') && path !== 'docs/reference/README.md')
    .filter(({ text }) => !/^```/m.test(text.split(/^## /m)[0] ?? ''));
  assert.deepEqual(
    without.map(({ path }) => path),
    [],
  );
});

test('every page of the manual can be reached from the README', () => {
  const reached = new Set(['README.md']);
  for (const path of reached) for (const { from, to } of links) if (from === path) reached.add(to);
  assert.deepEqual(
    pages.map(({ path }) => path).filter((path) => !reached.has(path) && !isFolderReadme(path)),
    [],
  );
});

/** A number such as 0.7 that is no part of a longer number, has no unit, and ends no table cell. */
const EARLIER_RELEASE =
  /(?<![\d.,–×$-])\b0\.[1-9](?:\.0)?\b(?![.,]\d|–| \|| ?(?:[%×]|(?:[mµ]?s|[kMG]i?B|seconds?|times|to 0\.\d+ m?s)\b))/;
const EARLIER_RELEASES = /\b(?:older|earlier|previous|later|newer) releases?\b/i;

test('only the changelog, Releases and Migrations describe earlier releases, and other pages link there', () => {
  const mentions = pages
    .filter(({ path }) => !['CHANGELOG.md', 'docs/releases.md', 'main/migrations/README.md'].includes(path))
    .flatMap((page) =>
      proseOf(page)
        .replaceAll(/<!-- generated[^]*?<!-- end -->|`[^`\n]*`/g, '')
        .split(/\n|(?<=\.) (?=[A-Z[])/)
        .filter((text) => EARLIER_RELEASE.test(text) || (EARLIER_RELEASES.test(text) && !text.includes('releases.md')))
        .map((sentence) => `${page.path}: ${sentence}`),
    );
  assert.deepEqual(mentions, []);
});

test('every picture is shown by a page', () => {
  const shown = new Set(links.map(({ to }) => to));
  const pictures = readdirSync(join(ROOT, 'docs/screens')).map((name) => `docs/screens/${name}`);
  assert.deepEqual(
    pictures.filter((path) => !shown.has(path)),
    [],
  );
});

test('every fenced block names its language, and so is tested', () => {
  assert.deepEqual(
    pages.flatMap(blocksOf).filter(({ language }) => language === ''),
    [],
  );
});

test('every source file that a page names exists', () => {
  const named = unique(
    pages.flatMap((page) =>
      [...proseOf(page).matchAll(/`((?:main|p2p|renderer|storage|test)\/[\w./-]*)`/g)].map(([, path = '']) => path),
    ),
  );
  assert.ok(named.length > 20);
  assert.deepEqual(
    named.filter((path) => !existsSync(join(ROOT, path))),
    [],
  );
});

test('every folder of engine, store and member is described', () => {
  const overviews = { p2p: 'p2p/README.md', storage: 'storage/README.md', main: 'docs/architecture.md' };
  for (const [top, page] of Object.entries(overviews)) {
    const folders = readdirSync(join(ROOT, top), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => `\`${top}/${name}\``);
    assert.deepEqual(missingIn(pageAt(page), folders), []);
  }
});

test('every npm script that a page names exists', () => {
  const { scripts } = JSON.parse(read('package.json')) as { readonly scripts: Readonly<Record<string, string>> };
  const named = unique(
    pages.flatMap(({ text }) => [...text.matchAll(/npm run ([\w:]+)/g)].map(([, name = '']) => name)),
  );
  assert.deepEqual(
    named.filter((name) => !Object.hasOwn(scripts, name)),
    [],
  );
});

test('the reference has every error code and metric', () => {
  const page = pageAt('docs/reference/http.md');
  const codes = unique(
    [...read('main/contract/error-code.ts').matchAll(/\| '([A-Z_]+)'/g)].map(([, code = '']) => code),
  );
  assert.deepEqual(
    missingIn(
      page,
      codes.filter((code) => code !== 'NOT_YET'),
    ),
    [],
  );
  const metrics = [...read('main/server/status/metrics.ts').matchAll(/(?:name: 'ringleaf_|gauge\(')(\w+)'/g)].map(
    ([, name = '']) => `ringleaf_${name}`,
  );
  assert.deepEqual(missingIn(pageAt('docs/reference/status.md'), metrics), []);
});

test('the reference has every start option and finding', () => {
  const page = pageAt('docs/reference/command-line.md');
  const lists = [...read('main/base/device/option-names.ts').matchAll(/_OPTIONS = \[([^\]]+)\]/g)]
    .map(([, names = '']) => names)
    .join();
  const options = [...lists.matchAll(/'([\w-]+)'/g)].map(([, name = '']) => `--${name}`);
  assert.ok(options.length > 10);
  assert.deepEqual(missingIn(page, options), []);
  assert.deepEqual(
    options.filter((option) => helpOf('start')?.includes(option) !== true),
    [],
  );
  const findings = [...readAll('main/server/status/*.ts').matchAll(/\bid: '([a-z-]+)'/g)].map(
    ([, id = '']) => `\`${id}\``,
  );
  assert.deepEqual(missingIn(pageAt('docs/reference/network.md'), findings), []);
});

test('the reference explains every option', () => {
  const [, table = ''] = pageAt('docs/reference/command-line.md').text.split(/^## (?:Options|Exit codes)$/m);
  assert.deepEqual(unique(table.match(/(?<=^\| `--)[\w-]+/gm) ?? []), unique(Object.keys(OPTIONS)));
});

test('the reference has the fields of an export’s manifest, and a valid example', () => {
  const page = pageAt('docs/reference/exports.md');
  const { entries } = manifestSchema;
  const levels = { '': entries, 'buckets[].': entries.buckets.item.entries, 'files[].': entries.files.item.entries };
  const declared = Object.entries(levels).flatMap(([prefix, fields]) =>
    Object.entries<{ readonly type: string }>(fields).map(([name, { type }]) => [
      `\`${prefix}${name}\``,
      type !== 'exact_optional',
    ]),
  );
  const [, table = ''] = page.text.split('## The manifest');
  const listed = [...table.matchAll(/^\| (`.*?`) \| (required)?/gm)].flatMap(([, names = '', required]) =>
    names.split(', ').map((name) => [name, required !== undefined]),
  );
  assert.deepEqual(Object.fromEntries(listed), Object.fromEntries(declared));
  parseManifest(blocksOf(page).findLast(({ language }) => language === 'json')?.text ?? '');
});

/** The English messages of all catalogues, without tags and hidden text, split into their variants and sentences. */
async function labelsOfWindow(): Promise<ReadonlySet<string>> {
  const files = globSync('{renderer,main}/**/*.ts', { cwd: ROOT }).filter((path) => /= translator\('/.test(read(path)));
  const modules = (await Promise.all(files.map((path) => import(pathToFileURL(join(ROOT, path)).href)))) as Readonly<
    Record<string, { readonly english?: Readonly<Record<string, string>> }>
  >[];
  return new Set(
    modules
      .flatMap((module) => Object.values(module).flatMap(({ english = {} }) => Object.values(english)))
      .flatMap((message) => message.replaceAll(/<hidden>.*?<\/hidden>|<[^>]+>/g, '').split(/\n\s*\*?\[\w+\] |\n|\. /))
      .map((label) => label.replace(/:?\s*\{ \$\w+ \}$|:$/, '')),
  );
}

/** In no catalogue: icons, the names of languages, a stored heading, a switch of the demo and settings of macOS. */
const OTHER_LABELS = new Set([
  '+',
  '−',
  '…',
  'English',
  'Deutsch',
  'Original values (Ringleaf)',
  'Power',
  'System Settings',
  'Privacy & Security',
  'Local Network',
]);

test('each bold text of the guide is a whole label of the window', async () => {
  const labels = await labelsOfWindow();
  const unknown = pages
    .filter(({ path }) => path.startsWith('docs/guide/'))
    .flatMap((page) =>
      [...proseOf(page).matchAll(/\*\*([^*]+)\*\*/g)]
        .map(([, text = '']) => text)
        .filter((text) => !labels.has(text) && !OTHER_LABELS.has(text))
        // A bold question that begins a paragraph is the guide's own.
        .filter((text) => !(text.endsWith('?') && page.text.includes(`\n\n**${text}**`)))
        .map((text) => `${page.path}: ${text}`),
    );
  assert.deepEqual(unknown, []);
});
