/** The save badge of a table. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiEvent, WriteResult } from '../../../../../../main/contract/index.ts';
import type { App } from '../../../../../../renderer/context/app.svelte.ts';

const { TableSaving } = await import('../../../../../../renderer/workspace/table/saving/table-saving.svelte.ts');

const copies = (...members: readonly string[]) =>
  members.map((member) => ({ member, role: 'primary' as const, durable: true }));
const PUT = {
  bucket: 'desk',
  key: 'room',
  value: '{}',
  encoding: 'utf8',
  contentType: 'application/json',
  context: 'c0',
} as const;

test('a table shows the copies of its last change', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  let tell: (event: ApiEvent) => void = () => undefined;
  let answer: (result: WriteResult) => void = () => undefined;
  const placement = {
    primaries: ['anna', 'ben', 'cleo'],
    holders: ['anna', 'ben', 'cleo'].map((member) => ({ member, dots: ['d:1'], durable: true })),
    dots: ['d:1'],
  };
  const app = {
    client: {
      put: () => new Promise<WriteResult>((resolve) => (answer = resolve)),
      placement: () => Promise.resolve(placement),
    },
    copiesByDefault: 3,
    status: { memberId: 'anna' },
    onEvent: (handler: typeof tell) => ((tell = handler), () => undefined),
  } as unknown as App;
  const saving = new TableSaving(app);
  const words = (over = {}): string | undefined => saving.state({ isTyped: false, failed: false, ...over })?.words;
  assert.equal(words(), undefined);
  assert.equal(words({ isTyped: true }), 'Not saved yet');
  const put = saving.put(PUT);
  assert.equal(words(), 'Saving…');
  answer({ context: 'c1', acks: 1, needed: 1, copies: copies('anna'), siblings: 1, hereOnly: true });
  await put;
  assert.equal(words(), 'On this device');
  assert.equal(words({ failed: true }), 'Not saved');
  tell({
    type: 'copies',
    bucket: 'desk',
    key: 'room',
    dot: 'a:1',
    context: 'c1',
    copies: copies('anna', 'ben'),
    needed: 1,
  });
  assert.equal(words(), 'On 2 of 3 devices');
  context.mock.timers.tick(1_200);
  for (let turn = 0; turn < 4; turn += 1) await Promise.resolve();
  assert.equal(words(), 'On 3 devices');
  saving.close();
});
