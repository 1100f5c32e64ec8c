/** Access keys and extra shortcuts of the application menu. */
import { t } from './messages.ts';

export const MENUS = ['file', 'edit', 'view', 'go', 'window', 'help'] as const;

/** Extra zoom shortcuts, as in browsers: `+` needs Shift on many keyboards, and the keypad has its own key codes. */
export const ZOOM_KEYS = [
  ['zoomIn', 'CmdOrCtrl+='],
  ['zoomIn', 'CmdOrCtrl+numadd'],
  ['zoomOut', 'CmdOrCtrl+numsub'],
  ['resetZoom', 'CmdOrCtrl+num0'],
] as const;

/** macOS has no access keys. */
export function menuName(menu: (typeof MENUS)[number], platform: string): string {
  const name = t(`${menu}Menu`);
  return platform === 'darwin' ? name.replace('&', '') : name;
}
