// @tier ci
// @needs browser
/** Switches HTTPS for phones on and off in the window. The phone is a Chromium that trusts the key of a test root. */
import assert from 'node:assert/strict';
import { hash, X509Certificate } from 'node:crypto';
import { test } from 'node:test';
import { chromium } from 'playwright-core';
import { issueCertificate, saveCertificate, testAuthority } from '../../certificates.ts';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { provideHeadlessChromium } from '../../provide/index.ts';
import { assertAccessible, close, newContext } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(1);
const NAME = 'office.localhost';
const LIST = '/v1/buckets/Garden/keys/Shopping';

test('a phone pairs and edits over wss:', TIMEOUT, async (t) => {
  const member = stage.member();
  const body = JSON.stringify({ items: [{ id: 'a', text: 'Compost', done: false }] });
  await writeToAll(member, LIST, { headers: { 'content-type': 'application/json' }, body });
  await member.ask('POST', '/v1/phones', { body: '{"name":"Earlier phone"}' });
  const root = testAuthority();
  const { cert, key } = issueCertificate(root, { names: [NAME] });
  const { certFile, keyFile } = saveCertificate(stage.dir, { cert: cert + root.cert, key });

  const desk = await stage.open('#/team');
  const { page } = desk;
  await page.getByTestId('phone-tls').click();
  await page.getByTestId('phone-tls-warning').waitFor();
  await page.getByLabel('Hostname').fill('other.localhost');
  await page.getByLabel('Certificate file').fill(`"${certFile}"`);
  await page.getByLabel('Key file').fill(keyFile);
  await page.getByTestId('phone-tls-save').click();
  await page.getByTestId('phone-tls-dialog').getByText(`only covers ${NAME}`).waitFor();
  await assertAccessible(page, 'encryption for phones');
  await screenshotThemes(page, 'phone-tls');
  await page.getByLabel('Hostname').fill(NAME);
  await page.getByTestId('phone-tls-save').click();
  await page.getByTestId('phone-tls-on').waitFor();
  await page.getByTestId('use-phone').click();
  await page.getByTestId('phone-name').waitFor();
  assert.equal(await page.getByTestId('phone-warning').count(), 0);
  await page.getByTestId('show-phone-code').click();

  const { executablePath, args } = await provideHeadlessChromium();
  const pin = hash(
    'sha256',
    new X509Certificate(root.cert).publicKey.export({ type: 'spki', format: 'der' }),
    'base64',
  );
  const browser = await chromium.launch({
    executablePath,
    args: [...args, `--ignore-certificate-errors-spki-list=${pin}`, `--host-resolver-rules=MAP ${NAME} 127.0.0.1`],
    timeout: PATIENCE_MS,
  });
  t.after(() => browser.close());
  const phone = await (
    await newContext(browser, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  ).newPage();
  const protocols = new Set<string>();
  phone.on('websocket', (socket) => protocols.add(new URL(socket.url()).protocol));
  await phone.goto(await page.getByTestId('phone-address').inputValue());
  await phone.getByTestId('key-row').filter({ hasText: 'Shopping' }).tap();
  await phone.getByTestId('item-done').first().tap();
  await soon(async () => assert.equal((await member.ask('GET', LIST)).json().items[0].done, true));
  assert.deepEqual([...protocols], ['wss:']);
  assert.deepEqual(
    (await phone.context().cookies()).map(({ secure }) => secure),
    [true],
  );

  await page.getByTestId('phone-dialog').getByRole('button', { name: 'Done' }).click();
  await page.getByTestId('phone-tls').click();
  await page.getByRole('button', { name: 'Turn off…' }).click();
  await page.getByTestId('phone-tls-off').click();
  await page.getByTestId('phone-tls-on').waitFor({ state: 'detached' });
  await phone.getByTestId('not-let-in').waitFor();
  await close(desk);
});
