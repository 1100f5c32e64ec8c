/** Opens the file that a cell links to. */
import type { KeyName } from '../../../../main/contract/index.ts';
import { linkedFileName } from '../../../../main/shared/fields/kinds/file.ts';
import type { FieldLink } from '../../../../main/shared/links/field-links.ts';
import { isExternal, webUrlOf } from '../../../../main/shared/links/targets.ts';
import { visible } from '../../../../main/shared/visible.ts';
import type { App } from '../../../context/app.svelte.ts';
import { notify } from '../../../ui/feedback/notices.ts';
import { findLinkTarget } from '../../../content/files/find-target.ts';
import { t } from './messages.ts';

export async function openLinkedFile(
  app: Pick<App, 'client' | 'router'>,
  file: FieldLink,
  record: KeyName,
): Promise<void> {
  const link = { kind: 'address', target: file.target } as const;
  const url = webUrlOf(link);
  if (url !== undefined) return void window.open(url, '_blank', 'noopener,noreferrer');
  const found = isExternal(link) ? 'missing' : await findLinkTarget(app.client, link, record);
  if (typeof found === 'string') notify('info', t('fileMissing', { name: visible(linkedFileName(file)) }));
  else app.router.go({ screen: 'keys', bucket: found.bucket, key: found.key });
}
