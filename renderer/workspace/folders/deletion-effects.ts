/** Describes what deleting folders does to linked files and to mirrors. */
import type { Api, DeletionPreview } from '../../../main/contract/index.ts';
import type { Movable } from '../../context/movable.ts';
import { t } from './messages.ts';

interface Ports {
  readonly client: Pick<Api, 'previewDeletion' | 'mirrors'>;
  readonly isPhone: boolean;
}

export interface DeletionEffects {
  /** The files that move instead of going to the Trash. */
  readonly kept: DeletionPreview['kept'];
  readonly remarks: readonly string[];
}

/** Never rejects, because a failed check must not prevent a deletion. */
export async function findDeletionEffects(ports: Ports, items: readonly Movable[]): Promise<DeletionEffects> {
  if (!items.some(({ isFolder }) => isFolder)) return { kept: [], remarks: [] };
  const params = { items: items.map(({ bucket, key, isFolder }) => ({ bucket, key, folder: isFolder })) };
  const [{ kept, linksIncomplete }, onDisk] = await Promise.all([
    ports.client.previewDeletion(params).catch((): DeletionPreview => ({ kept: [], linksIncomplete: true })),
    describeMirrors(ports, items),
  ]);
  const remarks = [
    ...(kept.length > 0 ? [t('deleteKeepsFiles', { count: kept.length })] : []),
    ...(linksIncomplete ? [t('deleteUnchecked')] : []),
    ...onDisk,
  ];
  return { kept, remarks };
}

/** A device knows only its own mirrors. */
async function describeMirrors({ client, isPhone }: Ports, items: readonly Movable[]): Promise<readonly string[]> {
  const { mirrors = [] } = (isPhone ? null : await client.mirrors({}).catch(() => null)) ?? {};
  const own = mirrors.filter((mirror) => items.some(({ bucket }) => bucket === mirror.bucket));
  const texts = own.map(({ dir }) => t('deleteFromDisk', { dir }));
  if (!items.some(({ key }) => key === '')) return texts;
  return own.length === 0 ? [t('deleteMayPauseMirrors')] : [`${texts.join(' ')} ${t('deletePausesMirrors')}`];
}
