import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Menu, type MenuItemConstructorOptions, Tray } from 'electron';
import type { TrayChoice, TrayItem, TrayModel } from './tray-model.ts';

/** The tray icon. It is created on the first `show` and updated only when the model changes. */
export class TrayIcon {
  readonly #folder: string;
  readonly #onAction: (choice: TrayChoice) => void;
  #tray: Tray | null = null;
  #shown = '';

  /** @param folder Contains `fine.png`, `conflicts.png` and so on, and their `@2x` variants. */
  constructor(folder: string, onAction: (choice: TrayChoice) => void) {
    this.#folder = folder;
    this.#onAction = onAction;
  }

  /** @throws when the desktop refuses an icon. */
  show(model: TrayModel): void {
    const text = JSON.stringify(model);
    if (text === this.#shown) return;
    this.#shown = text;
    const image = join(this.#folder, `${model.state}.png`);
    if (this.#tray === null) {
      this.#tray = new Tray(image);
      // On macOS, the same click opens the menu.
      if (process.platform !== 'darwin') this.#tray.on('click', () => this.#onAction({ action: 'open' }));
    } else this.#tray.setImage(image);
    this.#tray.setToolTip(model.tooltip);
    this.#tray.setContextMenu(Menu.buildFromTemplate(model.items.map((item) => this.#itemOf(item))));
  }

  #itemOf(item: TrayItem): MenuItemConstructorOptions {
    if (item.kind === 'separator') return { type: 'separator' };
    // A single `&` would mark an access key.
    const label = item.label.replaceAll('&', '&&');
    if (item.kind === 'words') return { label, enabled: false };
    const click = (): void => this.#onAction(item);
    return item.checked === undefined ? { label, click } : { label, click, type: 'checkbox', checked: item.checked };
  }
}

const ASK_TIMEOUT_MS = 2_000;
const WATCHER = 'org.kde.StatusNotifierWatcher';
const DBUS_SEND = [
  '--session',
  '--print-reply',
  '--dest=org.freedesktop.DBus',
  '/org/freedesktop/DBus',
  'org.freedesktop.DBus.NameHasOwner',
  `string:${WATCHER}`,
];
const GDBUS = [
  'call',
  '--session',
  '--dest',
  'org.freedesktop.DBus',
  '--object-path',
  '/org/freedesktop/DBus',
  '--method',
  'org.freedesktop.DBus.NameHasOwner',
  WATCHER,
];

/**
 * On Linux the tray is a D-Bus service that many desktops lack, and Electron then creates an invisible icon. If the bus
 * cannot be queried, assume that there is no tray, since a hidden window could not be restored.
 */
export async function hasTrayHost(platform: NodeJS.Platform): Promise<boolean> {
  if (platform !== 'linux') return true;
  for (const [program, args] of [
    ['dbus-send', DBUS_SEND],
    ['gdbus', GDBUS],
  ] as const) {
    try {
      const { stdout } = await promisify(execFile)(program, args, { timeout: ASK_TIMEOUT_MS });
      return /\btrue\b/.test(stdout);
    } catch {
      // The tool is missing or there is no bus. Try the next tool.
    }
  }
  return false;
}
