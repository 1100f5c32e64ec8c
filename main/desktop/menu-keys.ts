/** Keys of the app's menus that the system does not bring. */

/** A letter behind & opens the menu with Alt. */
export const MENU_NAMES = {
  file: '&File',
  edit: '&Edit',
  view: '&View',
  go: '&Go',
  window: '&Window',
  help: '&Help',
} as const;

/** As in a browser: the plus of many keyboards needs Shift, and the keypad has keys of its own. */
export const ZOOM_KEYS = [
  ['zoomIn', 'CmdOrCtrl+='],
  ['zoomIn', 'CmdOrCtrl+numadd'],
  ['zoomOut', 'CmdOrCtrl+numsub'],
  ['resetZoom', 'CmdOrCtrl+num0'],
] as const;

/** macOS has another way to its menus, and no such letters. */
export function menuName(menu: keyof typeof MENU_NAMES, platform: string): string {
  const name = MENU_NAMES[menu];
  return platform === 'darwin' ? name.replace('&', '') : name;
}
