import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contentSecurityPolicy } from '../../../../main/server/api/http/csp.ts';
import { Unlocking } from '../../../../main/desktop/unlocking.ts';
import { memberMessageOf } from '../../../../main/desktop/member-host.ts';
import { passphraseIn, UNLOCK_BODY_BYTES_MAX, unlockPage } from '../../../../main/desktop/pages.ts';

const NONCE = 'c29tZXRoaW5nIHJhbmRvbSE=';

function started(): { readonly unlocking: Unlocking; readonly sent: string[]; readonly asked: () => number } {
  const sent: string[] = [];
  let asked = 0;
  const unlocking = new Unlocking({ send: (passphrase) => sent.push(passphrase), onAsk: () => (asked += 1) });
  return { unlocking, sent, asked: () => asked };
}

test('the user is prompted until the key unlocks', () => {
  const { unlocking, sent, asked } = started();
  unlocking.onPassphrase('nobody asked');
  unlocking.onLocked(false);
  assert.deepEqual([unlocking.phase, unlocking.isShown, asked()], ['asking', true, 1]);
  unlocking.onPassphrase('wrong');
  unlocking.onPassphrase('wrong');
  assert.equal(unlocking.phase, 'trying');
  unlocking.onLocked(true);
  assert.deepEqual([unlocking.phase, asked()], ['wrong', 2]);
  unlocking.onPassphrase('right');
  unlocking.onEnd();
  assert.equal(unlocking.isShown, false);
  assert.deepEqual(sent, ['wrong', 'right']);
});

test('a restarted member asks only for a changed passphrase', () => {
  const { unlocking, sent, asked } = started();
  unlocking.onLocked(false);
  unlocking.onPassphrase('right');
  unlocking.onEnd();
  unlocking.onLocked(false);
  assert.deepEqual([sent, asked(), unlocking.isShown], [['right', 'right'], 1, false]);
  unlocking.onLocked(true);
  assert.deepEqual([unlocking.phase, asked(), unlocking.isShown], ['wrong', 2, true]);
  unlocking.onLocked(false);
  assert.deepEqual([sent.length, asked()], [2, 3], 'a wrong passphrase must not be cached');
});

test('the page has no script and explains a lost passphrase', () => {
  const pages = (['asking', 'wrong', 'trying'] as const).map((phase) => unlockPage({ phase, nonce: NONCE }));
  for (const page of pages) {
    assert.doesNotMatch(page, /<script/);
    assert.match(page, /can still restore the data on this device.*identity\.key.*Show data folder/s);
  }
  const [asking = '', wrong = '', trying = ''] = pages;
  assert.match(asking, /<form method="post"/);
  assert.doesNotMatch(asking, /role="alert"/);
  assert.match(wrong, /role="alert">Incorrect passphrase/);
  assert.doesNotMatch(trying, /<form/);
  assert.match(contentSecurityPolicy(NONCE, 'forms'), /form-action 'self'/);
  assert.match(contentSecurityPolicy(NONCE), /form-action 'none'/);
});

test('the submitted passphrase is bounded', () => {
  const longest = '東'.repeat(1_024);
  const body = new URLSearchParams({ passphrase: longest }).toString();
  assert.ok(body.length <= UNLOCK_BODY_BYTES_MAX);
  assert.equal(passphraseIn(body), longest);
  assert.equal(passphraseIn('passphrase=a+b%26c%2B'), 'a b&c+');
  for (const nothing of ['', 'passphrase=', 'other=x', `passphrase=${'x'.repeat(1_025)}`])
    assert.equal(passphraseIn(nothing), null);
});

test("the member's locked message is validated", () => {
  assert.deepEqual(memberMessageOf({ type: 'locked', wasWrong: true }), { type: 'locked', wasWrong: true });
  for (const wasWrong of [undefined, 1, 'true', false])
    assert.deepEqual(memberMessageOf({ type: 'locked', wasWrong }), { type: 'locked', wasWrong: false });
});
