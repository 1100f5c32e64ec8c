/** Resolves `--team` to the data folder of that team. */
import { messageOf } from '../../shared/message-of.ts';
import { CliError } from '../exit-codes.ts';
import { memberAt, type Invocation } from '../invocation.ts';

/** @throws CliError. */
export async function inChosenTeam(call: Invocation): Promise<Invocation> {
  const team = call.option('team') ?? (process.env['RINGLEAF_TEAM'] || undefined);
  return team === undefined ? call : { ...call, ...memberAt(await dataDirOfTeam(call, team)) };
}

async function dataDirOfTeam({ dataDir, api }: Invocation, team: string): Promise<string> {
  const { chosenTeamDir, parseTeamDir, readTeamList } = await import('../../base/device/team-list.ts');
  try {
    const listed = readTeamList(parseTeamDir(dataDir).firstDir);
    if (listed.length > 0) return chosenTeamDir(dataDir, team, listed);
    // A device with one team has no list, so only its member knows the name.
    const { teams } = await api.teams({});
    return chosenTeamDir(dataDir, team, teams);
  } catch (error) {
    throw error instanceof CliError ? error : new CliError(1, messageOf(error));
  }
}
