/** All commands, in the order of `--help`. */
import type { Command, CommandGroup } from './command.ts';
import { CONTENT_GROUPS } from './declarations/content.ts';
import { DEVICE_GROUPS } from './declarations/device.ts';
import { STORE_GROUPS } from './declarations/store.ts';
import { TEAM_GROUPS } from './declarations/team.ts';

export const GROUPS: readonly CommandGroup[] = [...STORE_GROUPS, ...CONTENT_GROUPS, ...TEAM_GROUPS, ...DEVICE_GROUPS];

export const ALL_COMMANDS = GROUPS.flatMap(({ commands }) => commands);

/** The commands that talk to a member: all but `start` and `completion`. */
export const COMMANDS: readonly Command[] = ALL_COMMANDS.filter((command) => 'load' in command);

export function commandNamed(name: string): Command | undefined {
  return COMMANDS.find((command) => command.name === name);
}
