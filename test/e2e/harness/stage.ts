/**
 * The shared fixture of a browser test file: the built UI, one Chromium and one team. Every member started through it
 * is stopped at the end, even if a test fails.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { chromium, type Browser } from 'playwright-core';
import {
  removeDir,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../../cluster/harness/member-harness.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { provideHeadlessChromium } from '../../provide/index.ts';
import { goTo, openWindow, type OpenWindow } from './browser.ts';
import { captureFailedTests, captureFailure } from './failures.ts';

/** Realistic names for the team and its members. */
export const TEAM_NAME = 'Orchard';
export const PEOPLE = [
  { person: 'Anna Berg', device: 'Front desk' },
  { person: 'Ben Ito', device: 'Workshop' },
  { person: 'Cleo Diaz', device: 'Office' },
] as const;

/** Arguments for a one-member team, for tests that other members would disturb. */
export const ALONE = ['--create-team', 'Alone', '--partitions', '8'] as const;

export class Stage {
  /** The team's members. A restarted member replaces its stopped predecessor. */
  readonly members: RunningMember[] = [];
  readonly #started: RunningMember[] = [];
  #dir: string | undefined;
  #browser: Browser | undefined;

  get dir(): string {
    return this.#dir ?? assert.fail('the stage is not initialized');
  }

  get browser(): Browser {
    return this.#browser ?? assert.fail('the stage is not initialized');
  }

  member(index = 0): RunningMember {
    return this.members[index] ?? assert.fail(`there is no member ${index}`);
  }

  /** Starts a member without adding it to `members`. `name` is its data folder and default machine name. */
  async start(name: string, args: readonly string[] = [], machine = name): Promise<RunningMember> {
    return this.#keep(await startMember(join(this.dir, name), machine, args));
  }

  /** Restarts a stopped member of the team. */
  async startAgain(index: number, args: readonly string[] = []): Promise<RunningMember> {
    const again = this.#keep(
      await startMember(this.member(index).dataDir, `m${index + 1}`, [...named(index), ...args]),
    );
    this.members[index] = again;
    return again;
  }

  /** Opens a window, waits for it to start, and navigates to a route such as `#/keys/notes`. */
  async open(hash = '', of = this.member()): Promise<OpenWindow> {
    const opened = await openWindow(this.browser, of);
    await opened.page.getByTestId('nav-keys').waitFor();
    if (hash !== '') await goTo(opened.page, hash);
    return opened;
  }

  /** Opens a window and navigates with the shortcut `g`, `letter`. */
  async openByKey(letter: string, of = this.member()): Promise<OpenWindow> {
    const opened = await this.open('', of);
    await opened.page.keyboard.press('g');
    await opened.page.keyboard.press(letter);
    return opened;
  }

  async set(teamOf: number): Promise<void> {
    // The runner has built already, and loading Vite to find that out costs half a second of CPU time.
    if (process.env['TEST_LAUNCHER'] === undefined) await (await import('../../../main/scripts/build.ts')).build();
    this.#dir = await temporaryDir();
    const { executablePath, args } = await provideHeadlessChromium();
    this.#browser = await chromium.launch({ executablePath, args: [...args], timeout: PATIENCE_MS });
    if (teamOf > 0)
      this.members.push(...(await startTeam(this.dir, teamOf, TEAM_NAME, named)).map((member) => this.#keep(member)));
  }

  async clear(): Promise<void> {
    await this.#browser?.close();
    await Promise.all(this.#started.map((member) => member.kill()));
    if (this.#dir !== undefined) await removeDir(this.#dir);
  }

  #keep(member: RunningMember): RunningMember {
    this.#started.push(member);
    return member;
  }
}

/** The member's author label, as windows display it. */
export function writer(index: number): string {
  return (PEOPLE[index] ?? assert.fail(`there is no person ${index}`)).person;
}

function named(index: number): readonly string[] {
  const { person, device } = PEOPLE[index] ?? assert.fail(`there is no person ${index}`);
  return ['--name', device, '--person', person];
}

/**
 * Registers hooks that set up the stage before the file's first test and clear it after the last.
 * @param teamOf The team size, or 0 if the file starts its own members.
 */
export function setStage(teamOf: number, prepare?: () => Promise<void>): Stage {
  const stage = new Stage();
  before(async () => {
    await stage.set(teamOf);
    try {
      await prepare?.();
    } catch (error) {
      await captureFailure('setup');
      throw error;
    }
  }, TIMEOUT);
  captureFailedTests();
  after(() => stage.clear());
  return stage;
}
