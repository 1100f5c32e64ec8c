import { app, Menu, webContents, type MenuItemConstructorOptions, type WebContents } from 'electron';
import type { DesktopCommand, GoMenuEntry } from '../contract/device/desktop.ts';
import { PLAIN_PASTE_EVENT } from '../shared/plain-paste.ts';
import { contextLines, type MenuLine } from './context-menu.ts';
import { menuName, ZOOM_KEYS } from './menu-keys.ts';
import { t } from './messages.ts';
import { runInPage } from './window.ts';

type Item = MenuItemConstructorOptions;
type Role = NonNullable<Item['role']> & keyof typeof t.english;

export interface MenuActions {
  /** Path of the icon for the About box. GTK reads it, so it must be outside the asar archive. */
  readonly icon: string;
  readonly onRoute: (route: string) => void;
  readonly onCommand: (command: DesktopCommand) => void;
  readonly onReload: () => void;
  readonly onSaveDiagnostics: () => void;
  readonly onShowLog: () => void;
}

const { platform } = process;
const IS_MAC = platform === 'darwin';
const REDO_KEY = platform === 'win32' ? 'Ctrl+Y' : 'CmdOrCtrl+Shift+Z';
const SEPARATOR: Item = { type: 'separator' };

/** Builds the application menu in the current language. */
export function setMenu(actions: MenuActions, screens: readonly GoMenuEntry[], isReadOnly: boolean): void {
  app.setAboutPanelOptions({
    applicationName: 'Ringleaf',
    applicationVersion: app.getVersion(),
    copyright: t('licence'),
    iconPath: actions.icon,
  });
  Menu.setApplicationMenu(
    Menu.buildFromTemplate([
      ...(IS_MAC ? [{ role: 'appMenu', submenu: appMenu(actions) } as const] : []),
      { role: 'fileMenu', label: menuName('file', platform), submenu: fileMenu(actions, isReadOnly) },
      { role: 'editMenu', label: menuName('edit', platform), submenu: editMenu(actions) },
      { label: menuName('view', platform), submenu: viewMenu(actions) },
      { label: menuName('go', platform), submenu: goMenu(actions, screens) },
      { role: 'windowMenu', label: menuName('window', platform), submenu: windowMenu() },
      { role: 'help', label: menuName('help', platform), submenu: helpMenu(actions) },
    ]),
  );
}

function appMenu(actions: MenuActions): Item[] {
  return [
    ...roles('about', '-'),
    settingsItem(actions),
    ...roles('-', 'services', '-', 'hide', 'hideOthers', 'unhide', '-', 'quit'),
  ];
}

function fileMenu(actions: MenuActions, isReadOnly: boolean): Item[] {
  const { onCommand } = actions;
  const writing: Item[] = [
    { label: t('newNote'), accelerator: 'CmdOrCtrl+N', click: () => onCommand('new-key') },
    { label: t('import'), click: () => onCommand('import') },
  ];
  return [
    ...(isReadOnly ? [] : writing),
    { label: t('exportRecords'), click: () => onCommand('export') },
    { label: t('print'), accelerator: 'CmdOrCtrl+P', registerAccelerator: false, click: () => onCommand('print') },
    SEPARATOR,
    ...(IS_MAC ? roles('close') : [settingsItem(actions), ...roles('-', 'close', 'quit')]),
  ];
}

function editMenu({ onCommand }: MenuActions): Item[] {
  const common = [
    // The roles `undo` and `redo` would reach only the browser's history of text fields.
    { label: t('undo'), accelerator: 'CmdOrCtrl+Z', registerAccelerator: false, click: () => onCommand('undo') },
    { label: t('redo'), accelerator: REDO_KEY, registerAccelerator: false, click: () => onCommand('redo') },
    ...roles('-', 'cut', 'copy', 'paste'),
  ];
  if (!IS_MAC) return [...common, ...roles('delete', '-', 'selectAll')];
  const substitutions = roles(
    'showSubstitutions',
    '-',
    'toggleSmartQuotes',
    'toggleSmartDashes',
    'toggleTextReplacement',
  );
  return [
    ...common,
    {
      label: t('pasteAndMatchStyle'),
      accelerator: 'Cmd+Shift+V',
      click: () => pastePlain(webContents.getFocusedWebContents()),
    },
    ...roles('delete', 'selectAll', '-'),
    { label: t('substitutions'), submenu: substitutions },
    { label: t('speech'), submenu: roles('startSpeaking', 'stopSpeaking') },
  ];
}

/** The role `pasteAndMatchStyle` would not tell the page that it differs from Paste. */
function pastePlain(contents: WebContents | null): void {
  if (contents === null) return;
  // eslint-disable-next-line ringleaf/no-bare-text -- a script
  runInPage(contents, `dispatchEvent(new Event('${PLAIN_PASTE_EVENT}'))`)
    .then(() => contents.pasteAndMatchStyle())
    .catch((error: unknown) => console.error(`cannot paste as plain text: ${String(error)}`));
}

function viewMenu({ onReload }: MenuActions): Item[] {
  // The role `reload` would drop uploads without asking.
  const reload: Item = { label: t('reload'), accelerator: 'CmdOrCtrl+R', click: onReload };
  return [
    ...roles('resetZoom', 'zoomIn', 'zoomOut'),
    ...ZOOM_KEYS.map(([role, accelerator]) => ({ role, accelerator, visible: false })),
    ...roles('togglefullscreen'),
    ...(app.isPackaged ? [] : [reload, ...roles('toggleDevTools')]),
  ];
}

function goMenu({ onRoute, onCommand }: MenuActions, screens: readonly GoMenuEntry[]): Item[] {
  return [
    // The page handles this shortcut itself; the item only displays it.
    { label: t('palette'), accelerator: 'CmdOrCtrl+K', registerAccelerator: false, click: () => onCommand('palette') },
    SEPARATOR,
    ...screens.map(({ label, route }, index) => ({
      // A single & would mark an access key.
      label: label.replaceAll('&', '&&'),
      accelerator: `CmdOrCtrl+${index + 1}`,
      click: () => onRoute(route),
    })),
  ];
}

function windowMenu(): Item[] {
  return IS_MAC ? roles('minimize', 'zoom', '-', 'front') : roles('minimize', 'close');
}

function helpMenu({ onCommand, onSaveDiagnostics, onShowLog }: MenuActions): Item[] {
  return [
    { label: t('guide'), click: () => onCommand('guide') },
    { label: t('shortcuts'), click: () => onCommand('help') },
    SEPARATOR,
    { label: t('saveDiagnostics'), click: onSaveDiagnostics },
    { label: t('showLog'), click: onShowLog },
    ...(IS_MAC ? [] : roles('-', 'about')),
  ];
}

function settingsItem({ onRoute }: MenuActions): Item {
  return { label: t('settings'), accelerator: 'CmdOrCtrl+,', click: () => onRoute('#/settings') };
}

/** Standard items with translated labels. `-` is a separator. */
function roles(...names: readonly (Role | '-')[]): Item[] {
  return names.map((role) => (role === '-' ? SEPARATOR : { role, label: t(role, { platform }) }));
}

/** Shows the context menu wherever the page does not show its own. */
export function offerContextMenu(contents: WebContents): void {
  contents.on('context-menu', (_event, place) => {
    const lines = contextLines(place, process.platform);
    if (lines.length === 0) return;
    // If the menu was opened by keyboard, show it at the text cursor rather than at the mouse pointer.
    const at = place.menuSourceType === 'keyboard' ? { x: place.x, y: place.y } : {};
    Menu.buildFromTemplate(lines.map((line) => itemOf(line, contents))).popup(at);
  });
}

function itemOf(line: MenuLine, contents: WebContents): MenuItemConstructorOptions {
  switch (line.type) {
    case 'line':
      return { type: 'separator' };
    case 'replace':
      return { label: line.word, click: () => contents.replaceMisspelling(line.word) };
    case 'learn':
      return { label: t('addToDictionary'), click: () => contents.session.addWordToSpellCheckerDictionary(line.word) };
    case 'look-up':
      return { label: line.label, click: () => contents.showDefinitionForSelection() };
    case 'none':
      return { label: line.label, enabled: false };
    case 'role':
      if (line.role === 'pasteAndMatchStyle')
        return { label: line.label, enabled: line.enabled, click: () => pastePlain(contents) };
      return { role: line.role, label: line.label, enabled: line.enabled };
  }
}
