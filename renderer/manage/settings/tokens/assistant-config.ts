/** The configuration with which an assistant starts `ringleaf mcp`. */

export interface AssistantAccess {
  /** The absolute program, and the arguments that precede a command's name. */
  readonly command: string;
  readonly args: readonly string[];
  /** The team's own data folder, which stays the same when the team is renamed. */
  readonly dataDir: string;
  readonly buckets: readonly string[];
  readonly write: boolean;
  readonly token: string;
}

/** @param key VS Code reads `servers`, and most other assistants read `mcpServers`. */
export function assistantConfig(key: 'mcpServers' | 'servers', access: AssistantAccess): string {
  const { command, args, dataDir, buckets, write, token } = access;
  // With `=`, a name that begins with a hyphen is not read as an option.
  const scope = [...buckets.map((bucket) => `--bucket=${bucket}`), ...(write ? ['--write'] : [])];
  const ringleaf = {
    ...(key === 'servers' && { type: 'stdio' }),
    command,
    args: [...args, 'mcp', '--data-dir', dataDir, ...scope],
    // Other users can read a process's arguments, but not its environment. An inherited team would override the folder.
    env: { RINGLEAF_MCP_TOKEN: token, RINGLEAF_TEAM: '' },
  };
  return JSON.stringify({ [key]: { ringleaf } }, undefined, 2);
}
