/** The view of every screen in `context/screens.ts`. A screen without an entry does not compile. */
import type { Component } from 'svelte';
import type { App } from '../context/app.svelte.ts';
import type { Route, Screen } from '../context/screens.ts';
import type { Chunk } from '../ui/lazy-import.ts';
import KeysView from './KeysView.svelte';

export interface View<R extends Route = Route> {
  readonly load: Chunk<{ readonly default: Component<object> }>;
  readonly propsOf: (route: R) => object;
  /** The component is created anew when the result changes. */
  readonly identityOf?: (route: R, app: App) => unknown;
}

type Views = { readonly [S in Screen]: View<Extract<Route, { screen: S }>> };

/** Both tabs share one view, so that switching keeps the header and the focus. */
const TEAM: View = view(
  () => import('../manage/team/TeamView.svelte'),
  (route: Route) => ({ route }),
);

export const VIEWS: Views = {
  welcome: view(
    () => ({ default: KeysView }),
    () => ({ bucket: undefined, entryKey: undefined }),
  ),
  keys: view(
    () => ({ default: KeysView }),
    ({ bucket, key }) => ({ bucket, entryKey: key }),
  ),
  home: view(() => import('./home/HomeView.svelte')),
  inbox: view(() => import('./InboxView.svelte')),
  tags: view(
    () => import('../content/tags/TagsView.svelte'),
    ({ tag }) => ({ tag }),
  ),
  merge: view(
    () => import('./ConflictScreen.svelte'),
    ({ bucket, key }) => ({ bucket, key }),
  ),
  team: TEAM,
  trash: {
    ...view(
      () => import('../workspace/history/TrashView.svelte'),
      ({ bucket }) => ({ bucket }),
    ),
    identityOf: ({ bucket }, app) => bucket ?? app.allBuckets,
  },
  folder: view(
    () => import('../manage/settings/FolderView.svelte'),
    ({ bucket }) => ({ bucket }),
  ),
  settings: view(() => import('../manage/settings/SettingsView.svelte')),
  space: view(() => import('../manage/settings/SpaceView.svelte')),
  advanced: view(() => import('../manage/settings/AdvancedView.svelte')),
  ring: TEAM,
};

type PropsOf<R, Props> = (route: R) => NoInfer<Props>;

/** Pairs a component with the props that its route gives it. Only a component without props may omit `propsOf`. */
function view<R extends Route, Props extends object>(
  load: Chunk<{ readonly default: Component<Props> }>,
  ...[propsOf]: Record<string, never> extends Props ? [propsOf?: PropsOf<R, Props>] : [propsOf: PropsOf<R, Props>]
): View<R> {
  return { load: load as View['load'], propsOf: propsOf ?? (() => ({})) };
}
