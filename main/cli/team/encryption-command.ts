/** The `encryption` command, which lists each device's last report of its disk encryption. */
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { table } from '../output/table.ts';

const STEPS = {
  windows: 'Windows: search the Start menu for "Device encryption" or "Manage BitLocker", and turn it on or resume it.',
  macos: 'macOS: turn on FileVault in System Settings, under Privacy & Security.',
  linux: 'Linux: back up, then reinstall with disk encryption (LUKS) or move the data folder to an encrypted disk.',
};

export async function encryption(call: Invocation): Promise<ExitCode> {
  return call.print(await call.api.members({}), (members) => {
    const steps = new Set<string>();
    const rows = members.map(({ name, person, status, encryption: report }) => {
      const { state = 'unknown', system, at } = report ?? {};
      if (system && state !== 'on' && status !== 'left' && status !== 'removed') steps.add(`${STEPS[system]}\n`);
      return [name, person, status, state, system, at];
    });
    const advice = steps.size === 0 ? '' : `\nTo switch it on:\n${[...steps].join('')}`;
    return table(['name', 'person', 'status', 'encryption', 'system', 'reported'], rows) + advice;
  });
}
