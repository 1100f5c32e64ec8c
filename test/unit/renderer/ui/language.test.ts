/** The window's language, and the text that follows it outside the catalogues. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ApiErrorBody } from '../../../../main/contract/index.ts';
import { CallError } from '../../../../renderer/client/client.ts';
import { errorText } from '../../../../renderer/client/error-text.ts';
import { errorOfField } from '../../../../renderer/client/field-error.ts';
import clientGerman from '../../../../renderer/client/messages.de.ts';
import { t as client } from '../../../../renderer/client/messages.ts';
import { dateFormat } from '../../../../renderer/ui/format/date-format.ts';
import uiGerman from '../../../../renderer/ui/messages.de.ts';
import { t } from '../../../../renderer/ui/messages.ts';
import { relativeTime } from '../../../../renderer/ui/format/time.ts';
import { PATIENCE_MS } from '../../../patience.ts';

const { WindowLanguage } = await import('../../../../renderer/ui/language.svelte.ts');

const GERMAN = { default: { ...uiGerman, ...clientGerman } };

async function open(context: TestContext, languages: string[], de = () => Promise.resolve(GERMAN)) {
  const html = { lang: '' };
  const localStorage = { getItem: () => null, setItem: () => undefined };
  Object.assign(globalThis, { window: new EventTarget(), document: { documentElement: html }, localStorage });
  context.mock.getter(navigator, 'languages', () => languages);
  const language = new WindowLanguage({ de });
  await language.ready;
  return { language, html };
}

test('the window follows a change of the system’s languages', async (context) => {
  const languages = ['fr', 'en'];
  const { html } = await open(context, languages);
  assert.deepEqual([html.lang, t('close')], ['en', 'Close']);
  languages.unshift('de-AT');
  window.dispatchEvent(new Event('languagechange'));
  await context.waitFor(() => assert.deepEqual([html.lang, t('close')], ['de', 'Schließen']), { timeout: PATIENCE_MS });
});

test('a slow load does not override a later choice', async (context) => {
  const loading = Promise.withResolvers<typeof GERMAN>();
  const { language, html } = await open(context, ['en'], () => loading.promise);
  const german = language.set('de');
  await language.set('en');
  loading.resolve(GERMAN);
  await german;
  assert.deepEqual([html.lang, t('close')], ['en', 'Close']);
});

test('the window is English if the translation cannot be loaded', async (context) => {
  const { html } = await open(context, ['de'], () => Promise.reject(new Error('offline')));
  assert.deepEqual([html.lang, t('close')], ['en', 'Close']);
});

test('dates and relative times follow the language', async (context) => {
  const { language } = await open(context, ['en']);
  const texts = () => [dateFormat({ weekday: 'long' }).format(new Date(2026, 11, 21)), relativeTime(0, 180_000)];
  assert.deepEqual(texts(), ['Monday', '3m ago']);
  await language.set('de');
  assert.deepEqual(texts(), ['Montag', 'vor 3 Min.']);
});

test('an error is shown by its phrase, or else by its code', async (context) => {
  const invalid: ApiErrorBody = { code: 'BAD_REQUEST', message: 'person: is too long' };
  const errors: readonly ApiErrorBody[] = [
    { code: 'NO_TEAM', message: 'Create a team first.' },
    invalid,
    { code: 'INTERNAL', message: 'Something went wrong.', phrase: client.phrase('unknownError') },
  ];
  const personError = () => errorOfField(new CallError(invalid.code, errorText(invalid), invalid), 'person');
  const { language } = await open(context, ['en']);
  assert.deepEqual(errors.map(errorText), ['Create a team first.', 'person: is too long.', 'Something went wrong.']);
  assert.equal(personError(), 'Is too long.');
  await language.set('de');
  assert.deepEqual(errors.map(errorText), [
    'Dieses Gerät gehört zu keinem Team.',
    'Die Eingabe ist ungültig. person: is too long.',
    'Etwas ist schiefgegangen.',
  ]);
  assert.equal(personError(), errorText(invalid));
});
