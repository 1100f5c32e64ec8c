// @tier ci
/** An export reports the rows that lack their base, and the cells that a spreadsheet may evaluate. */
import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { serveHttp } from './virtual-http.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'stock';
const PARTS_MAX = 100;

async function warningsInWindow(device: Device, format: 'csv' | 'zip' = 'csv') {
  const { transferId } = await device.call('startExport', { bucket, format });
  for (let part = 0; part < PARTS_MAX; part += 1) {
    const { isDone, withoutBase, formulaRisks } = await device.call('nextExport', { transferId });
    if (isDone) return [withoutBase, formulaRisks];
  }
  return assert.fail('the export must end');
}

test('the window and programs are told of missing bases and of embedded formulas', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const put = (key: string, record: object) =>
    ada.call('put', { bucket, key, value: JSON.stringify(record), encoding: 'utf8', contentType: 'application/json' });
  const send = serveHttp(ada);
  const headersOf = async (query: string) => {
    const response = await team.run(send(`/v1/buckets/${bucket}/export?${query}`));
    await team.run(text(response));
    return [response.headers['x-without-base'], response.headers['x-formula-risks']];
  };
  await put('Bolt', { note: '=1; -2' });
  assert.deepEqual(await warningsInWindow(ada), [undefined, undefined]);
  assert.deepEqual(await headersOf('base=true'), ['0', undefined]);

  // A base keeps digits whole, and these do not fit into its cell.
  await put('Nut', { serial: '1'.repeat(30_000), note: 'x;=5+5;y' });
  assert.deepEqual(await warningsInWindow(ada), [1, 1]);
  assert.deepEqual(await headersOf('base=true'), ['1', '1']);
  assert.deepEqual(await headersOf('format=xlsx'), ['1', undefined]);
  assert.deepEqual(await headersOf('format=xlsx&base=false'), [undefined, undefined]);

  // An export of plain files has the table as CSV.
  await ada.call('setColumns', { bucket, columns: [{ field: 'note', label: 'Note', kind: 'text' }] });
  assert.deepEqual(await warningsInWindow(ada, 'zip'), [undefined, 1]);
  const zip = await team.run(send('/v1/export?format=zip'));
  await team.run(text(zip));
  assert.deepEqual([zip.headers.trailer, zip.trailers['x-formula-risks']], ['X-Missing', '1']);
});
