/** The `encryption` command, which lists each device's last report on its disk and its data folder. */
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { formatTerminalTable } from '../output/table.ts';

const STEPS = {
  windows: 'Windows: search the Start menu for "Device encryption" or "Manage BitLocker", and turn it on or resume it.',
  macos: 'macOS: turn on FileVault in System Settings, under Privacy & Security.',
  linux: 'Linux: back up, then reinstall with disk encryption (LUKS) or move the data folder to an encrypted disk.',
};
const OWN_STEP = 'Or run "ringleaf encrypt on" on that device, which encrypts only its data folder.';

export async function encryption(call: Invocation): Promise<ExitCode> {
  return call.print(await call.api.members({}), (members) => {
    const steps = new Set<string>();
    const rows = members.map(({ name, person, status, encryption: report }) => {
      const { state = 'unknown', dataFolder = 'unknown', system, at } = report ?? {};
      const isProtected = state === 'on' || dataFolder === 'on';
      if (system && !isProtected && status !== 'left' && status !== 'removed') steps.add(`${STEPS[system]}\n`);
      return [name, person, status, state, system, at, dataFolder];
    });
    const advice = steps.size === 0 ? '' : `\nTo switch it on:\n${[...steps].join('')}${OWN_STEP}\n`;
    return (
      formatTerminalTable(['name', 'person', 'status', 'encryption', 'system', 'reported', 'folder'], rows) + advice
    );
  });
}
