/** Follows the links in notes, and suggests link targets. */
import type { KeyName, ResolvedLink } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { titleCell, visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { newNameOf } from '../../../main/shared/links/resolve.ts';
import { isExternal, shownTarget, webUrlOf, type WrittenTarget } from '../../../main/shared/links/targets.ts';
import type { App } from '../../context/app.svelte.ts';
import { inExistingFolder } from '../../client/typed-keys.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { toSearchQuery } from '../../../main/shared/search-query.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import { findLinkTarget } from '../files/find-target.ts';
import { t as fileText } from '../files/messages.ts';
import { Pictures } from '../files/picture-store.ts';
import type { LinkSuggestions } from './completions.ts';
import type { EmbedParts } from './embedded-note.ts';
import { viewLoader, viewOf, viewSource } from './view-links.ts';
import { t } from './messages.ts';
import { bucketsCalled } from '../../../main/shared/folder-titles.ts';
import { folderTitle, folderTitles, unindexedText } from '../../client/folder-names.ts';

const OFFERED_MAX = 12;

type LinkApp = Pick<App, 'client' | 'router' | 'overlays' | 'isReader' | 'buckets'>;

/**
 * Opens a web link in the browser and a note in this window. A missing note opens empty, and is not saved until the
 * user types. If it may exist on a device that did not answer, the user is asked first.
 */
export async function followLink(app: LinkApp, link: WrittenTarget, note: KeyName): Promise<void> {
  const view = viewOf(link);
  if (view !== undefined) return (await viewSource()).open(view);
  const url = webUrlOf(link);
  if (url !== undefined) return void window.open(url, '_blank', 'noopener,noreferrer');
  const found = isExternal(link) ? 'missing' : await findLinkTarget(app.client, link, note);
  if (found === 'indexing') return notify('info', t('stillIndexing', { name: visible(shownTarget(link)) }));
  if (found === 'ambiguous') return notify('info', t('severalRows', { name: visible(shownTarget(link)) }));
  if (typeof found !== 'string') return openTarget(app, found);
  const path = app.isReader ? undefined : newNameOf(link, note, (folder) => listedBucket(app, folder));
  if (found === 'missing') return path === undefined ? notify('info', t('deadLink')) : openNewNote(app, link, path);
  const create = path && { label: t('createAnyway'), onClick: () => void openNewNote(app, link, path) };
  const reason = found === 'unindexed' ? 'targetUnindexed' : 'targetUnreachable';
  notify('info', fileText(reason, { name: visible(shownTarget(link)) }), create);
}

async function openNewNote(app: LinkApp, link: WrittenTarget, path: KeyName): Promise<void> {
  const name = link.kind === 'name' ? await inExistingFolder(app.client, path).catch(() => path) : path;
  app.overlays.offerNote(name);
  notify('info', t('noteMissing', { name: visibleTitle(name.key) }));
  app.router.go({ screen: 'keys', ...name });
}

/** A new note goes to the folder that has the title now, rather than to one that had it. */
function listedBucket({ buckets }: LinkApp, folder: string): string {
  const listed = bucketsCalled(folderTitles(), folder).filter((bucket) => buckets?.includes(bucket));
  return listed.find((bucket) => folderTitle(bucket) === folder) ?? listed[0] ?? folder;
}

function openTarget(app: LinkApp, found: ResolvedLink): void {
  app.overlays.linkTarget = found.fragment === '' ? null : found;
  app.router.go({ screen: 'keys', bucket: found.bucket, key: found.key });
}

/** Returns the store for a note's pictures and embeds. Close it with the note. */
export function picturesOf(app: LinkApp, note: KeyName): Pictures {
  const parts: EmbedParts = {
    client: app.client,
    follow: (target, from) => void followLink(app, target, from),
    open: (found) => openTarget(app, found),
  };
  return new Pictures(app.client, note, {
    follow: (target) => void followLink(app, target, note),
    embed: async (found) => (await import('./embedded-note.ts')).loadEmbed(parts, found),
    view: viewLoader,
  });
}

/** Suggests notes whose name or text matches `typed`. For empty input it returns the first notes of the bucket. */
export async function notesFor(
  { client, buckets }: Pick<App, 'client' | 'buckets'>,
  typed: string,
  { bucket, key }: KeyName,
): Promise<LinkSuggestions> {
  const words = typed.trim();
  const [searched, listed] = await Promise.all([
    /[\p{L}\p{N}]/u.test(words)
      ? client.search({ q: toSearchQuery(words), loose: true, limit: OFFERED_MAX }).catch(() => undefined)
      : undefined,
    client.keys({ bucket, prefix: words, limit: OFFERED_MAX }).catch(() => undefined),
  ]);
  const hits = searched?.hits ?? [];
  const names = listed?.keys ?? [];
  const all = [
    ...hits.filter(({ where, matched }) => where === 'name' && matched === undefined),
    ...names.map((row) => ({ bucket, key: row.key })),
    ...hits,
  ];
  const found = new Map(all.map((name) => [keyId(name), { bucket: name.bucket, key: name.key }]));
  found.delete(keyId({ bucket, key }));
  const records = new Set(
    [...hits, ...names.map((row) => ({ ...row, bucket }))]
      .filter(({ contentType }) => languageOf(contentType) === 'json')
      .map(keyId),
  );
  const offered = [...found.values()].slice(0, OFFERED_MAX);
  const notes = await Promise.all(
    offered.map(async (name) =>
      records.has(keyId(name)) ? { ...name, title: await readTitleCell(client, name).catch(() => undefined) } : name,
    ),
  );
  const isPartial = searched?.partial === true || (listed?.partial ?? []).length > 0;
  return { notes, notice: isPartial ? t('suggestionsPartial') : unindexedText(searched?.unindexed, buckets) };
}

async function readTitleCell(client: App['client'], { bucket, key }: KeyName): Promise<string | undefined> {
  const [{ columns }, { summaries }] = await Promise.all([
    client.schema({ bucket }),
    client.summaries({ bucket, keys: [key] }),
  ]);
  return titleCell(columns, Object.fromEntries((summaries[0]?.values ?? []).map(({ field, value }) => [field, value])));
}
