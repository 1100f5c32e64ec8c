/** Hand-written import lines, and the encodings that people save them in. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ImportReport } from '../../../../../main/contract/index.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { Command } from '../../../../../p2p/index.ts';
import { expect } from '../../../../../main/base/engine/outcomes.ts';
import { EngineTeam, replaceKey } from '../../../../members/engine-team.ts';

type Put = Extract<Command, { readonly kind: 'put' }>;

/** An engine that records its writes. The key of `LAMP` has these current and earlier values, and this `context`. */
async function holding(now: readonly (string | undefined)[], before: readonly string[] = []) {
  const team = await new EngineTeam().start('ada');
  const { engine } = team.device();
  const name = { bucket: 'notes', key: 'a' };
  for (const texts of [before, now]) await replaceKey(engine, name, texts, 'text/plain');
  const { context } = expect(await engine.execute({ kind: 'export', ...name }), 'exported');
  const puts: Put[] = [];
  team.before = (command): undefined => {
    if (command.kind === 'put') puts.push(command);
    else assert.match(command.kind, /^(?:export|history)$/);
  };
  return { engine, puts, context };
}

async function* chunks(bytes: Buffer, size: number): AsyncGenerator<Buffer, void> {
  for (let at = 0; at < bytes.length; at += size) yield await Promise.resolve(bytes.subarray(at, at + size));
}

const LAMP = '{"bucket":"notes","key":"a","value":"Lamp"}';
const told = ({ written, present, superseded, failures }: ImportReport): readonly number[] => [
  written,
  present,
  superseded,
  failures,
];

async function imported(
  team: { readonly engine: Engine },
  text: string | Buffer,
  options: { readonly size?: number; readonly type?: string; readonly dryRun?: boolean } = {},
): Promise<ImportReport> {
  return importLines(team.engine, chunks(Buffer.from(text as string), options.size ?? 1_000), {
    dryRun: options.dryRun ?? false,
    contentType: options.type,
  });
}

test('a line with a value alone is a new write', async () => {
  const team = await holding([]);
  assert.deepEqual(told(await imported(team, LAMP)), [1, 0, 0, 0]);
  const [put] = team.puts;
  assert.deepEqual(
    [put?.bucket, put?.key, Buffer.from(put?.value ?? []).toString(), put?.contentType, put?.context],
    ['notes', 'a', 'Lamp', 'text/plain; charset=utf-8', undefined],
  );
  const looked = await holding([]);
  assert.deepEqual([told(await imported(looked, LAMP, { dryRun: true })), looked.puts.length], [[1, 0, 0, 0], 0]);
});

test('a new value becomes a sibling, only once', async () => {
  assert.deepEqual(told(await imported(await holding(['Lamp']), LAMP)), [0, 1, 0, 0]);
  assert.deepEqual(told(await imported(await holding(['Desk'], ['Lamp']), LAMP)), [0, 0, 1, 0]);
  const other = await holding(['Desk']);
  assert.deepEqual([told(await imported(other, LAMP)), other.puts[0]?.context], [[1, 0, 0, 0], undefined]);
  const deleted = await holding([undefined], ['Lamp']);
  assert.deepEqual(
    [told(await imported(deleted, LAMP)), deleted.puts[0]?.context],
    [[1, 0, 0, 0], deleted.context],
    'the write must replace the tombstone',
  );
});

test('a non-string value keeps its JSON spelling', async () => {
  const spelled = '{ "price": 1.50, "id": 12345678901234567890, "of": {"a":[[{}]], "value": "}\\"," } }';
  const line = `{"value": 1, "bucket":"b","key":"k.txt", "value" : ${spelled} }`;
  const team = await holding([]);
  await imported(
    team,
    `${line}\n{"bucket":"b","key":"s.json","value":"[1]"}\n{"bucket":"b","key":"p.png","value":"iVA=","encoding":"base64"}\n{"bucket":"b","key":"q","value":false,"contentType":"text/x"}`,
  );
  assert.deepEqual(
    team.puts.map(({ value, contentType }) => [Buffer.from(value ?? []).toString('latin1'), contentType]),
    [
      [spelled, 'application/json'],
      ['[1]', 'application/json'],
      ['\x89P', 'image/png'],
      ['false', 'text/x'],
    ],
  );
});

test('an unusable line says what is wrong', async () => {
  const cases: readonly (readonly [string | Buffer, RegExp])[] = [
    ['Number;Name', /not JSON/],
    ['[1]', /must be a JSON object/],
    ['{"bucket":"b","key":"k"}', /value is missing/],
    ['{"bucket":"b","key":"k","value":null}', /ringleaf del/],
    ['{"bucket":"b","key":"k","value":"v","type":"x"}', /"type" is not a valid field/],
    ['{"key":"k","value":"v"}', /bucket is missing/],
    [Buffer.from('{"bucket":"b","key":"k","value":"Caf\xe9"}', 'latin1'), /not in UTF-8.*charset=windows-1252/],
    [Buffer.from(LAMP, 'utf16le'), /not in UTF-8/],
  ];
  for (const [line, message] of cases) {
    const { failed } = await imported(await holding([]), line);
    assert.match(failed[0]?.error.message ?? '', message);
  }
});

test('a file is read in its marked or declared encoding', async () => {
  const text = `\r\n${LAMP.replace('Lamp', 'Überspannung, 3 € 🔌')}\r\n`;
  const saved: readonly (readonly [Buffer, string?])[] = [
    [Buffer.from(text)],
    [Buffer.from(`\ufeff${text}`)],
    [Buffer.from(`\ufeff${text}`, 'utf16le')],
    [Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
    [Buffer.from(text, 'utf16le'), 'text/plain; charset=utf-16le'],
    [Buffer.from(`\ufeff${text}`), 'text/plain; charset=windows-1252'],
  ];
  for (const [bytes, type = 'text/plain'] of saved) {
    for (const size of [1, 3, 1_000]) {
      const team = await holding([]);
      assert.deepEqual(told(await imported(team, bytes, { size, type })), [1, 0, 0, 0]);
      assert.equal(Buffer.from(team.puts[0]?.value ?? []).toString(), 'Überspannung, 3 € 🔌');
    }
  }
  const team = await holding([]);
  await imported(team, Buffer.from(LAMP.replace('Lamp', 'Café'), 'latin1'), {
    type: 'text/plain; charset=windows-1252',
  });
  assert.equal(Buffer.from(team.puts[0]?.value ?? []).toString(), 'Café');
  const dear = `${LAMP.replace('Lamp', 'Café')}\n${LAMP.replace('Lamp', 'Überspannung, 3 €').replace('"a"', '"b"')}`;
  for (const [encoding, type] of [
    ['utf8', 'text/plain; charset=iso-8859-1'],
    ['utf8', 'text/plain; charset=utf-16le'],
    ['latin1', 'text/plain; charset=windows-1252'],
  ] as const) {
    for (const size of [1, 2, 3, 1_000]) {
      const told = await holding([]);
      await imported(told, Buffer.from(encoding === 'latin1' ? dear.replace('€', 'EUR') : dear, encoding), {
        type,
        size,
      });
      const values = told.puts.map(({ value }) =>
        Buffer.from(value ?? [])
          .toString()
          .replace('EUR', '€'),
      );
      assert.deepEqual(values, ['Café', 'Überspannung, 3 €'], `${type}, ${size}`);
    }
  }
  await assert.rejects(imported(await holding([]), Buffer.from(`\ufeff${LAMP}`, 'utf16le').subarray(0, -1)), {
    code: 'BAD_REQUEST',
    message: /utf-16le.*incomplete/,
  });
});
