import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { askAtTerminal, askGiven, takePassphrase, type Terminal } from '../../../../../main/base/device/passphrase.ts';
import { PassphrasePrompt } from '../../../../../main/base/device/passphrase-prompt.ts';

class FakeTerminal extends PassThrough {
  readonly isTTY = true;
  readonly modes: boolean[] = [];
  setRawMode(isRaw: boolean): void {
    this.modes.push(isRaw);
  }
}

test('RINGLEAF_PASSPHRASE is removed from the environment and tried once', async () => {
  const env: NodeJS.ProcessEnv = { RINGLEAF_PASSPHRASE: 'correct horse', PATH: '/bin' };
  const ask = askGiven(takePassphrase(env), () => assert.fail('no other passphrase source may be used'));
  assert.deepEqual(env, { PATH: '/bin' });
  assert.equal(await ask(false), 'correct horse');
  await assert.rejects(ask(true), { exitCode: 5, message: /passphrase in RINGLEAF_PASSPHRASE is incorrect/ });
  assert.equal(takePassphrase({ RINGLEAF_PASSPHRASE: '' }), undefined);
});

test('without a terminal the error names the variable', async () => {
  const nothing: Terminal = new FakeTerminal();
  Object.assign(nothing, { isTTY: false });
  await assert.rejects(askAtTerminal(nothing, assert.fail)(false), {
    exitCode: 5,
    message: /Set RINGLEAF_PASSPHRASE to its passphrase/,
  });
});

test('a terminal hides typing and is restored', async () => {
  const terminal = new FakeTerminal();
  let shown = '';
  const ask = askAtTerminal(terminal, (text) => (shown += text));
  const typed = async (keys: string, wasWrong: boolean): Promise<string> => {
    const line = ask(wasWrong);
    terminal.write(keys);
    return line;
  };
  assert.equal(await typed('corx\u007frect 東京\u007f\r', false), 'correct 東');
  assert.equal(await typed('next\n', true), 'next');
  assert.deepEqual(terminal.modes, [true, false, true, false]);
  assert.equal(terminal.listenerCount('data'), 0);
  assert.equal(shown, "Passphrase for this device's key: \nIncorrect passphrase. Passphrase for this device's key: \n");
  for (const end of ['\u0003', '\u0004'])
    await assert.rejects(typed(`abc${end}`, true), { exitCode: 5, message: 'No passphrase was entered.' });
  await typed('fifth\r', true);
  await assert.rejects(typed('sixth\r', true), { exitCode: 5, message: /5 incorrect passphrase attempts/ });
  assert.deepEqual(terminal.modes.length % 2, 0);
});

test('the member waits for a passphrase until it is stopped', async () => {
  const told: unknown[] = [];
  const person = new PassphrasePrompt((message) => told.push(message));
  person.receive({ type: 'unlock', passphrase: 'nobody asked' });
  const first = person.ask(false);
  for (const nothing of [{ type: 'client' }, { type: 'unlock' }, { type: 'unlock', passphrase: 7 }])
    person.receive(nothing);
  person.receive({ type: 'unlock', passphrase: 'correct horse' });
  assert.equal(await first, 'correct horse');
  const second = person.ask(true);
  person.receive({ type: 'stop' });
  await assert.rejects(second, { exitCode: 5 });
  assert.deepEqual(told, [
    { type: 'locked', wasWrong: false },
    { type: 'locked', wasWrong: true },
  ]);
});
