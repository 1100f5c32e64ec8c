/** The view and the menu icon of every screen in `context/screens.ts`. A screen without an entry does not compile. */
import Bell from '@lucide/svelte/icons/bell';
import FileText from '@lucide/svelte/icons/file-text';
import GitMerge from '@lucide/svelte/icons/git-merge';
import RotateCcwClock from '@lucide/svelte/icons/rotate-ccw-clock';
import Settings from '@lucide/svelte/icons/settings';
import Trash from '@lucide/svelte/icons/trash';
import Users from '@lucide/svelte/icons/users';
import type { Component } from 'svelte';
import type { App } from '../context/app.svelte.ts';
import type { MenuEntry, Route, Screen } from '../context/screens.ts';
import type { Chunk } from '../ui/lazy-import.ts';
import KeysView from './KeysView.svelte';

export interface View<R extends Route = Route> {
  readonly load: Chunk<{ readonly default: Component<object> }>;
  readonly propsOf: (route: R) => object;
  /** The component is created anew when the result changes. */
  readonly identityOf?: (route: R, app: App) => unknown;
}

type Views = {
  readonly [S in Screen]: View<Extract<Route, { screen: S }>> &
    (S extends MenuEntry ? { readonly icon: Component } : unknown);
};

export const VIEWS: Views = {
  welcome: view(
    () => ({ default: KeysView }),
    () => ({ bucket: undefined, entryKey: undefined }),
  ),
  keys: {
    ...view(
      () => ({ default: KeysView }),
      ({ bucket, key }) => ({ bucket, entryKey: key }),
    ),
    icon: FileText,
  },
  tags: view(
    () => import('../content/tags/TagsView.svelte'),
    ({ tag }) => ({ tag }),
  ),
  due: { ...view(() => import('../content/due/DueView.svelte')), icon: Bell },
  merge: {
    ...view(
      () => import('../workspace/conflicts/ConflictScreen.svelte'),
      ({ bucket, key }) => ({ bucket, key }),
    ),
    identityOf: ({ bucket, key }) => [bucket, key],
  },
  conflicts: { ...view(() => import('../workspace/conflicts/ConflictsView.svelte')), icon: GitMerge },
  activity: { ...view(() => import('../status/diagnostics/ActivityView.svelte')), icon: RotateCcwClock },
  team: { ...view(() => import('../manage/team/TeamView.svelte')), icon: Users },
  trash: {
    ...view(
      () => import('../workspace/history/TrashView.svelte'),
      ({ bucket }) => ({ bucket }),
    ),
    identityOf: ({ bucket }, app) => bucket ?? app.allBuckets,
    icon: Trash,
  },
  folder: view(
    () => import('../manage/settings/FolderView.svelte'),
    ({ bucket }) => ({ bucket }),
  ),
  settings: { ...view(() => import('../manage/settings/SettingsView.svelte')), icon: Settings },
  space: view(() => import('../manage/settings/SpaceView.svelte')),
  advanced: view(() => import('../manage/settings/AdvancedView.svelte')),
  ring: view(
    () => import('../status/diagnostics/RingView.svelte'),
    ({ bucket, key }) => ({ bucket, entryKey: key }),
  ),
};

type PropsOf<R, Props> = (route: R) => NoInfer<Props>;

/** Pairs a component with the props that its route gives it. Only a component without props may omit `propsOf`. */
function view<R extends Route, Props extends object>(
  load: Chunk<{ readonly default: Component<Props> }>,
  ...[propsOf]: Record<string, never> extends Props ? [propsOf?: PropsOf<R, Props>] : [propsOf: PropsOf<R, Props>]
): View<R> {
  return { load: load as View['load'], propsOf: propsOf ?? (() => ({})) };
}
