/** The `phone-tls` command. */
import { resolve } from 'node:path';
import { domainToASCII } from 'node:url';
import { standardInput } from '../../base/device/standard-input.ts';
import type { PhoneTls } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { formatTerminalTable } from '../output/table.ts';
import { saysYes } from './neighbour-commands.ts';

export async function phoneTls(call: Invocation): Promise<ExitCode> {
  const result = await run(call);
  for (const warning of result.warnings) call.warn(warning);
  return call.print(result, ({ enabled, name, expiresAt, certFile, keyFile }) =>
    enabled
      ? formatTerminalTable(['NAME', 'EXPIRES', 'CERTIFICATE', 'KEY'], [[name, expiresAt, certFile, keyFile]])
      : 'phones connect without HTTPS\n',
  );
}

async function run(call: Invocation): Promise<PhoneTls> {
  const [action, name, certFile, keyFile] = call.words;
  const current = await call.api.phoneTls({});
  if (action === undefined) return current;
  if (action === 'off' && name === undefined) {
    if (current.enabled) await confirmNewAddress(call);
    return call.api.removePhoneTls({});
  }
  if (action !== 'on' || name === undefined || certFile === undefined)
    throw new CliError(1, 'use "on NAME CERT [KEY]" or "off"');
  if (domainToASCII(name) !== current.name) await confirmNewAddress(call);
  return call.api.setPhoneTls({ name, certFile: resolve(certFile), keyFile: resolve(keyFile ?? certFile) });
}

/** @throws CliError (exit 1) if there are phones and the user does not agree. */
async function confirmNewAddress(call: Invocation): Promise<void> {
  const { phones } = await call.api.phones({});
  if (phones.length === 0) return;
  const warning = `every phone (${phones.length}) must scan a new code, and loses what it has not saved`;
  const mustAsk = !call.has('yes');
  if (mustAsk && !(standardInput().isTTY && process.stderr.isTTY))
    throw new CliError(1, `${warning}; add --yes to confirm`);
  call.warn(warning);
  if (mustAsk && !(await saysYes('Continue? [y/N] '))) throw new CliError(1, 'nothing was changed');
}
