/** The part of the import law that dependency-cruiser cannot express. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { test } from 'node:test';
import { ROOT } from './documents.ts';

const GROUPS = '{main/{base,data,exchange,server},renderer/{status,content,workspace,exchange,manage}}';

const featureOf = (path: string): string => path.split('/').slice(0, 3).join('/');

function memberFilesWith(pattern: RegExp): readonly string[] {
  return globSync('main/**/*.ts', { cwd: ROOT })
    .filter((file) => pattern.test(readFileSync(join(ROOT, file), 'utf8')))
    .map((file) => file.replaceAll('\\', '/'))
    .sort();
}

test('no two features import each other, directly or through others', () => {
  const imports = new Map<string, Set<string>>();
  for (const found of globSync(`${GROUPS}/*/**/*.{ts,svelte}`, { cwd: ROOT })) {
    const file = found.replaceAll('\\', '/');
    const imported = imports.get(featureOf(file)) ?? new Set();
    for (const [, path = ''] of readFileSync(join(ROOT, file), 'utf8').matchAll(/(?:from |import\()'(\.[^']+)'/g))
      imported.add(featureOf(posix.join(posix.dirname(file), path)));
    imported.delete(featureOf(file));
    imports.set(featureOf(file), imported);
  }
  assert.ok(imports.size > 40, 'expected over 40 features');
  const inCycles = [...imports].filter(([feature, imported]) => {
    const reached = new Set(imported);
    for (const one of reached) for (const next of imports.get(one) ?? []) reached.add(next);
    return reached.has(feature);
  });
  assert.deepEqual(
    inCycles.map(([feature]) => feature),
    [],
  );
});

test('only the move code and the formats of counts and amendments use the engine’s decoder of marks', () => {
  const users = memberFilesWith(/\bmarkEntries\b/).filter((file) => !/^main\/data\/(?:folder-)?moves\//.test(file));
  assert.deepEqual(users, [
    'main/base/formats/amendments.ts',
    'main/base/formats/movements.ts',
    'main/data/disputes/patch-marks.ts',
  ]);
});

test('no feature tests the text of a write id', () => {
  const textTest = /writeId\??\.(?:startsWith|endsWith|includes|indexOf|split|match)\(|\.(?:test|exec)\([\w.]*writeId/;
  assert.deepEqual(memberFilesWith(textTest), []);
});

test('only clients’ requests, file parts and the merge scheduler send puts without keys.ts', () => {
  assert.deepEqual(memberFilesWith(/kind: 'put',/), [
    'main/base/engine/keys.ts',
    'main/data/files/calls.ts',
    'main/data/files/parts.ts',
    'main/data/records/merge-scheduler.ts',
  ]);
});
