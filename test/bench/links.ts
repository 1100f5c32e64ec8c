/**
 * Measures the link index, in CPU time. With a folder of Markdown files, it counts the links that find their target.
 *
 *   npm run bench -- links [VAULT]
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { openIndex } from '../../main/data/search/index-file.ts';
import type { Document } from '../../main/data/search/protocol.ts';
import { relinked } from '../../main/shared/links/rewrites.ts';
import { scanNote } from '../../main/shared/links/scan.ts';
import { sectionOf } from '../../main/shared/links/sections.ts';
import { isExternal } from '../../main/shared/links/targets.ts';

const BUCKET = 'notes';
const NOTES = 10_000;
const MOVED = 1_000;
const LINKS_A_NOTE = 5;

const dir = mkdtempSync(join(tmpdir(), 'ringleaf-links-bench-'));
const index = openIndex(join(dir, 'team.sqlite'));
const [vault] = process.argv.slice(2);
if (vault === undefined) measureMove();
else countLinks(vault);
index.close();
rmSync(dir, { recursive: true, force: true });

function add(texts: ReadonlyMap<string, string>): void {
  index.add(
    [...texts].map(([key, text], at): Document => {
      const contentType = key.endsWith('.md') ? 'text/markdown' : 'application/octet-stream';
      const values = [{ bytes: Buffer.from(text), contentType }];
      return { bucket: BUCKET, key, partition: at % 1_024, leaf: 0, hash: new Uint8Array(8), values, writtenAt: at };
    }),
  );
}

function timed<T>(label: string, work: () => T): T {
  const before = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(before);
  console.log(`${label}: ${((user + system) / 1e3).toFixed(0)} ms`);
  return result;
}

/** A tenth of the notes are in the folder that moves. Links alternate between short names and full paths. */
function measureMove(): void {
  const pathOf = (at: number): string => `folder ${Math.floor(at / MOVED)}/note ${at}`;
  const textOf = (at: number): string =>
    Array.from({ length: LINKS_A_NOTE }, (_, link) => {
      const to = (at * 7 + link * 1_999) % NOTES;
      return `See [[${link % 2 === 0 ? `note ${to}` : pathOf(to)}]] for the next step. #tag${to % 50}`;
    }).join('\n\n');
  const texts = new Map(Array.from({ length: NOTES }, (_, at) => [`${pathOf(at)}.md`, textOf(at)]));
  timed(`index ${NOTES} notes`, () => add(texts));
  const moves = [...texts.keys()]
    .slice(0, MOVED)
    .map((key) => ({ from: { bucket: BUCKET, key }, to: { bucket: BUCKET, key: key.replace('folder 0', 'archive') } }));
  const sources = timed(`plan the move of ${MOVED} notes`, () => index.planRelink(moves, { keys: [], folders: [] }));
  timed(`rewrite ${sources.length} notes`, () =>
    sources.map(({ key, rewrites }) => relinked(texts.get(key) ?? '', 'text/markdown', rewrites)),
  );
  timed('backlinks of one note', () =>
    index.backlinks({ bucket: BUCKET, key: `${pathOf(7)}.md` }, { keys: [], folders: [] }),
  );
  timed('all tags', () => index.tags(BUCKET));
  timed('the 100 latest titles', () => index.changed({ bucket: BUCKET, limit: 100 }));
}

function countLinks(root: string): void {
  const paths = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  const texts = new Map(
    paths.map((path) => [
      relative(root, path).replaceAll(sep, '/'),
      path.endsWith('.md') ? readFileSync(path, 'utf8') : '',
    ]),
  );
  add(texts);
  const counts = { links: 0, linksFound: 0, embeds: 0, embedsFound: 0, sections: 0, sectionsFound: 0 };
  for (const [key, text] of texts) {
    const links = scanNote(text).links.filter((link) => !isExternal(link));
    const resolved = index.resolve({ bucket: BUCKET, key }, links, { keys: [], folders: [] });
    for (const [at, { embed, target }] of links.entries()) {
      const found = resolved[at] ?? undefined;
      const count = (kind: 'links' | 'embeds' | 'sections', isFound: boolean): void => {
        counts[kind] += 1;
        if (isFound) counts[`${kind}Found`] += 1;
        else console.log(`missing in ${kind}: ${target} (${key})`);
      };
      count(embed ? 'embeds' : 'links', found !== undefined);
      if (found?.key.endsWith('.md') === true && found.fragment !== '')
        count('sections', sectionOf(texts.get(found.key) ?? '', found.fragment) !== undefined);
    }
  }
  console.log(counts);
}
