import type { KeyName } from '../../../../main/contract/index.ts';
import { attachAll, type AttachPorts } from '../../files/attach.ts';
import { t } from './messages.ts';

/**
 * Stores a file beside the record. Several files are refused, because a file column holds one.
 * @param put Receives the field's new JSON. Returns false if the field has been closed.
 */
export async function attachOne(
  ports: AttachPorts,
  record: KeyName,
  files: readonly File[],
  put: (written: string) => boolean,
): Promise<void> {
  if (files.length > 1) ports.notify('info', t('oneFile', { count: files.length }));
  else await attachAll(ports, record, files, (markdown) => put(JSON.stringify(markdown)));
}
