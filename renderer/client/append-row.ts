/** Places a row that was created outside its table's grid. */
import type { KeyName } from '../../main/contract/index.ts';
import type { Client } from './client.ts';

/** Nothing waits for the place. If it cannot be saved, the row comes last all the same, by name. */
export function appendRow(client: Pick<Client, 'appendRows'>, { bucket, key }: KeyName): void {
  client.appendRows({ bucket, keys: [key], backfill: true }).catch(() => undefined);
}
