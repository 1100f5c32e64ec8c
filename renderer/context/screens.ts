/**
 * Every screen of the window, one entry each. Router, menu, palette, shortcuts and help read this table.
 * views/Screen.svelte shows the screens and does not compile while one of them has no view there.
 */
import { t } from './messages.ts';

/** The names that may follow the screen in an address: `#/trash/<bucket>`, `#/conflicts/<bucket>/<key>`. */
interface NamesOf {
  readonly nothing: object;
  readonly bucket: { readonly bucket: string };
  readonly 'bucket?': { readonly bucket?: string };
  readonly key: { readonly bucket: string; readonly key: string };
  readonly 'key?': { readonly bucket?: string; readonly key?: string };
  readonly 'bucket? key?': { readonly bucket?: string; readonly key?: string };
}

interface ScreenEntry<Line = MenuLine> {
  /** The first part of the address. If two screens share it, the first whose names are there is shown. */
  readonly address: string;
  readonly takes: keyof NamesOf;
  /** Its name in menu, palette and help; `null` if only other screens lead there. */
  readonly label: (() => string) | null;
  /** The key that leads there after `g`. */
  readonly letter: string | null;
  /** The line of the menu that is marked while the screen is open. The menu has the order of this table. */
  readonly menu: Line | null;
}

export const SCREENS = {
  welcome: { address: 'welcome', takes: 'nothing', label: null, letter: null, menu: null },
  keys: { address: 'keys', takes: 'bucket? key?', label: () => t('notesScreen'), letter: 'k', menu: 'keys' },
  merge: { address: 'conflicts', takes: 'key', label: null, letter: null, menu: 'conflicts' },
  conflicts: {
    address: 'conflicts',
    takes: 'nothing',
    label: () => t('conflictsScreen'),
    letter: 'c',
    menu: 'conflicts',
  },
  activity: { address: 'activity', takes: 'nothing', label: () => t('activityScreen'), letter: 'a', menu: 'activity' },
  team: { address: 'team', takes: 'nothing', label: () => t('teamScreen'), letter: 't', menu: 'team' },
  trash: { address: 'trash', takes: 'bucket?', label: () => t('trashScreen'), letter: 'd', menu: 'trash' },
  folder: { address: 'settings', takes: 'bucket', label: () => t('folderScreen'), letter: null, menu: 'settings' },
  settings: { address: 'settings', takes: 'nothing', label: () => t('settingsScreen'), letter: 's', menu: 'settings' },
  advanced: { address: 'advanced', takes: 'nothing', label: () => t('advancedScreen'), letter: 'v', menu: 'settings' },
  ring: { address: 'ring', takes: 'key?', label: () => t('ringScreen'), letter: 'r', menu: 'settings' },
} as const satisfies Readonly<Record<string, ScreenEntry<string>>>;

export type Screen = keyof typeof SCREENS;
/** A menu entry, named after the screen it opens. */
export type MenuLine = NonNullable<(typeof SCREENS)[Screen]['menu']>;
export type Route = { readonly [S in Screen]: { readonly screen: S } & NamesOf[(typeof SCREENS)[S]['takes']] }[Screen];

/** The entries in their order, for code that treats all screens alike. */
export const ALL_SCREENS: readonly (ScreenEntry & { readonly screen: Screen })[] = (
  Object.keys(SCREENS) as Screen[]
).map((screen) => ({ screen, ...SCREENS[screen] }));

/** The lines of the menu. */
export const MENU = ALL_SCREENS.flatMap(({ screen, menu, label }) =>
  menu === screen && label !== null ? [{ line: menu, label }] : [],
);

const READ: { readonly [T in keyof NamesOf]: (bucket: string, key: string) => NamesOf[T] | null } = {
  nothing: () => ({}),
  bucket: (bucket) => (bucket ? { bucket } : null),
  'bucket?': (bucket) => (bucket ? { bucket } : {}),
  key: (bucket, key) => (bucket && key ? { bucket, key } : null),
  'key?': (bucket, key) => (bucket && key ? { bucket, key } : {}),
  'bucket? key?': (bucket, key) => (bucket ? { bucket, ...(key && { key }) } : {}),
};

/**
 * The way to a screen with these names, in the spelling in which members keep them; `null` if it needs one that is
 * empty. Names that it does not take are left out.
 */
export function routeTo(screen: Screen, bucket = '', key = ''): Route | null {
  const names = READ[SCREENS[screen].takes](bucket.normalize('NFC'), key.normalize('NFC'));
  return names === null ? null : ({ screen, ...names } as Route);
}

/** The bucket that one looks at; empty elsewhere. */
export function bucketIn({
  router: { route },
  buckets,
}: {
  readonly router: { readonly route: Route };
  readonly buckets: readonly string[] | null;
}): string {
  return route.screen === 'keys' || route.screen === 'trash' ? (route.bucket ?? buckets?.[0] ?? '') : '';
}
