/** `ringleaf teams create` and `join`. An encrypted team gets its data key before its first record. */
import { takePassphrase } from '../../base/device/passphrase.ts';
import { standardInput } from '../../base/device/standard-input.ts';
import type { LocalTeam, Params } from '../../contract/index.ts';
import { CliError } from '../exit-codes.ts';
import { booleanOption } from '../input/boolean-option.ts';
import { type Invocation, memberAt } from '../invocation.ts';
import { switchOn } from './encrypt-command.ts';

export async function addTeam(call: Invocation, params: Params<'addTeam'>): Promise<LocalTeam> {
  const encrypt = booleanOption(call, 'encrypt') ?? (await encryptsByDefault(call));
  if (encrypt === true) {
    // A mistyped invite fails before anybody writes down words.
    if (params.invite !== undefined) await call.api.readInvite({ invite: params.invite });
    await addEncryptedMember(call);
  }
  return call.api.addTeam({ ...params, encrypt });
}

function canAsk(call: Invocation): boolean {
  return !call.json && standardInput().isTTY;
}

/** Where nobody can be asked, the member refuses a further team of an encrypted device. */
async function encryptsByDefault(call: Invocation): Promise<true | undefined> {
  if (!canAsk(call) || !(await call.api.teams({})).teams.some(({ hasEncryptedData }) => hasEncryptedData))
    return undefined;
  call.warn('this device is encrypted, so the new team will be too; to decline, use --encrypt false');
  return true;
}

/** A repeated command finds the same member, which offers the same words. */
async function addEncryptedMember(call: Invocation): Promise<void> {
  const member = memberAt((await call.api.addTeam({})).dataDir);
  if ((await member.api.dataEncryption({})).obstacle?.reason === 'keyUnprotected') {
    const passphrase = takePassphrase(process.env);
    if (passphrase !== undefined) await member.api.protectKey({ passphrase });
    else if (canAsk(call)) call.warn('teams with the same passphrase unlock together');
    else throw new CliError(1, "set RINGLEAF_PASSPHRASE to the new team's passphrase, or use a terminal");
  }
  const state = await switchOn({ ...call, ...member });
  if (state.words === undefined) return;
  call.print(state, () => '');
  throw new CliError(1, 'no team was added yet: repeat the command with the words on standard input');
}
