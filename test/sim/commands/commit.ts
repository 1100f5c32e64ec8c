/** The checked-out commit, printed so that a failure can be reproduced. */
import { spawnSync } from 'node:child_process';

export function commitName(): string {
  const { stdout } = spawnSync('git', ['describe', '--always', '--dirty'], { encoding: 'utf8' });
  return stdout?.trim() || 'unknown';
}
