/** Spreadsheet import and export between the window and a member. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import writeWorkbookFile from 'write-excel-file/node';
import type { Api, CallName, Params, Result } from '../../../../../main/contract/index.ts';
import { checkParams } from '../../../../../main/base/formats/schemas.ts';
import { CALLS } from '../../../../../main/server/api/calls.ts';
import { transferCalls } from '../../../main/server/api/transfer-calls.ts';
import { loneMember, putRecord } from '../../../main/data/columns/lone-member.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { loneDevice, replaceKey } from '../../../../members/engine-team.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const { SheetImport } = await import('../../../../../renderer/exchange/transfer/sheet-import.svelte.ts');
const { FileExport } = await import('../../../../../renderer/exchange/transfer/file-export.svelte.ts');

/** A member's calls on this engine, with their parameters validated as in production. */
function apiOf(engine: Engine): Api {
  const calls = transferCalls(() => engine);
  const call =
    <C extends CallName & keyof typeof calls>(name: C) =>
    async (params: Params<C>): Promise<Result<C>> => {
      const handler = calls[name] as (checked: unknown) => Result<C> | Promise<Result<C>>;
      return await handler(checkParams(CALLS[name].params, params));
    };
  const names = ['startExport', 'nextExport', 'stopExport'] as const;
  return Object.fromEntries(names.map((name) => [name, call(name)])) as unknown as Api;
}

const member = await loneMember();

function importInto(folder: string, beforeImport?: () => Promise<unknown>) {
  const api = {
    async openSheetImport(params: Params<'openSheetImport'>) {
      if (!params.dryRun) await beforeImport?.();
      return member.call('openSheetImport', params);
    },
    localExpiry: async (name: Params<'localExpiry'>) => name,
    findFolder: (params: Params<'findFolder'>) => member.call('findFolder', params),
    claimFolder: (params: Params<'claimFolder'>) => member.call('claimFolder', params),
    uploadSheet: (params: Params<'uploadSheet'>) => member.call('uploadSheet', params),
    stopJob: (params: Params<'stopJob'>) => member.call('stopJob', params),
  };
  return new SheetImport(api, ({ id }) => member.call('awaitJob', { id }), folder);
}

async function recordsIn(bucket: string): Promise<Record<string, unknown>> {
  const { rows } = await member.call('rows', { bucket });
  return Object.fromEntries(rows.map(({ key, text = '' }) => [key, JSON.parse(text)]));
}

const CSV = 'Item;Count;Bought\nLamp;12,5;03/04/2026\nChair;3;05/06/2026\n';

test('a preview shows column kinds and writes nothing', async () => {
  const sheet = importInto('');
  await sheet.check(new File([CSV], 'Stock 2026.csv'));
  assert.deepEqual(
    [sheet.stage, sheet.folder, sheet.rows, sheet.report?.written, await recordsIn('Stock 2026')],
    ['preview', 'Stock 2026', 2, 2, {}],
  );
  assert.deepEqual(
    sheet.columns.map(({ name, kind, isEitherDate, examples }) => [name, kind, isEitherDate, examples]),
    [
      ['Item', 'text', undefined, ['Lamp', 'Chair']],
      ['Count', 'number', undefined, ['12,5', '3']],
      ['Bought', 'text', true, ['03/04/2026', '05/06/2026']],
    ],
  );
});

test('a statement whose rows all begin with the account number can be added as new rows', async () => {
  const january = 'Konto;Datum;Betrag\nDE01;13.01.2026;-4,50\nDE01;14.01.2026;-3,00';
  const first = importInto('Konto');
  await first.check(new File([january], 'Januar.csv'));
  assert.equal(first.hasAmbiguousRows, false);
  await first.importNow();
  const sheet = importInto('');
  await sheet.check(new File([`${january.replaceAll('.01.', '.02.')}\nDE01;15.02.2026;-1,00`], 'Februar.csv'));
  sheet.folder = 'Konto';
  assert.deepEqual([await sheet.importNow(), sheet.hasAmbiguousRows], [null, true]);
  await sheet.answer({ asNew: true });
  await sheet.importNow();
  assert.deepEqual([sheet.report?.failed, Object.keys(await recordsIn('Konto')).length], [0, 5]);
});

test('a second file gets its own folder, unless the user named one', async () => {
  const sheet = importInto('');
  await sheet.check(new File([CSV], 'Stock.csv'));
  await sheet.check(new File([CSV], 'Guests.csv'));
  assert.equal(sheet.folder, 'Guests');
  sheet.folder = 'People';
  await sheet.check(new File([CSV], 'Staff.csv'));
  assert.equal(sheet.folder, 'People');
  sheet.folder = '';
  await sheet.check(new File([CSV], 'Staff.csv'));
  assert.equal(sheet.folder, 'Staff');
});

// @tier ci
test('the user can choose column kinds and the key column', async () => {
  const sheet = importInto('stock');
  await sheet.check(new File([CSV], 'a.csv'));
  await sheet.choose('Bought', 'day-first');
  await sheet.choose('Count', 'text');
  sheet.key = 'Bought';
  await sheet.checkAgain();
  const imported = await sheet.importNow();
  assert.deepEqual([sheet.stage, sheet.report?.written], ['done', 2]);
  assert.equal(imported?.job.canUndo, true);
  const settings = member.engine().bucketSettings('stock');
  assert.deepEqual(
    [settings.n, settings.merging],
    ['all', 'auto'],
    "a folder created in the window must get the window's defaults",
  );
  assert.deepEqual((await recordsIn('stock'))['03\u221504\u22152026'], {
    Item: 'Lamp',
    Count: '12,5',
    Bought: '2026-04-03',
  });
});

test('choosing a key column by letter does not turn data into headings', async () => {
  const sheet = importInto('rooms');
  await sheet.check(new File(['1,A\n2,B\n3,C\n'], 'a.csv'));
  sheet.key = 'A';
  await sheet.checkAgain();
  assert.deepEqual([sheet.hasHeadings, sheet.rows, sheet.columns.map(({ name }) => name)], [false, 3, ['A', 'B']]);
});

test('an import into a folder that was not previewed stops before it replaces values', async () => {
  const sheet = importInto('parts');
  await sheet.check(new File(['Qty,Part\n1,Fuse\n'], 'a.csv'));
  await sheet.importNow();
  sheet.folder = 'spares';
  await sheet.check(new File(['Qty,Part\n1,Switch\n'], 'b.csv'));
  sheet.folder = 'parts';
  assert.equal(await sheet.importNow(), null);
  assert.partialDeepStrictEqual(sheet.preview?.conflicts, [{ column: 'Part', before: 'Fuse', after: 'Switch' }]);
  assert.deepEqual(await recordsIn('parts'), { 1: { Qty: 1, Part: 'Fuse' } });
  await sheet.answerConflicts('overwrite');
  await sheet.importNow();
  assert.deepEqual(await recordsIn('parts'), { 1: { Qty: 1, Part: 'Switch' } });
});

// @tier ci
test('an answer about unlisted conflicts covers no value that has changed since', async () => {
  const fields = Array.from({ length: 51 }, (_, at) => `f${at}`);
  const rows = Array.from({ length: 10 }, (_, at) => `row${at}`);
  const fileOf = (value: string): File =>
    new File([[['Part', ...fields], ...rows.map((row) => [row, ...fields.map(() => value)])].join('\n')], 'a.csv');
  const change = (to: string) =>
    member.call('patch', { bucket: 'wide', key: 'row9', fields: [{ field: 'f50', to: `"${to}"` }] });
  let beforeImport = (): Promise<unknown> => Promise.resolve();
  const sheet = importInto('wide', () => beforeImport());
  await sheet.check(fileOf('old'));
  await sheet.importNow();
  await sheet.check(fileOf('new'));
  await sheet.answerConflicts('overwrite');
  await change('during the preview');
  assert.equal(await sheet.importNow(), null);
  await sheet.answerConflicts('overwrite');
  beforeImport = () => change('after the preview');
  await sheet.importNow();
  assert.partialDeepStrictEqual(sheet.report, { written: 9, failures: [{ row: 11, code: 'KEY_EXISTS' }] });
});

test('a reformatted name is a question', async () => {
  const sheet = importInto('agents');
  await sheet.check(new File(['No,Name\n007,Bond\n'], 'a.csv'));
  await sheet.importNow();
  await sheet.check(new File(['No,Name,Car\n7,Bond,DB5\n'], 'b.csv'));
  assert.equal(await sheet.importNow(), null);
  await sheet.answer({ respelled: true });
  await sheet.importNow();
  assert.deepEqual(await recordsIn('agents'), { '007': { No: '007', Name: 'Bond', Car: 'DB5' } });
});

test('another file does not inherit the separator or the answers', async () => {
  const sheet = importInto('answers');
  await sheet.check(new File([CSV], 'a.csv'));
  await sheet.chooseSeparator(',');
  await sheet.answer({ asNew: true, totalRow: 'keep' });
  await sheet.check(new File([CSV], 'b.csv'));
  assert.deepEqual([sheet.separator, sheet.answers], [';', {}]);
});

test('a file name in NFD imports into the NFC folder', async () => {
  const sheet = importInto('');
  await sheet.check(new File([CSV], 'Bu\u0308ro.csv'));
  assert.equal((await sheet.importNow())?.folder, 'B\u00fcro');
});

// @tier ci
test('each import can be undone separately', async () => {
  const sheet = importInto('stopped');
  await sheet.check(new File([CSV], 'a.csv'));
  const first = sheet.importNow();
  sheet.stop();
  await sheet.check(new File([`${CSV}Table;1;07/08/2026\n`], 'b.csv'));
  sheet.folder = 'other';
  const second = await sheet.importNow();
  assert.deepEqual([await first, await recordsIn('stopped')], [null, {}]);
  assert.partialDeepStrictEqual(second, { folder: 'other', job: { details: { name: 'b.csv', written: 3 } } });
  await sheet.check(new File([`${CSV}Shelf;1;07/08/2026\n`], 'c.csv'));
  assert.partialDeepStrictEqual(await sheet.importNow(), { job: { details: { written: 1 } } });
  const { id } = await member.call('undoJob', { id: second?.job.id ?? '' });
  await member.call('awaitJob', { id });
  assert.deepEqual(Object.keys(await recordsIn('other')), ['Shelf']);
});

test('a table is read again in the chosen charset', async () => {
  const sheet = importInto('letters');
  // "Имя" and "Лампа" in Windows-1251, which is not the charset of this device's locale.
  const bytes = Uint8Array.of(0xc8, 0xec, 0xff, 0x3b, 0x4e, 0x0a, 0xcb, 0xe0, 0xec, 0xef, 0xe0, 0x3b, 0x31, 0x0a);
  await sheet.check(new File([bytes], 'a.csv', { type: 'text/csv' }));
  assert.ok(sheet.charsets.some(({ charset, sample }) => charset === 'windows-1251' && sample === 'Имя;N'));
  await sheet.chooseCharset('windows-1251');
  assert.deepEqual(
    sheet.columns.map(({ name, examples }) => [name, examples]),
    [
      ['Имя', ['Лампа']],
      ['N', ['1']],
    ],
  );
});

test('a file that is not a table is refused', async () => {
  const sheet = importInto('stock');
  await sheet.check(new File([new Uint8Array([0xd0, 0xcf, 0x11, 0xe0])], 'old.xls'));
  assert.equal(sheet.stage, 'failed');
  assert.match(sheet.trouble?.text ?? '', /Excel 2003/);
});

// @tier ci
test('a folder survives export and import as a spreadsheet', async () => {
  const { engine } = await loneDevice();
  for (const [key, record] of Object.entries({ Lamp: { Count: 3, Place: '=B12' }, Küche: { Count: null } })) {
    await replaceKey(engine, { bucket: 'stock', key }, [JSON.stringify(record)]);
    await putRecord(member, 'exported', key, record);
  }
  for (const format of ['csv', 'xlsx'] as const) {
    const saved: { name: string; file: Blob }[] = [];
    const file = new FileExport({
      api: apiOf(engine),
      save: (name, blob) => (saved.push({ name, file: blob }), Promise.resolve({ outcome: 'given' })),
      now: () => '2026-12-21T07:00:00Z',
    });
    await file.run('stock', format);
    assert.deepEqual([file.stage, saved[0]?.name, file.keys], ['done', `ringleaf-stock-2026-12-21.${format}`, 2]);
    const sheet = importInto('exported');
    await sheet.check(new File([saved[0]?.file ?? assert.fail()], `a.${format}`));
    assert.deepEqual([sheet.report?.written, sheet.report?.unchanged], [0, 2]);
  }
});

// @tier ci
test('the window chooses the sheet and the heading row', async () => {
  const sheetOf = (sheet: string, ...rows: string[][]) => ({
    sheet,
    data: rows.map((row) => row.map((value) => ({ value }))),
  });
  const file = await writeWorkbookFile([
    sheetOf('Tools', ['Item', 'Room'], ['Saw', 'Shed']),
    sheetOf('People', ['made by', 'office'], ['Name', 'Room'], ['Ada', 'B12']),
  ]).toBuffer();
  const sheet = importInto('b');
  await sheet.check(new File([new Uint8Array(file)], 'a.xlsx'));
  assert.deepEqual([sheet.sheets, sheet.sheet, sheet.headerRow], [['Tools', 'People'], 'Tools', 1]);
  await sheet.chooseSheet('People');
  await sheet.chooseHeaderRow(2);
  assert.deepEqual([sheet.columns.map(({ name }) => name), sheet.rows], [['Name', 'Room'], 1]);
});

test('a dropped unit is shown at its column in the preview, and listed in the result', async () => {
  const first = importInto('Crowns');
  await first.check(new File(['Item,Price\nSaw,70'], 'Crowns.csv'));
  await first.importNow();
  const sheet = importInto('Crowns');
  await sheet.check(new File(['Item,Price\nSaw,€3'], 'Euros.csv'));
  await sheet.answerConflicts('overwrite');
  const dropped = sheet.preview?.warnings.find(({ code }) => code === 'READ_AS_NUMBER');
  assert.deepEqual([dropped?.column, sheet.rowWarnings.count], ['Price', 0]);
  await sheet.importNow();
  assert.match(sheet.rowWarnings.first[0]?.message ?? '', /"€3" is imported as 3/);
});
