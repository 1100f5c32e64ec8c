// @tier ci, portable
/** The table checks of a start read a bounded number of bytes. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import type { LeafPlace } from '../../../../p2p/ports.ts';
import { liveTables } from '../../../../storage/tables/manifest.ts';
import { type ReadAt, readIntoBuffer } from '../../../../storage/tables/read-table.ts';
import { makeLarge, MIB, openLarge } from '../large-sample.ts';

const TABLES = 40;
const CHECKED_BYTES = 4 * MIB;
const PAGES = 3;

test('ST-13 a start and the first pages of its scrub check a share, and all are checked before a record', async (t) => {
  const dir = await makeLarge(t, TABLES);
  let bytes = 0;
  const inodes = new Set<number>();
  const readAt: ReadAt = async (file, into, offset) => {
    bytes += into.length;
    inodes.add((await file.stat()).ino);
    return readIntoBuffer(file, into, offset);
  };
  for (const uncleanEnds of [0, 1]) {
    const state = JSON.parse(readFileSync(`${dir}.checked`, 'utf8')) as object;
    writeFileSync(`${dir}.checked`, JSON.stringify({ ...state, uncleanEnds }));
    bytes = 0;
    const store = await openLarge({ dir, checkedBytes: CHECKED_BYTES, readAt });
    assert.ok(bytes > 0 && bytes <= CHECKED_BYTES, `the open read ${bytes} bytes`);
    let place: LeafPlace | undefined = { partition: 0, leaf: 0 };
    for (let page = 0; page < PAGES; page += 1) place = (await store.scan(place, 64)).next;
    assert.ok(bytes <= CHECKED_BYTES + (PAGES + 1) * MIB, `with ${PAGES} pages, ${bytes} bytes were read`);
    await store.close();
  }

  const store = await openLarge({ dir, checkedBytes: CHECKED_BYTES, readAt });
  const tables = liveTables(dir)?.length ?? 0;
  inodes.clear();
  let page = await store.scan(undefined, 64);
  for (let pages = 0; page.records === 0 && pages < 2 * TABLES; pages += 1) page = await store.scan(page.next, 64);
  assert.ok(page.records > 0);
  assert.ok(tables >= TABLES - 5 && inodes.size >= tables, `${inodes.size} of ${tables} tables were read`);
  await store.close();
});
