import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import type { Changed, ChangedQuery, Document } from '../../../../../main/data/search/protocol.ts';
import { nameOf, shown, typeOf } from '../../shared/links/vault.ts';

const dir = mkdtempSync(join(tmpdir(), 'ringleaf-links-'));
after(() => rmSync(dir, { recursive: true, force: true }));

const open = (name: string) => openIndex(join(dir, name, 'team.sqlite'));

/** @param text `null` for a deleted key. */
function documentOf(name: string, text: string | null, writtenAt = 1): Document {
  const values = text === null ? [] : [{ bytes: Buffer.from(text), contentType: typeOf(name) }];
  return { ...nameOf(name), partition: 0, leaf: 0, hash: new Uint8Array(8).fill(1), values, writtenAt };
}

test('links, aliases and tags follow changes and deletions, and survive a restart', () => {
  let index = open('changes');
  const state = () => ({
    backlinks: index.backlinks(nameOf('a/Tools.md'), { keys: [], folders: [] }).map(shown),
    tags: index.tags('shed').map(({ tag, count }) => `${tag} ${count}`),
  });
  index.add([
    documentOf('one', '[[Toolbox]] #oak'),
    documentOf('two', '[[tools]] #Oak #ash'),
    documentOf('a/Tools.md', '---\naliases: [Toolbox]\n---\n'),
    documentOf('desk:three', '#elm'),
    documentOf('.ringleaf-own:four', '[[/shed/a/Tools]]'),
    documentOf('nested', `${'>'.repeat(20_000)} [a]`),
  ]);
  index.close();
  index = open('changes');
  assert.deepEqual(state(), { backlinks: ['one', 'two'], tags: ['ash 1', 'Oak 2'] });
  index.add([documentOf('a/Tools.md', 'No alias.')]);
  assert.deepEqual(state().backlinks, ['two']);
  index.add([documentOf('two', null), documentOf('one', 'Nothing.')]);
  // SQLite reuses the id of the newest row.
  for (const text of ['#elm', 'Nothing.']) index.add([documentOf('last', text)]);
  assert.deepEqual(state(), { backlinks: [], tags: [] });
  const link = { kind: 'name', target: 'Two' } as const;
  assert.deepEqual(index.resolve(nameOf('one'), [link], { keys: [], folders: [] }), [null]);
  assert.deepEqual(index.deletedTargets(nameOf('one'), [link], { keys: [], folders: [] }).map(shown), ['two']);
  index.close();
});

test('keys are paged by their last change, within a bucket, a folder or a tag', () => {
  const index = open('order');
  index.add([
    documentOf('a/old', '#wood', 1),
    documentOf('a/new', '#wood #wood/oak', 9),
    documentOf('desk:far', '#Wood/ash', 7),
    ...['b', 'c', 'd'].map((key) => documentOf(key, '#wooden', 5)),
    documentOf('gone', null, 8),
  ]);
  const all = (query: Omit<ChangedQuery, 'limit'>): readonly string[] => {
    const found: Changed[] = [];
    for (let page = 0; page < 4; page += 1) {
      const last = found.at(-1);
      found.push(...index.changed({ ...query, limit: 2, ...(last && { after: last }) }));
    }
    return found.map(shown);
  };
  assert.deepEqual(all({}), ['a/new', 'desk:far', 'd', 'c', 'b', 'a/old']);
  assert.deepEqual(all({ bucket: 'shed', prefix: 'a/' }), ['a/new', 'a/old']);
  assert.deepEqual(all({ tag: '#WOOD' }), ['a/new', 'desk:far', 'a/old']);
  assert.deepEqual(all({ tag: 'wood', bucket: 'desk' }), ['desk:far']);
  index.close();
});
