/** Access keys and extra shortcuts of the application menu. */
import { t } from './messages.ts';

export const MENUS = ['file', 'edit', 'view', 'go', 'window', 'help'] as const;

/** As in a browser: the plus of many keyboards needs Shift, and the keypad has keys of its own. */
export const ZOOM_KEYS = [
  ['zoomIn', 'CmdOrCtrl+='],
  ['zoomIn', 'CmdOrCtrl+numadd'],
  ['zoomOut', 'CmdOrCtrl+numsub'],
  ['resetZoom', 'CmdOrCtrl+num0'],
] as const;

/** macOS has another way to its menus, and no such letters. */
export function menuName(menu: (typeof MENUS)[number], platform: string): string {
  const name = t(`${menu}Menu`);
  return platform === 'darwin' ? name.replace('&', '') : name;
}
