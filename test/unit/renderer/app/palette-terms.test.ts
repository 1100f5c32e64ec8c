import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENGLISH, useLanguage } from '../../../../main/shared/i18n/translator.ts';
import type { Features } from '../../../../renderer/app/features.ts';
import german from '../../../../renderer/app/messages.de.ts';
import type { App } from '../../../../renderer/context/app.svelte.ts';

const { Palette } = await import('../../../../renderer/app/palette.svelte.ts');

const OPEN = { bucket: 'b', key: 'k' };
const TERMS = [
  ['ring', 'Ring', { screen: 'ring' }],
  ['quorum', 'Quorum', { screen: 'folder', bucket: 'b', showsQuorums: true }],
  ['replica', 'Replikat', { screen: 'ring', ...OPEN, ringSection: 'replicas' }],
  ['hint', 'Hinweis', { screen: 'ring', ...OPEN, ringSection: 'hints' }],
  ['repair', 'reparieren', { screen: 'ring', ...OPEN, ringSection: 'repair' }],
  ['conflict', 'Konflikt', { screen: 'inbox' }],
] as const;

/** Where the first command for `query` leads from an open note. */
function destination(query: string): object {
  const reached = {};
  const app = {
    onEvent: () => () => undefined,
    buckets: ['a', 'b'],
    isReader: true,
    recent: { of: () => [] },
    router: { route: { screen: 'keys', ...OPEN }, go: (route: object) => Object.assign(reached, route) },
    status: null,
    actions: { available: [] },
    theme: {},
    overlays: reached,
  } as unknown as App;
  const palette = new Palette(app, {} as Features);
  palette.query = query;
  palette.items[0]?.run();
  return reached;
}

test('the terms of replication lead to their places, in English and German', (t) => {
  for (const [term, , place] of TERMS) assert.deepEqual(destination(term), place, term);
  t.after(() => useLanguage(() => ENGLISH));
  useLanguage(() => ({ tag: 'de', translations: german }));
  for (const [term, translated, place] of TERMS)
    assert.deepEqual([destination(term), destination(translated)], [place, place], translated);
});
