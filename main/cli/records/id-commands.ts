/** Commands that issue and resolve permanent ids. */
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { showName } from '../output/table.ts';

export async function id(call: Invocation): Promise<ExitCode> {
  const result = await call.api.recordIds({ bucket: call.word(0, 'BUCKET'), keys: [call.word(1, 'KEY')] });
  const [issued] = result.ids;
  if (typeof issued !== 'string') throw new CliError(2, 'There is no record with this key.');
  return call.print(result, () => `${issued}\n`);
}

export async function locateCommand(call: Invocation): Promise<ExitCode> {
  const record = await call.api.findRecord({ id: call.word(0, 'ID') });
  if (record.state === 'found')
    return call.print(record, () => `${showName(record.bucket)}\t${showName(record.key)}\n`);
  if (record.state === 'deleted')
    throw new CliError(2, `The record was deleted. It was ${showName(record.key)} in ${showName(record.bucket)}.`);
  if (record.state === 'arriving')
    throw new CliError(4, 'The record was moved, and the move has not fully reached this device.');
  throw new CliError(2, 'No record has this id.');
}
