/**
 * The fixture of a browser test file: the built UI, one Chromium and one team. The files of a process share the
 * Chromium, and can share the team. Every member started through it is stopped at the end, even if a test fails.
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
import { type Fixture, holdFixtures, shareFixture } from '../../runner/fixtures.ts';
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
  #release: (() => Promise<void>) | undefined;
  /** Whether an earlier file has used the team. */
  #isInherited = false;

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
    // Without a route, the window opens the team's first folder, which may be another file's.
    const opened = await openWindow(this.browser, of, this.#isInherited ? hash : '');
    await opened.page.getByTestId('nav-keys').waitFor();
    if (!this.#isInherited && hash !== '') await goTo(opened.page, hash);
    return opened;
  }

  /** Opens a window and navigates with the shortcut `g`, `letter`. */
  async openByKey(letter: string, of = this.member()): Promise<OpenWindow> {
    const opened = await this.open('', of);
    await opened.page.keyboard.press('g');
    await opened.page.keyboard.press(letter);
    return opened;
  }

  async set(teamOf: number, isShared = false): Promise<void> {
    this.#release = holdFixtures();
    // The runner has built already, and loading Vite to find that out costs half a second of CPU time.
    if (process.env['TEST_LAUNCHER'] === undefined) await (await import('../../../main/scripts/build.ts')).build();
    this.#dir = await temporaryDir();
    this.#browser = (await shareFixture('browser', launchBrowser)).browser;
    if (isShared) {
      const team = await shareFixture(`team of ${teamOf}`, () => startSharedTeam(teamOf));
      this.#isInherited = team.isUsed;
      team.isUsed = true;
      this.members.push(...team.members);
    } else if (teamOf > 0)
      this.members.push(...(await startTeam(this.dir, teamOf, TEAM_NAME, named)).map((member) => this.#keep(member)));
  }

  async clear(): Promise<void> {
    try {
      await Promise.all(this.#browser?.contexts().map((context) => context.close()) ?? []);
    } finally {
      await Promise.all(this.#started.map((member) => member.kill()));
      await this.#release?.();
      if (this.#dir !== undefined) await removeDir(this.#dir);
    }
  }

  #keep(member: RunningMember): RunningMember {
    this.#started.push(member);
    return member;
  }
}

async function launchBrowser(): Promise<Fixture & { readonly browser: Browser }> {
  const { executablePath, args } = await provideHeadlessChromium();
  const browser = await chromium.launch({ executablePath, args: [...args], timeout: PATIENCE_MS });
  return { browser, isIntact: () => browser.isConnected(), close: () => browser.close() };
}

interface SharedTeam extends Fixture {
  readonly members: readonly RunningMember[];
  isUsed: boolean;
}

async function startSharedTeam(size: number): Promise<SharedTeam> {
  const dir = await temporaryDir();
  const members = await startTeam(dir, size, TEAM_NAME, named);
  return {
    members,
    isUsed: false,
    isIntact: () => members.every(({ child }) => child.exitCode === null && child.signalCode === null),
    async close() {
      await Promise.all(members.map((member) => member.kill()));
      await removeDir(dir);
    },
  };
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
 * Registers hooks that set up the stage with a new team before the file's first test, and clear it after the last.
 * @param teamOf The team size, or 0 if the file starts its own members.
 */
export function setStage(teamOf: number, prepare?: () => Promise<void>): Stage {
  return registerStage(teamOf, false, prepare);
}

/**
 * Like `setStage`, but the files of a process share one team of each size. Such a file writes to folders of its own,
 * leaves no due reminder, and changes no device, person or access. Its tests must tolerate the other files' folders and
 * conflicts.
 */
export function shareStage(teamOf: number, prepare?: () => Promise<void>): Stage {
  return registerStage(teamOf, true, prepare);
}

function registerStage(teamOf: number, isShared: boolean, prepare?: () => Promise<void>): Stage {
  const stage = new Stage();
  before(async () => {
    await stage.set(teamOf, isShared);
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
