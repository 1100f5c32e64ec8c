/** Lists, draws and opens the views that notes embed. */
import { flushSync, mount, unmount } from 'svelte';
import { viewsWithTabs } from '../../main/shared/table/colour-rules.ts';
import { folderName } from '../client/folder-names.ts';
import type { Embed } from '../content/files/picture-store.ts';
import type { LabelledView, ViewName, ViewSource } from '../content/notes/view-links.ts';
import type { App } from '../context/app.svelte.ts';
import EmbeddedView from '../workspace/table/embed/EmbeddedView.svelte';

type Contexts = Map<unknown, unknown>;

export function noteViews(app: App, context: Contexts): ViewSource {
  return {
    list: async () => (await Promise.all((app.buckets ?? []).map((bucket) => fetchLabelledViews(app, bucket)))).flat(),
    load: async (name) => liveCopies(name, context),
    open: (name) => app.router.enter(name),
  };
}

async function fetchLabelledViews({ client }: App, bucket: string): Promise<readonly LabelledView[]> {
  const { columns, views } = await client.schema({ bucket });
  if (columns.length + views.length === 0) return [];
  const label = folderName(bucket);
  return [
    { bucket, view: '', label },
    ...viewsWithTabs(views).map(({ id, name }) => ({ bucket, view: id, label: `${label} · ${name}` })),
  ];
}

/**
 * The editor discards elements as it scrolls, and printing cannot wait for rows. So one component stays mounted outside
 * the page, and each place shows a copy of it.
 */
function liveCopies(props: ViewName, context: Contexts): Embed {
  const target = document.createElement('div');
  const component = mount(EmbeddedView, { target, props, context }) as { linksLoaded(): Promise<void> };
  flushSync();
  let onLoaded = (): void => undefined;
  const loaded = new Promise<void>((resolve) => (onLoaded = resolve));
  let frames: readonly WeakRef<HTMLElement>[] = [];
  const update = (): void => {
    if (target.querySelector('[aria-busy="true"]') === null) onLoaded();
    frames = frames.filter((frame) => frame.deref() !== undefined);
    for (const frame of frames.flatMap((one) => one.deref() ?? [])) redraw(frame, target);
  };
  const observer = new MutationObserver(update);
  observer.observe(target, { subtree: true, childList: true, characterData: true, attributes: true });
  update();
  return {
    draw() {
      const frame = Object.assign(document.createElement('span'), { className: 'note-view' });
      frame.append(target.cloneNode(true));
      frames = [...frames, new WeakRef(frame)];
      return [frame];
    },
    async ready() {
      await loaded;
      await component.linksLoaded();
      flushSync();
    },
    close() {
      observer.disconnect();
      void unmount(component);
    },
  };
}

/** Keeps the columns that the user has scrolled to, and the focused link. */
function redraw(frame: HTMLElement, original: HTMLElement): void {
  const scroller = (): HTMLElement | null | undefined => frame.querySelector('table')?.parentElement;
  const left = scroller()?.scrollLeft ?? 0;
  const focused = frame.querySelector<HTMLAnchorElement>('a:focus')?.href;
  frame.replaceChildren(original.cloneNode(true));
  scroller()?.scrollTo({ left });
  [...frame.querySelectorAll('a')].find(({ href }) => href === focused)?.focus({ preventScroll: true });
  frame.dispatchEvent(new Event('load'));
}
