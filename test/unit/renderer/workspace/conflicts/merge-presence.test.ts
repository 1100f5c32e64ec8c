import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import type { ApiEvent, MergingKey } from '../../../../../main/contract/index.ts';
import type { Client } from '../../../../../renderer/client/client.ts';
import type { ConnectionState } from '../../../../../renderer/client/connection.ts';

const { ANNOUNCE_EVERY_MS, MergePresence } =
  await import('../../../../../renderer/workspace/conflicts/merge-presence.svelte.ts');
const NAME = { bucket: 'b', key: 'k' };

function member() {
  const said: boolean[] = [];
  const told = { keys: [] as readonly MergingKey[], answers: true };
  let onEvent: (event: ApiEvent) => void = () => undefined;
  let onLink: (state: ConnectionState) => void = () => undefined;
  const merging = new MergePresence({
    sayMerging: ({ isOn, ...name }) => {
      said.push(isOn);
      return told.answers ? Promise.resolve({ ...name, by: ['ben'] }) : Promise.reject(new Error('gone'));
    },
    merging: () => (told.answers ? Promise.resolve(told.keys) : Promise.reject(new Error('gone'))),
    onEvent: (handler) => {
      onEvent = handler;
      return () => undefined;
    },
    onConnection: (handler) => {
      onLink = handler;
      return () => undefined;
    },
  } satisfies Partial<Client>);
  return {
    merging,
    said,
    told,
    event: (event: ApiEvent) => onEvent(event),
    link: (state: ConnectionState) => onLink(state),
  };
}

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('a window announces the start and end of a merge', async () => {
  mock.timers.enable({ apis: ['setInterval'] });
  const { merging, said, told } = member();
  const stop = merging.announce(NAME);
  await settled();
  assert.deepEqual(merging.membersMerging(NAME), ['ben'], 'the reply must list the other merging members');
  mock.timers.tick(2 * ANNOUNCE_EVERY_MS);
  told.answers = false;
  stop();
  mock.timers.tick(5 * ANNOUNCE_EVERY_MS);
  await settled();
  mock.timers.reset();
  assert.deepEqual(said, [true, true, true, false]);
});

test('events track who is merging, and a reconnect reloads the list', async () => {
  const { merging, told, event, link } = member();
  event({ type: 'merging', ...NAME, by: ['ben', 'cleo'] });
  assert.deepEqual(merging.membersMerging(NAME), ['ben', 'cleo']);
  event({ type: 'merging', ...NAME, by: [] });
  assert.deepEqual(merging.membersMerging(NAME), []);
  event({ type: 'merging', ...NAME, by: ['ben'] });
  told.keys = [{ bucket: 'b', key: 'other', by: ['cleo'] }];
  link('open');
  await settled();
  assert.deepEqual(
    [merging.membersMerging(NAME), merging.membersMerging({ bucket: 'b', key: 'other' })],
    [[], ['cleo']],
  );
  told.answers = false;
  link('open');
  await settled();
  assert.deepEqual(
    merging.membersMerging({ bucket: 'b', key: 'other' }),
    ['cleo'],
    'the list must be kept if the reload fails',
  );
});
