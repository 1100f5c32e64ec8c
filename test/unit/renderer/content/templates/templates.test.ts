import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api, KeyName, KeyRow, ReadResult } from '../../../../../main/contract/index.ts';
import { catalogueOf, resolveWrittenTarget } from '../../../../../main/shared/links/resolve.ts';
import { fillTemplate } from '../../../../../renderer/content/templates/fill-template.ts';
import { findTemplates } from '../../../../../renderer/content/templates/find-templates.ts';

function nameOf(path: string): KeyName {
  const [bucket = '', ...parts] = path.split('/');
  return { bucket, key: parts.join('/') };
}

function apiWith(paths: readonly string[], text: string | null = ''): Pick<Api, 'keys' | 'get' | 'resolveLinks'> {
  const names = paths.toSorted().map(nameOf);
  return {
    keys({ bucket, prefix = '', limit = 100 }) {
      if (bucket === 'VORLAGEN') return Promise.reject(new Error('offline'));
      const keys = names
        .filter((name) => name.bucket === bucket && name.key.startsWith(prefix))
        .map(({ key }) => ({ key, contentType: key.endsWith('.png') ? 'image/png' : 'text/markdown' }) as KeyRow);
      return Promise.resolve({ keys: keys.slice(0, limit), ...(keys.length > limit && { next: 'more' }) });
    },
    get: () =>
      Promise.resolve({
        siblings: [{ value: text, deleted: text === null, encoding: 'utf8', contentType: 'text/markdown' }],
      } as unknown as ReadResult),
    resolveLinks: ({ note, targets }) =>
      Promise.resolve({
        resolved: targets.map((link) => resolveWrittenTarget(link, note, catalogueOf(names)) ?? null),
        complete: true,
      }),
  };
}

const fill = (text: string | null, note: string, paths: readonly string[] = []) =>
  fillTemplate(apiWith(paths, text), nameOf('Shed/Templates/Visit'), nameOf(note), new Date(2026, 2, 4, 0, 5));

test('templates are found in any letter case, also among many similar titles', async () => {
  const api = apiWith([
    ...Array.from({ length: 80 }, (_, at) => `Shed/Temp ${at}`),
    'Shed/TempLates/Visit.md',
    'Shed/TempLates/logo.png',
    'Shed/Templates of old/No',
    'Shed/vorlagen/Briefe/Angebot',
    'Office/Templates/Elsewhere',
    'TEMPLATES/Minutes',
  ]);
  const labels = async (current: string) =>
    (await findTemplates(api, ['Office', 'Shed', 'TEMPLATES', 'VORLAGEN'], current)).map(({ label }) => label);
  assert.deepEqual(await labels('Shed'), ['Briefe/Angebot', 'Minutes', 'Visit']);
  assert.deepEqual(await labels(''), ['Minutes']);
});

test('title, date and time are filled in once; other braces stay', async () => {
  assert.equal(
    await fill('# {{title}}\r\n{{ Date }} {{time}} {{who}}', 'Shed/Visits/$& {{date}}.md'),
    '# $& {{date}}\r\n2026-03-04 00:05 {{who}}',
  );
  assert.equal(await fill(null, 'Shed/New'), null);
});

test("a template's pictures and links lead to the same keys from the new note", async () => {
  const paths = ['Shed/Templates/a b.png', 'Shed/Tools'];
  const text = '![A](a%20b.png) ![[a b.png|80]] [[Tools#Saws]] [[#Own]] [[Missing]] [w](https://a.example)';
  assert.equal(await fill(text, 'Shed/Visits/May', paths), text);
  assert.equal(
    await fill(text, 'Office/May', paths),
    '![A](/Shed/Templates/a%20b.png) ![[/Shed/Templates/a b.png|80]] [[/Shed/Tools#Saws]] [[#Own]] [[Missing]] [w](https://a.example)',
  );
  assert.equal(
    await fill('![A](a%20b.png)', 'Shed/May', [...paths, 'Shed/a b.png']),
    '![A](/Shed/Templates/a%20b.png)',
  );
});
