/** Adds files to the cell of a file column. */
import type { KeyName } from '../../../../main/contract/index.ts';
import { splitAtLinks } from '../../../../main/shared/links/field-links.ts';
import { attachAll, type AttachPorts } from '../../files/attach.ts';
import { t } from './messages.ts';

interface FileCell {
  readonly record: KeyName;
  readonly isMultiple: boolean;
  /** Receives the link to each stored file. Returns false if the field has been closed. */
  readonly put: (link: string) => boolean;
}

/** Stores files beside the record. Several are refused if the cell holds one. */
export async function attachToCell(
  ports: AttachPorts,
  { record, isMultiple, put }: FileCell,
  files: readonly File[],
): Promise<void> {
  if (files.length > 1 && !isMultiple) ports.notify('info', t('oneFile', { count: files.length }));
  else await attachAll(ports, record, files, put);
}

/** The links in a cell. Other text is an entry too, so that adding a file keeps it. */
export function fileEntries(value: unknown): readonly string[] {
  return typeof value === 'string' ? splitAtLinks(value) : [];
}
