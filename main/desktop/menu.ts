import { app, Menu, type MenuItemConstructorOptions } from 'electron';
import type { DesktopCommand } from '../contract/desktop.ts';
import { GO_MENU } from './go-menu.ts';
import { menuName, ZOOM_KEYS } from './menu-keys.ts';

export interface MenuActions {
  /** Of the app, for its About box. */
  readonly icon: string;
  readonly onRoute: (route: string) => void;
  readonly onCommand: (command: DesktopCommand) => void;
  readonly onSaveDiagnostics: () => void;
  readonly onShowLog: () => void;
}

/** The OS's commands with their standard roles, and the app's own with their shortcuts. */
export function setMenu(actions: MenuActions): void {
  const isMac = process.platform === 'darwin';
  app.setAboutPanelOptions({
    applicationName: 'Ringleaf',
    applicationVersion: app.getVersion(),
    copyright: 'Free software under the MIT licence',
    iconPath: actions.icon,
  });
  const settings: MenuItemConstructorOptions = {
    label: 'Settings…',
    accelerator: 'CmdOrCtrl+,',
    click: () => actions.onRoute('#/settings'),
  };
  const macApp: MenuItemConstructorOptions = {
    role: 'appMenu',
    submenu: [
      { role: 'about' },
      { type: 'separator' },
      settings,
      { type: 'separator' },
      { role: 'services' },
      { type: 'separator' },
      { role: 'hide' },
      { role: 'hideOthers' },
      { role: 'unhide' },
      { type: 'separator' },
      { role: 'quit' },
    ],
  };
  const file: MenuItemConstructorOptions[] = [
    { label: 'New Note', accelerator: 'CmdOrCtrl+N', click: () => actions.onCommand('new-key') },
    { label: 'Import Records…', click: () => actions.onCommand('import') },
    { label: 'Export Records…', click: () => actions.onCommand('export') },
    {
      label: 'Print…',
      accelerator: 'CmdOrCtrl+P',
      registerAccelerator: false,
      click: () => actions.onCommand('print'),
    },
    { type: 'separator' },
    ...(isMac
      ? [{ role: 'close' } as const]
      : [settings, { type: 'separator' } as const, { role: 'close' } as const, { role: 'quit' } as const]),
  ];
  Menu.setApplicationMenu(
    Menu.buildFromTemplate([
      ...(isMac ? [macApp] : []),
      { role: 'fileMenu', label: menuName('file', process.platform), submenu: file },
      { role: 'editMenu', label: menuName('edit', process.platform) },
      { label: menuName('view', process.platform), submenu: viewMenu() },
      { label: menuName('go', process.platform), submenu: goMenu(actions) },
      { role: 'windowMenu', label: menuName('window', process.platform) },
      { role: 'help', label: menuName('help', process.platform), submenu: helpMenu(actions) },
    ]),
  );
}

function viewMenu(): MenuItemConstructorOptions[] {
  const zoomKeys = ZOOM_KEYS.map(([role, accelerator]): MenuItemConstructorOptions => ({
    role,
    accelerator,
    visible: false,
  }));
  const view: MenuItemConstructorOptions[] = [
    { role: 'resetZoom' },
    { role: 'zoomIn' },
    { role: 'zoomOut' },
    ...zoomKeys,
    { role: 'togglefullscreen' },
  ];
  return app.isPackaged ? view : [...view, { role: 'reload' }, { role: 'toggleDevTools' }];
}

/** The page listens to these keys itself, so the items only show them. */
function goMenu({ onRoute, onCommand }: MenuActions): MenuItemConstructorOptions[] {
  return [
    { label: 'Find or Do…', accelerator: 'CmdOrCtrl+K', registerAccelerator: false, click: () => onCommand('palette') },
    { type: 'separator' },
    // A single & would underline the next letter.
    ...GO_MENU.map(({ label, route }, at) => ({
      label: label.replace('&', '&&'),
      accelerator: `CmdOrCtrl+${at + 1}`,
      click: () => onRoute(route),
    })),
  ];
}

function helpMenu({ onCommand, onSaveDiagnostics, onShowLog }: MenuActions): MenuItemConstructorOptions[] {
  return [
    { label: 'How Do I …?', click: () => onCommand('guide') },
    { label: 'Keyboard Shortcuts', click: () => onCommand('help') },
    { type: 'separator' },
    { label: 'Save Diagnostics…', click: onSaveDiagnostics },
    { label: 'Show Log', click: onShowLog },
    // macOS has it in the menu of the app.
    ...(process.platform === 'darwin'
      ? []
      : [{ type: 'separator' } as const, { role: 'about', label: 'About Ringleaf' } as const]),
  ];
}
