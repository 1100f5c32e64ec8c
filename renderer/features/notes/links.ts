/** Follows the links in notes, and suggests link targets. */
import type { KeyName } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { destinationOf, titleOf, type WrittenTarget } from '../../../main/shared/links/targets.ts';
import type { App } from '../../context/app.svelte.ts';
import { notify } from '../../ui/notices.ts';
import { toSearchQuery } from '../../../main/shared/search-query.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { t } from './messages.ts';

const OFFERED_MAX = 12;

type LinkApp = Pick<App, 'client' | 'router' | 'overlays'>;

/**
 * Opens a web link in the browser and a note in this window. A missing note opens empty, and is not saved until the
 * user types.
 */
export async function followLink(app: LinkApp, link: WrittenTarget, note: KeyName): Promise<void> {
  const destination = destinationOf(link, note);
  if (destination === null) return notify('info', t('deadLink'));
  if (destination.to === 'web') return void window.open(destination.url, '_blank', 'noopener,noreferrer');
  const [first] = destination.names;
  const found = (await existing(app, destination.names)) ?? (await movedTo(app, first));
  if (found === undefined) {
    app.overlays.offerNote(first);
    notify('info', t('noteMissing', { name: visible(first.key) }));
  }
  app.router.go({ screen: 'keys', ...(found ?? first) });
}

async function existing({ client }: LinkApp, names: readonly KeyName[]): Promise<KeyName | undefined> {
  for (const name of names) {
    // Assume that an unreadable key exists; its page explains the error.
    const isThere = await readKey(client, name).then(
      ({ siblings }) => siblings.some(({ deleted }) => !deleted),
      () => true,
    );
    if (isThere) return name;
  }
  return undefined;
}

/** Resolves a link that was written while its target moved, if exactly one note has the same title. */
async function movedTo({ client }: LinkApp, { key }: KeyName): Promise<KeyName | undefined> {
  const title = titleOf(key);
  const page = await client.search({ q: toSearchQuery(title), limit: OFFERED_MAX }).catch(() => null);
  const [only, ...others] = (page?.hits ?? []).filter((hit) => titleOf(hit.key) === title);
  return only === undefined || others.length > 0 ? undefined : { bucket: only.bucket, key: only.key };
}

/** Suggests notes whose name or text matches `typed`. For empty input it returns the first notes of the bucket. */
export async function notesFor(
  { client }: Pick<App, 'client'>,
  typed: string,
  { bucket, key }: KeyName,
): Promise<readonly KeyName[]> {
  const words = typed.trim();
  const [hits, names] = await Promise.all([
    /[\p{L}\p{N}]/u.test(words)
      ? client.search({ q: toSearchQuery(words), limit: OFFERED_MAX }).then(
          (page) => page.hits,
          () => [],
        )
      : [],
    client.keys({ bucket, prefix: words, limit: OFFERED_MAX }).then(
      (page) => page.keys,
      () => [],
    ),
  ]);
  const all = [
    ...hits.filter(({ where }) => where === 'name'),
    ...names.map((row) => ({ bucket, key: row.key })),
    ...hits,
  ];
  const found = new Map(
    all.map((name) => [JSON.stringify([name.bucket, name.key]), { bucket: name.bucket, key: name.key }]),
  );
  found.delete(JSON.stringify([bucket, key]));
  return [...found.values()].slice(0, OFFERED_MAX);
}
