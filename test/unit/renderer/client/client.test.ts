import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClientFrame } from '../../../../main/contract/index.ts';
import { CALL_TIMEOUT_MS, connectWindowClient } from '../../../../renderer/client/client.ts';
import { isRemotePage, connectionLostText } from '../../../../renderer/client/connection-text.ts';

test('calls reach the member and fail when it is lost', async (t) => {
  const page = Object.assign(new EventTarget(), { ringleaf: { desktop: true }, postMessage: () => undefined });
  Object.assign(globalThis, { window: page });
  const { port1, port2 } = new MessageChannel();
  t.after(() => port1.close());
  port1.onmessage = ({ data }: MessageEvent<ClientFrame>) => {
    if ('call' in data && data.call !== 'members') port1.postMessage({ id: data.id, result: [data.call, data.params] });
  };
  // Returning the client from an async function must not treat it as a promise.
  const client = await (async () => connectWindowClient())();
  await assert.rejects(client.ring({}), { code: 'ENGINE_UNREACHABLE' });
  page.dispatchEvent(
    Object.assign(new Event('message'), { source: page, data: { type: 'ringleaf-port' }, ports: [port2] }),
  );
  assert.deepEqual(await client.ring({}), ['ring', {}]);
  assert.deepEqual(await client.keys({ bucket: 'b' }), ['keys', { bucket: 'b' }]);
  const unanswered = client.members({});
  port1.close();
  await assert.rejects(unanswered, { code: 'ENGINE_UNREACHABLE', message: 'Ringleaf has stopped on this computer.' });
  client.setLossMessage(() => connectionLostText({ phone: { name: 'Ada’s phone' }, name: 'Front desk' }));
  await assert.rejects(client.members({}), { message: 'Can’t connect to Front desk.' });
});

test('screens reload when an unresponsive member responds again', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const page = Object.assign(new EventTarget(), { ringleaf: { desktop: true }, postMessage: () => undefined });
  Object.assign(globalThis, { window: page });
  const { port1, port2 } = new MessageChannel();
  t.after(() => port1.close());
  const seen: string[] = [];
  const client = connectWindowClient();
  client.onEvent(({ type }) => void seen.push(type));
  page.dispatchEvent(
    Object.assign(new Event('message'), { source: page, data: { type: 'ringleaf-port' }, ports: [port2] }),
  );
  const unanswered = assert.rejects(client.members({}), { code: 'ENGINE_SILENT' });
  t.mock.timers.tick(CALL_TIMEOUT_MS);
  await unanswered;
  port1.onmessage = ({ data }: MessageEvent<ClientFrame>) => {
    if ('call' in data && data.call === 'ring') port1.postMessage({ id: data.id, result: [] });
  };
  await client.ring({});
  await client.ring({});
  assert.deepEqual(seen, ['missed']);
});

test('an oversized call is rejected and the connection stays open', async (t) => {
  const page = Object.assign(new EventTarget(), { ringleaf: { desktop: true }, postMessage: () => undefined });
  Object.assign(globalThis, { window: page });
  const { port1, port2 } = new MessageChannel();
  t.after(() => port1.close());
  const sent: number[] = [];
  port1.onmessage = ({ data }: MessageEvent<ClientFrame>) => {
    if (!('call' in data)) return;
    sent.push(JSON.stringify(data).length);
    port1.postMessage({ id: data.id, result: {} });
  };
  const client = connectWindowClient();
  page.dispatchEvent(
    Object.assign(new Event('message'), { source: page, data: { type: 'ringleaf-port' }, ports: [port2] }),
  );
  const put = (value: string) =>
    client.put({ bucket: 'b', key: 'k', value, encoding: 'utf8', contentType: 'text/plain' });
  await assert.rejects(put('€'.repeat(3_000_000)), {
    code: 'VALUE_TOO_LARGE',
    message: 'Text can’t exceed 1 MB. Split it up or add it to the folder as a file.',
  });
  // The largest value must fit even if every character is escaped.
  await put('\u0001'.repeat(1024 * 1024));
  assert.equal(sent.length, 1);
});

test('a phone without a status reports the computer as unreachable', () => {
  const page = (address: string): URL => new URL(address);
  for (const here of ['http://127.0.0.1:40001', 'http://localhost:40001', 'http://[::1]:40001', 'app://ringleaf/']) {
    assert.equal(isRemotePage(page(here)), false, here);
    assert.equal(connectionLostText(null, page(here)), 'Ringleaf has stopped on this computer.');
  }
  assert.equal(connectionLostText(null, page('http://192.168.1.20:40001')), 'Can’t connect to your computer.');
});

test('calls other than announcements outlast a conversion, and then arrive once and in order', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const page = Object.assign(new EventTarget(), { ringleaf: { desktop: true }, postMessage: () => undefined });
  Object.assign(globalThis, { window: page });
  const { port1, port2 } = new MessageChannel();
  t.after(() => port1.close());
  let isConverting = true;
  const served: string[] = [];
  port1.onmessage = ({ data }: MessageEvent<ClientFrame>) => {
    if (!('call' in data)) return;
    const isRefused = isConverting && data.call !== 'dataEncryption';
    if (!isConverting) served.push(data.call);
    port1.postMessage({
      id: data.id,
      ...(isRefused ? { error: { code: 'CONVERTING', message: '' } } : { result: [] }),
    });
  };
  const client = connectWindowClient();
  page.dispatchEvent(
    Object.assign(new Event('message'), { source: page, data: { type: 'ringleaf-port' }, ports: [port2] }),
  );
  const waiting = Promise.all([client.ring({}), client.members({})]);
  for (let round = 0; round < 4; round += 1) {
    t.mock.timers.tick(CALL_TIMEOUT_MS / 2);
    client.sayTyping({ bucket: 'notes', key: 'plan', window: 'one', unsaved: null }).catch(() => undefined);
    await client.dataEncryption({});
  }
  isConverting = false;
  await Promise.all([client.dataEncryption({}), waiting]);
  assert.deepEqual(served, ['ring', 'members', 'dataEncryption']);
});
