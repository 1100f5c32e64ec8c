/** Connects the official MCP client to `ringleaf mcp`. */
import assert from 'node:assert/strict';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';

export interface Assistant {
  readonly client: Client;
  /** The text of a tool's result, and whether it is an error. */
  attempt(name: string, input: Record<string, unknown>): Promise<{ readonly text: string; readonly isError: boolean }>;
  /** The parsed result of a tool that must succeed. */
  use(name: string, input?: Record<string, unknown>): Promise<ReturnType<typeof JSON.parse>>;
}

/** @param command The program and its arguments, up to and including the options of `mcp`. */
export async function connectAssistant(
  [command = '', ...args]: readonly string[],
  env = process.env,
): Promise<Assistant> {
  const client = new Client({ name: 'test', version: '1.0.0' });
  await client.connect(new StdioClientTransport({ command, args, env: env as Record<string, string> }));
  const attempt: Assistant['attempt'] = async (name, input) => {
    const { content, isError = false } = await client.callTool({ name, arguments: input });
    return { text: content.map((part) => (part.type === 'text' ? part.text : '')).join(''), isError };
  };
  return {
    client,
    attempt,
    async use(name, input = {}) {
      const { text, isError } = await attempt(name, input);
      assert.equal(isError, false, text);
      return JSON.parse(text);
    },
  };
}
