// @tier full: visits every screen
// @needs browser
/** The window in German and in the pseudo-language, in a real Chromium. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { PSEUDO } from '../../../main/shared/i18n/languages.ts';
import { useLanguage } from '../../../main/shared/i18n/translator.ts';
import { commandsOf, type CommandApp } from '../../../renderer/app/commands.ts';
import { ALL_SCREENS, SCREENS, routeTo } from '../../../renderer/context/screens.ts';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { goTo, newContext, settled, teamMenu } from '../harness/browser.ts';
import { outOfReach } from '../harness/fits.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';
import { displayedTexts, overflowingTexts } from '../harness/texts.ts';

const SIZES = { narrow: { width: 390, height: 844 }, wide: { width: 1280, height: 800 } };

// The sample data has no ASCII letters, so any ASCII word on the page was not translated.
const FOLDER = 'Сад';
const TABLE = 'Склад';
const NOTE = 'План';
const CHECKLIST = 'Покупки';
const RECORD = 'Лампа';
const CONFLICT = 'Часы';

let host: RunningMember;
let guest: RunningMember;

const stage = setStage(0, async () => {
  const team = ['--create-team', 'Ферма', '--partitions', '8'];
  [host, guest] = await Promise.all([
    stage.start('host', [...team, '--name', 'Стол', '--person', 'Анна'], 'Один'),
    stage.start('guest', ['--name', 'Цех', '--person', 'Борис'], 'Два'),
  ]);
});

async function open(member: RunningMember, locale: string, choice?: 'pseudo'): Promise<Page> {
  const context = await newContext(stage.browser, { locale, viewport: SIZES.wide });
  if (choice !== undefined) await context.addInitScript((to) => localStorage.setItem('ringleaf.language', to), choice);
  const page = await context.newPage();
  await page.goto(`${member.url}/?token=${member.token}`);
  return page;
}

async function waitForLanguage(page: Page, tag: string, inbox: string): Promise<void> {
  await page.locator(`html[lang=${tag}]`).getByTestId('nav-conflicts').getByText(inbox).waitFor();
}

test('a German browser gets German, and an English guide', TIMEOUT, async () => {
  const page = await open(host, 'de-AT');
  await waitForLanguage(page, 'de', 'Posteingang');
  await teamMenu(page, 'open-guide');
  await page.getByText('Auch offline verfügbar, nur auf Englisch.').waitFor();
  assert.equal(await page.getByTestId('guide-page').getAttribute('lang'), 'en');
  await page.context().close();
});

test('the choice in Settings applies without a reload and persists', TIMEOUT, async () => {
  const page = await open(host, 'en-US');
  await waitForLanguage(page, 'en', 'Inbox');
  await goTo(page, '#/settings');
  await page.getByTestId('own-person').fill('Unsaved');
  await page.getByText('Translated by AI').click();
  await waitForLanguage(page, 'de', 'Posteingang');
  assert.equal(await page.getByLabel('Ihr Name').inputValue(), 'Unsaved');
  await screenshotThemes(page, 'german-settings');
  await page.reload();
  await waitForLanguage(page, 'de', 'Posteingang');
  await page.getByText('Automatisch').click();
  await waitForLanguage(page, 'en', 'Inbox');
  await page.context().close();
});

test('the pseudo-language shows no English and no overflow', TIMEOUT, async () => {
  const findings = new Map<string, string>();
  const welcome = await open(guest, 'en-US', 'pseudo');
  await welcome.getByTestId('welcome').waitFor();
  await inspect(welcome, 'welcome', await technicalData(guest), findings);
  await welcome.context().close();

  await joinAndWriteSamples();
  const data = await technicalData(host);
  const page = await open(host, 'en-US', 'pseudo');
  await page.getByTestId('nav-keys').waitFor();
  for await (const view of tour(page)) await inspect(page, view, data, findings);
  assert.deepEqual(
    [...findings].map(([finding, view]) => `${view}: ${finding}`),
    [],
  );
});

/** Opens each view in turn and yields its name. */
async function* tour(page: Page): AsyncGenerator<string> {
  const visit = async (path: readonly string[], testid: string): Promise<void> => {
    await goTo(page, `#/${path.map(encodeURIComponent).join('/')}`);
    await page.getByTestId(testid).first().waitFor();
  };
  for (const { screen, address } of ALL_SCREENS) {
    if (screen === 'welcome' || screen === 'merge') continue;
    await visit(routeTo(screen) === null ? [address, FOLDER] : [address], 'sidebar');
    yield screen;
  }
  await visit([SCREENS.merge.address, FOLDER, CONFLICT], 'merge-card');
  yield 'note-conflict';
  await visit([SCREENS.merge.address, TABLE, CONFLICT], 'merge-row');
  yield 'record-conflict';
  await visit(['keys', TABLE, RECORD], 'field-value');
  yield 'record';
  await visit(['keys', TABLE], 'show-table');
  await page.getByTestId('show-table').click();
  await page.getByTestId('cell').first().waitFor();
  yield 'table';
  await visit(['keys', FOLDER, CHECKLIST], 'checklist-item');
  yield 'checklist';
  await visit(['keys', FOLDER, NOTE], 'note-tools');
  yield 'note';
  await page.getByTestId('open-history').click();
  await page.getByTestId('history-version').first().waitFor();
  yield 'history';
  await closeDialog(page);
  await page.getByTestId('status-footer').click();
  await page.getByTestId('closing-popover').waitFor();
  yield 'safe-to-close';
  await closeDialog(page);
  await page.getByTestId('team-switcher').click();
  await page.getByTestId('team-menu').waitFor();
  yield 'team-menu';
  await page.keyboard.press('Escape');

  await page.getByTestId('open-palette').click();
  await page.getByTestId('palette').waitFor();
  yield 'palette';
  await closeDialog(page);
  for (const { id, label } of dialogCommands()) {
    await visit(['keys', FOLDER], 'key-list');
    await page.getByTestId('open-palette').click();
    await page.getByTestId('palette-input').fill(label);
    await page.getByTestId('palette-item').getByText(label, { exact: true }).first().click();
    await page.locator('[role=dialog]:not([data-testid=palette]), [data-testid=new-page]').waitFor();
    yield id;
    await closeDialog(page);
  }
}

async function closeDialog(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** The palette's commands that open an overlay, labelled in the pseudo-language. */
function dialogCommands(): readonly { readonly id: string; readonly label: string }[] {
  useLanguage(() => PSEUDO);
  let opened = 0;
  const ignore = (): void => undefined;
  const app = {
    actions: { available: [] },
    buckets: [FOLDER],
    router: { route: { screen: 'keys' }, go: ignore },
    overlays: new Proxy({}, { get: () => () => (opened += 1) }),
    theme: { set: ignore },
    status: null,
  } as unknown as CommandApp;
  return commandsOf(app, { open: () => Promise.resolve() }).filter(({ run }) => {
    const before = opened;
    run();
    return opened > before;
  });
}

/** Adds the page's untranslated and overflowing texts to `findings`, each with the first view that has it. */
async function inspect(page: Page, view: string, data: RegExp, findings: Map<string, string>): Promise<void> {
  await page.locator('.spinner:visible').first().waitFor({ state: 'detached' });
  const found: string[] = [];
  for (const [name, size] of Object.entries(SIZES)) {
    await page.setViewportSize(size);
    await settled(page);
    const english = (await displayedTexts(page)).filter((text) => /[A-Za-z]/.test(text.replaceAll(data, '')));
    const misfits = [...(await overflowingTexts(page)), ...(await outOfReach(page))];
    found.push(...english.map((text) => `English: ${text}`), ...misfits.map((misfit) => `${name}: ${misfit}`));
    await screenshotThemes(page, `pseudo-${view}-${name}`);
  }
  for (const finding of found) if (!findings.has(finding)) findings.set(finding, view);
}

/** Matches the data that has ASCII letters in every language. */
async function technicalData(member: RunningMember): Promise<RegExp> {
  const status = (await member.ask('GET', '/v1/status')).json();
  const members = status.team === null ? [] : (await member.ask('GET', '/v1/members')).json();
  const sixWords = (members as { words: string[] }[]).flatMap(({ words }) => words);
  const patterns = [
    /\S*\/\S*|--http/.source, // Paths, URLs, multiaddresses and options.
    /\b12D3Koo\w+/.source, // Member ids.
    /^[A-Z]{3} · .+/.source, // The browser names currencies, and has no pseudo-language.
    'Mar 2, 2026', // Cells show dates, like numbers, in the system's format.
    /(?:\balt)?\+[A-Z]\b/.source, // Key caps in shortcuts; the toast library announces alt+T.
    `\\b(?:${['Ringleaf', 'English', 'Deutsch', ...sixWords].join('|')})\\b`,
  ];
  return new RegExp(patterns.join('|'), 'g');
}

async function joinAndWriteSamples(): Promise<void> {
  const { invite } = (await answered(() => host.ask('POST', '/v1/invites'))).json();
  await answered(() =>
    guest.ask('POST', '/v1/join', {
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ invite }),
    }),
  );
  await allSeeAll([host, guest]);
  await writeVersions(FOLDER, NOTE, '# Весна\n\nПосадить', ['# Весна\n\nПолить']);
  await writeVersions(FOLDER, CHECKLIST, { items: [{ id: '1', text: 'Земля', done: false }] }, []);
  await writeVersions(FOLDER, CONFLICT, 'Утро', ['День', 'Ночь']);
  await writeVersions(TABLE, RECORD, { Цена: 12, Место: 'Полка', Срок: '2026-03-02', Есть: true }, []);
  await writeVersions(TABLE, CONFLICT, { Место: 'Стена' }, [{ Место: 'Окно' }, { Место: 'Дверь' }]);
  const context = await writeVersions(FOLDER, 'Старое', 'Удалить', []);
  await writeToAll(host, pathOf(FOLDER, 'Старое'), { headers: { 'x-causal-context': context } }, 'DELETE');
}

/** Writes `base`, then each edit concurrently on top of it. Returns the context of `base`. */
async function writeVersions<T>(bucket: string, key: string, base: T, edits: readonly T[]): Promise<string> {
  const write = (member: RunningMember, value: T, headers = {}) =>
    writeToAll(member, pathOf(bucket, key), {
      headers: { ...headers, 'content-type': typeof value === 'string' ? 'text/markdown' : 'application/json' },
      body: typeof value === 'string' ? value : JSON.stringify(value),
    });
  const context = String((await write(host, base)).headers['x-causal-context']);
  for (const [at, edit] of edits.entries()) await write(at === 0 ? host : guest, edit, { 'x-causal-context': context });
  return context;
}

function pathOf(bucket: string, key: string): string {
  return `/v1/buckets/${encodeURIComponent(bucket)}/keys/${encodeURIComponent(key)}`;
}
