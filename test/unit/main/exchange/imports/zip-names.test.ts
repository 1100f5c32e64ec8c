import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ZipEntry } from '../../../../../main/base/formats/zip.ts';
import { ZipNames } from '../../../../../main/exchange/imports/sources/zip-names.ts';
import { CODE_PAGES } from '../../../../../main/shared/code-pages.ts';

const NAMES: Readonly<Record<(typeof CODE_PAGES)[number], readonly [hex: string, name: string]>> = {
  850: ['4d9b6465', 'Møde'],
  437: ['4d9b6465', 'M¢de'],
  852: ['9da264ab', 'Łódź'],
  866: ['8aabeee7', 'Ключ'],
  932: ['955c8740', '表①'],
  936: ['b1eda2e3', '表€'],
  949: ['8c63b9e6', '똠방'],
  950: ['c65fb0cd', '鑰匙'],
};

test('names are read in each code page that can be chosen', () => {
  for (const page of CODE_PAGES) {
    const [hex, name] = NAMES[page];
    const entry = { fileNameRaw: Buffer.from(hex, 'hex'), extraFields: [] } as unknown as ZipEntry;
    assert.deepEqual(new ZipNames(page).pathsOf([entry]), [name]);
  }
});
