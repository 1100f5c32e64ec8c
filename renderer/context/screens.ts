/**
 * The table of screens. Router, menus, palette, shortcuts and help all read it. `app/views.ts` gives each screen its
 * view.
 */
import { t } from './messages.ts';

/** The parameters that can follow a screen's address, as in `#/trash/<bucket>` or `#/conflicts/<bucket>/<key>`. */
interface NamesOf {
  readonly nothing: object;
  readonly bucket: { readonly bucket: string };
  readonly 'bucket?': { readonly bucket?: string };
  readonly 'tag?': { readonly tag?: string };
  readonly key: { readonly bucket: string; readonly key: string };
  readonly 'key?': { readonly bucket?: string; readonly key?: string };
  readonly 'bucket? key?': { readonly bucket?: string; readonly key?: string };
}

interface ScreenEntry {
  /** The first path segment. If two screens share it, the first whose required parameters are present wins. */
  readonly address: string;
  readonly takes: keyof NamesOf;
  /** The name in menus, palette and help. `null` for a screen that is reached only from other screens. */
  readonly label: (() => string) | null;
  /** The key that opens the screen after `g`. */
  readonly letter: string | null;
  /** The addresses and letters of the screens that this one has replaced. They still lead here. */
  readonly former?: { readonly addresses: readonly string[]; readonly letter: string };
}

export const SCREENS = {
  welcome: { address: 'welcome', takes: 'nothing', label: null, letter: null },
  home: {
    address: 'home',
    takes: 'nothing',
    label: () => t('homeScreen'),
    letter: 'h',
    former: { addresses: ['activity'], letter: 'a' },
  },
  merge: { address: 'conflicts', takes: 'key', label: null, letter: null },
  inbox: {
    address: 'inbox',
    takes: 'nothing',
    label: () => t('inboxScreen'),
    letter: 'i',
    former: { addresses: ['conflicts', 'due'], letter: 'c' },
  },
  keys: { address: 'keys', takes: 'bucket? key?', label: () => t('libraryScreen'), letter: 'k' },
  tags: { address: 'tags', takes: 'tag?', label: () => t('tagsScreen'), letter: null },
  team: { address: 'team', takes: 'nothing', label: () => t('teamScreen'), letter: 't' },
  trash: { address: 'trash', takes: 'bucket?', label: () => t('trashScreen'), letter: 'd' },
  folder: { address: 'settings', takes: 'bucket', label: () => t('folderScreen'), letter: null },
  settings: { address: 'settings', takes: 'nothing', label: () => t('settingsScreen'), letter: 's' },
  space: { address: 'space', takes: 'nothing', label: () => t('spaceScreen'), letter: null },
  advanced: { address: 'advanced', takes: 'nothing', label: () => t('advancedScreen'), letter: 'v' },
  ring: { address: 'ring', takes: 'key?', label: () => t('ringScreen'), letter: 'r' },
} as const satisfies Readonly<Record<string, ScreenEntry>>;

export type Screen = keyof typeof SCREENS;
export type Route = { readonly [S in Screen]: { readonly screen: S } & NamesOf[(typeof SCREENS)[S]['takes']] }[Screen];

export const ALL_SCREENS: readonly (ScreenEntry & { readonly screen: Screen })[] = (
  Object.keys(SCREENS) as Screen[]
).map((screen) => ({ screen, ...SCREENS[screen] }));

const READ: { readonly [T in keyof NamesOf]: (bucket: string, key: string) => NamesOf[T] | null } = {
  nothing: () => ({}),
  bucket: (bucket) => (bucket ? { bucket } : null),
  'bucket?': (bucket) => (bucket ? { bucket } : {}),
  'tag?': (tag) => (tag ? { tag } : {}),
  key: (bucket, key) => (bucket && key ? { bucket, key } : null),
  'key?': (bucket, key) => (bucket && key ? { bucket, key } : {}),
  'bucket? key?': (bucket, key) => (bucket ? { bucket, ...(key && { key }) } : {}),
};

/**
 * Builds a route with NFC-normalized parameters, dropping those the screen does not take. `null` if a required one is
 * empty.
 */
export function routeTo(screen: Screen, bucket = '', key = ''): Route | null {
  const names = READ[SCREENS[screen].takes](bucket.normalize('NFC'), key.normalize('NFC'));
  return names === null ? null : ({ screen, ...names } as Route);
}

/** The bucket open on the library or trash screen. Empty on other screens. */
export function bucketIn({
  router: { route },
  buckets,
}: {
  readonly router: { readonly route: Route };
  readonly buckets: readonly string[] | null;
}): string {
  return route.screen === 'keys' || route.screen === 'trash' ? (route.bucket ?? buckets?.[0] ?? '') : '';
}
