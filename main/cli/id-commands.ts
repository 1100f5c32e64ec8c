/** Commands that issue and resolve permanent ids. */
import type { FoundRecord, Result } from '../contract/index.ts';
import { CliError, type ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at } from './member-client.ts';
import { showName } from './table.ts';

export async function id(call: Invocation): Promise<ExitCode> {
  const [bucket, key] = [call.word(0, 'the bucket'), call.word(1, 'the key')];
  const json = { body: JSON.stringify({ keys: [key] }), headers: { 'content-type': 'application/json' } };
  const result = (await call.client.json({
    method: 'POST',
    path: at('buckets', bucket, 'ids'),
    ...json,
  })) as Result<'recordIds'>;
  const [issued] = result.ids;
  if (typeof issued !== 'string') throw new CliError(2, 'There is no record with this key.');
  call.out(`${call.json ? JSON.stringify(result) : issued}\n`);
  return 0;
}

export async function locate(call: Invocation): Promise<ExitCode> {
  const record = (await call.client.json({ path: at('ids', call.word(0, 'the id')) })) as FoundRecord;
  if (record.state === 'found') {
    call.out(call.json ? `${JSON.stringify(record)}\n` : `${showName(record.bucket)}\t${showName(record.key)}\n`);
    return 0;
  }
  if (record.state === 'deleted')
    throw new CliError(2, `The record was deleted. It was ${showName(record.key)} in ${showName(record.bucket)}.`);
  if (record.state === 'arriving')
    throw new CliError(4, 'The record was moved, and the move has not fully reached this device.');
  throw new CliError(2, 'No record has this id.');
}
