/** The log goes to standard error, which a service manager stores unencrypted. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const TITLE = 'Zanzibarite';

test('a member logs no titles while its data folder is encrypted', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const logged = (): string => {
    let line = '';
    ada.onLog = (...parts) => void (line = inspect(parts, { depth: null }));
    const err = Object.assign(new Error(`Can’t open ${TITLE}.md`), { code: 'EACCES', path: TITLE });
    ada.member.backend.scope.log('warn', 'A file could not be read.', { bucket: TITLE, err });
    return line;
  };
  assert.ok(logged().includes(TITLE));
  await ada.call('protectKey', { keychain: true });
  const { words = '' } = await ada.call('setDataEncryption', { enabled: true });
  await ada.call('setDataEncryption', { enabled: true, words });
  await team.until(async () =>
    assert.partialDeepStrictEqual(await ada.call('dataEncryption', {}), { enabled: true, converting: null }),
  );
  assert.doesNotMatch(logged(), new RegExp(TITLE));
  assert.match(logged(), /A file could not be read.*EACCES.*at logged/s);
});
