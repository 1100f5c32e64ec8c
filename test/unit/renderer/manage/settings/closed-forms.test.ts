/** Settings loads its forms when it opens, and the user may leave before the answers arrive. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';

/** Runes are not available in a test file, and this module has no types. */
const SVELTE_RUNTIME = 'svelte/internal/client';
const { effect_root: effectRoot } = (await import(SVELTE_RUNTIME)) as {
  readonly effect_root: (create: () => void) => () => void;
};
const { OwnNamesForm } = await import('../../../../../renderer/manage/settings/own-names.svelte.ts');
const { RelayForm } = await import('../../../../../renderer/manage/settings/relay-form.svelte.ts');

const answer = (): Promise<never> => Promise.resolve({ name: 'Desk', person: null, address: null } as never);

test('a form that closes before its answer reads no destroyed state', async (t) => {
  const warn = t.mock.method(console, 'warn', () => undefined);
  const forms: (InstanceType<typeof OwnNamesForm> | InstanceType<typeof RelayForm>)[] = [];
  const destroy = effectRoot(() => {
    forms.push(
      new OwnNamesForm({ client: { rename: answer }, onSaved: () => undefined }),
      new RelayForm({ relay: answer, setRelay: answer }),
    );
  });
  for (const form of forms) {
    assert.equal(form.isChanged, false);
    await form.read();
  }
  const reads = forms.map((form) => form.read());
  destroy();
  await Promise.all(reads);
  assert.deepEqual([reads.length, warn.mock.callCount()], [2, 0]);
});
