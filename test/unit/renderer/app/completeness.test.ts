/** Checks that the help lists every shortcut, and the palette every screen and dialog. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { test } from 'node:test';
import { commandsOf, type CommandApp } from '../../../../renderer/app/commands.ts';
import { ALL_SCREENS, type Route } from '../../../../renderer/context/screens.ts';
import { newCommands } from '../../../../renderer/workspace/new/new-commands.ts';
import { shortcutGroups } from '../../../../renderer/app/help/shortcut-list.ts';

const { Actions } = await import('../../../../renderer/context/actions.svelte.ts');

const SHORTCUTS = shortcutGroups();
const RENDERER = join(import.meta.dirname, '../../../../renderer');
const sources = new Map(
  readdirSync(RENDERER, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.(ts|svelte)$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => [path.slice(RENDERER.length + 1).replaceAll(sep, '/'), readFileSync(path, 'utf8')] as const),
);

/** The help groups that must list the keys a file handles. The longest matching path prefix applies. */
const GROUPS_BY_PATH: Readonly<Record<string, readonly string[]>> = {
  'context/shortcuts.ts': ['General'],
  'ui/dialogs/Drawer.svelte': ['General'],
  'ui/': ['Editor'],
  'app/PaletteDialog.svelte': [],
  'app/LinkMenu.svelte': ['General'],
  'app/help/': ['General'],
  'app/tree/': ['Sidebar'],
  'content/sheets/': ['Table'],
  'workspace/editor/': ['Editor'],
  'workspace/editor/text/typed-ahead.ts': [],
  'workspace/editor/forms/Checklist': ['Checklist'],
  'content/notes/': ['Note'],
  'content/comments/': ['Note'],
  'content/tags/': ['Note'],
  'content/outline/': [],
  'content/columns/': [],
  'content/columns/controls/ValuePicker.svelte': ['Table'],
  'content/labels/': [],
  'workspace/folders/': ['Library'],
  'workspace/new/': [],
  'workspace/table/': ['Table'],
  'workspace/table/views/cards/': ['Board and calendar'],
  'workspace/history/': ['Version history and Trash'],
  'workspace/conflicts/': ['Merging'],
  'workspace/conflicts/list/': ['Inbox'],
  'status/diagnostics/': ['Ring'],
  'status/diagnostics/ActivityView.svelte': ['Home'],
  'manage/team/': ['Team'],
};
/** Keys that every control of its kind handles, by file name. The help does not list them. */
const STANDARD_KEYS: Readonly<Record<string, readonly string[]>> = {
  'Drawer.svelte': ['Escape', 'Tab'],
  'typed-ahead.ts': ['Escape', 'Tab'],
  'input-method.ts': ['Dead'],
  'TitleField.svelte': ['Enter'],
  'PaletteDialog.svelte': ['ArrowDown', 'ArrowUp', 'Enter'],
  'TreeView.svelte': ['Home', 'End', ' '],
  'SidePanel.svelte': ['ArrowDown', 'ArrowUp'],
  'codemirror.ts': ['Enter'],
  'FindBar.svelte': ['Enter'],
  'NewPage.svelte': ['Enter'],
  'Choices.svelte': ['ArrowDown', 'ArrowUp', 'ArrowLeft', 'ArrowRight'],
  'FieldValue.svelte': ['Enter'],
  'RecordTitle.svelte': ['Enter'],
  'PageBody.svelte': ['Tab'],
  'Composer.svelte': ['ArrowDown', 'ArrowUp', 'Tab'],
  'ThreadView.svelte': ['Delete'],
  'scan.ts': ['Enter'],
  'PickedValue.svelte': ['Delete', 'Backspace', 'ArrowDown'],
  'CountValue.svelte': ['Enter', 'Escape'],
  'OptionList.svelte': ['ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Enter', 'Tab'],
  'ValuePicker.svelte': ['Tab'],
  'FormulaEditor.svelte': ['ArrowDown', 'ArrowUp', 'Enter', 'Tab', 'Escape'],
};
const WRITTEN: Readonly<Record<string, string>> = {
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  Escape: 'Esc',
  Delete: 'Del',
  PageUp: 'PgUp',
  PageDown: 'PgDn',
  ' ': 'Space',
  'Mod-s': 'S',
  'Mod-z': 'Z',
  'Mod-y': 'Y',
  'Mod-f': 'F',
  'Mod-g': 'G',
};

/** Extracts the key names that the source compares, switches on or looks up. */
function keysIn(text: string): readonly string[] {
  const compared = [...text.matchAll(/\b(?:key|letter|shortcutKey\(event\))\s*[!=]==\s*'([^']+)'/g)];
  const cases = /event\.key|shortcutKey\(/.test(text) ? [...text.matchAll(/case '([^' ]{1,12})':/g)] : [];
  const tables = [...text.matchAll(/(?:STEPS|steps)\b[^=]*= \{([^;]*?)\}\s*;/g)].flatMap(([, body]) => [
    ...(body ?? '').matchAll(/(?:^|[{,\s])([A-Za-z]+):/g),
  ]);
  const bound = [...text.matchAll(/\{ key: '([^']+)'/g)];
  return [...compared, ...cases, ...tables, ...bound].map(([, key]) => key ?? '');
}

/** The keys that a help group lists, including alternatives in "(or …)". */
function toldIn(title: string): readonly string[] {
  const rows = SHORTCUTS.find((group) => group.title === title)?.rows ?? assert.fail(title);
  return rows.flatMap(({ keys, description }) => [
    ...keys,
    ...(/\(or (.+)\)$/.exec(description)?.[1]?.split(/,? /) ?? []),
  ]);
}

test('every key that a view handles is in the help', () => {
  const listening = [...sources].filter(
    ([, text]) => /KeyboardEvent|onkeydown|keymap\.of/.test(text) && keysIn(text).length > 0,
  );
  assert.ok(listening.length > 15, 'expected over 15 files that handle keys');
  for (const [file, text] of listening) {
    const prefixes = Object.keys(GROUPS_BY_PATH).filter((prefix) => file.startsWith(prefix));
    const groups = GROUPS_BY_PATH[prefixes.toSorted().at(-1) ?? ''];
    assert.ok(groups !== undefined, `${file} handles keys, but has no group in the shortcut help`);
    const told = new Set(groups.flatMap(toldIn));
    for (const key of keysIn(text)) {
      if (STANDARD_KEYS[basename(file)]?.includes(key)) continue;
      const last = key.replace(/^.*-(?=.)/, '');
      const word = WRITTEN[key] ?? WRITTEN[last] ?? last;
      assert.ok(
        told.has(word) || (told.has('Mod') && told.has(word.toUpperCase())),
        `${file}: ${key} is missing from the help for ${groups.join()}`,
      );
    }
  }
});

test('no help group lists a key twice', () => {
  for (const { title, rows } of SHORTCUTS) {
    const keys = rows.map((row) => row.keys.join(' '));
    assert.equal(new Set(keys).size, keys.length, title);
  }
});

const pairingHost = { open: () => Promise.resolve() };

function appAt(route: Route, over: Partial<CommandApp> = {}) {
  const went: string[] = [];
  const tell =
    (what: string) =>
    (...args: readonly unknown[]) =>
      void went.push(
        `${what} ${args.map((arg) => (typeof arg === 'object' ? (arg as { screen: string }).screen : String(arg))).join(' ')}`,
      );
  const app = {
    actions: { available: [] },
    buckets: ['notes', 'stock'],
    router: { route, go: tell('go') },
    overlays: {
      show: tell('show'),
      showNew: tell('show new'),
      showNewKey: tell('new'),
      showRestore: (bucket: string) => tell('back')(bucket),
    },
    theme: { choice: 'system', set: tell('theme') },
    status: null,
    ...over,
  } as unknown as CommandApp;
  return { app, went };
}

/** The ids of the actions that views register. */
function offered(): readonly string[] {
  return [...sources.values()]
    .flatMap((text) => [...text.matchAll(/actions\.offer(?:\(|Group\(.*, )\[([^]*?[}\s])\]\)/g)])
    .flatMap(([, body]) => [...(body ?? '').matchAll(/\bid: '([\w-]+)'/g)].map(([, id]) => id ?? ''));
}

test('the palette leads to every screen and opens every dialog', () => {
  const { app, went } = appAt({ screen: 'keys', bucket: 'notes' });
  const out = appAt(
    { screen: 'team' },
    { status: { membership: { status: 'removed' } } as unknown as CommandApp['status'] },
  );
  for (const command of commandsOf(app, pairingHost)) command.run();
  for (const command of commandsOf(out.app, pairingHost)) command.run();
  const all = [...went, ...out.went].join('\n');
  const text = (file: string): string => sources.get(file) ?? assert.fail(file);
  const screens = ALL_SCREENS.map(({ screen }) => screen);
  // The welcome page needs a device without a team, and a merge needs a key.
  for (const screen of screens.filter((one) => one !== 'welcome' && one !== 'merge'))
    assert.match(all, new RegExp(`^go ${screen}`, 'm'));
  assert.ok(offered().includes('merge-key'));
  const overlays = [
    ...(/export type Overlay =([^;]+);/.exec(text('context/overlays.svelte.ts'))?.[1] ?? '').matchAll(/'([\w-]+)'/g),
  ].map(([, name]) => name ?? '');
  assert.ok(overlays.length > 4);
  // Labels need records, so the table and the editor offer them.
  assert.ok(offered().includes('label'));
  // The open folder's menu offers its mirror.
  assert.ok(offered().includes('open-mirror'));
  for (const overlay of overlays.filter((one) => !['palette', 'labels', 'mirror'].includes(one)))
    assert.match(all, new RegExp(overlay === 'new-key' ? '^new notes' : `^show ${overlay}`, 'm'), overlay);
  for (const kind of ['note', 'checklist']) assert.match(all, new RegExp(`^new notes ${kind}`, 'm'));
  assert.match(all, /^back notes$/m);
  assert.match(all, /^theme light\ntheme dark$/m);
});

test("every shortcut's command exists in the palette", () => {
  const tables = { isTable: () => true, viewsOf: () => [] };
  const ids = commandsOf(appAt({ screen: 'keys', bucket: 'notes' }).app, pairingHost, tables).map(({ id }) => id);
  const known = new Set([...ids, ...offered()]);
  assert.equal(new Set(ids).size, ids.length, 'ids must be unique');
  for (const { title, rows } of SHORTCUTS) {
    for (const { command, description } of rows)
      if (command !== undefined) assert.ok(known.has(command), `${title}: ${description} → ${command}`);
  }
});

test('the palette offers only the commands that the access allows', () => {
  const idsOf = (own: string): readonly string[] => {
    const status = { teamAccess: { own } } as unknown as CommandApp['status'];
    return commandsOf(appAt({ screen: 'keys', bucket: 'notes' }, { status }).app, pairingHost).map(({ id }) => id);
  };
  const lost = (from: string, to: string): readonly string[] => idsOf(from).filter((id) => !idsOf(to).includes(id));
  assert.deepEqual(lost('admin', 'editor'), ['invite', 'let-in', 'invitations']);
  assert.deepEqual(lost('editor', 'reader'), [
    'new-key',
    'new-checklist',
    ...newCommands({ showNew: () => undefined }, '', '').map(({ id }) => id),
    'restore-to-time',
    'import',
    'restore-backup',
  ]);
});

test('a view offers its actions while it is open', () => {
  const actions = new Actions();
  let can = true;
  const run = (): void => undefined;
  const takeBack = actions.offer([{ id: 'a', label: 'A', detail: '', run, can: () => can }]);
  const other = actions.offer([{ id: 'b', label: 'B', detail: '', run }]);
  const ids = (): string[] => actions.available.map(({ id }) => id);
  assert.deepEqual(ids(), ['b', 'a']);
  can = false;
  assert.deepEqual(ids(), ['b']);
  can = true;
  other();
  assert.deepEqual(ids(), ['a']);
  takeBack();
  assert.deepEqual(ids(), []);
});

test('the palette has each action once, however many folders there are', () => {
  const actionsWith = (buckets: string[]): string[] =>
    commandsOf(appAt({ screen: 'keys', bucket: 'notes' }, { buckets }).app, pairingHost)
      .filter(({ id }) => !id.startsWith('bucket:'))
      .map(({ label }) => label);
  const labels = actionsWith(['notes']);
  assert.deepEqual(labels, [...new Set(labels)]);
  assert.deepEqual(actionsWith(['notes', 'a', 'b', 'c']), labels);
});
