/** Creates a token in Settings, and starts an assistant from its configuration. */
import type { TestContext } from 'node:test';
import type { Page } from 'playwright-core';
import { type Assistant, connectAssistant } from '../../cluster/api/assistant.ts';
import { goTo } from './browser.ts';

interface ServerConfig {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** Opens the dialog and fills it in by keyboard. */
export async function describeToken(page: Page, name: string, folder: string): Promise<void> {
  await goTo(page, '#/settings');
  await page.getByTestId('token-new').press('Enter');
  await page.locator('[data-testid=token-name]:focus').fill(name);
  await page.getByRole('checkbox', { name: folder, exact: true }).press('Space');
}

/** The assistant has no `PATH`, and inherits variables that name another team. */
export async function startAssistant(t: TestContext, { command, args, env }: ServerConfig): Promise<Assistant> {
  const assistant = await connectAssistant([command, ...args], { PATH: '', RINGLEAF_TEAM: 'Another', ...env });
  t.after(() => assistant.client.close());
  return assistant;
}
