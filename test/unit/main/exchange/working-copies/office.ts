/** Ada's working copies on a real disk, in a team of real engines with Ben and Cleo. The test moves the clock. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { TestContext } from 'node:test';
import type { KeyName, WorkingCopy } from '../../../../../main/contract/index.ts';
import { SETTLE_MS } from '../../../../../main/base/disk/saves.ts';
import { Editing } from '../../../../../main/exchange/working-copies/editing.ts';
import type { EditingTeam } from '../../../../../main/exchange/working-copies/ports.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';
import { Files } from '../../../../../main/data/files/files.ts';
import { decodeManifest } from '../../../../../main/base/formats/manifest.ts';
import type { Command, Outcome } from '../../../../../p2p/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { testScope, type TestScope } from '../../../../virtual-time.ts';
import { expect } from '../../../../../main/base/engine/outcomes.ts';
import { type EngineStep, withSteps } from '../../../../../main/base/engine/steps.ts';
import { EngineTeam } from '../../../../members/engine-team.ts';

export const NAME = { bucket: 'b', key: 'plans/Budget.xlsx' };

export class Office {
  readonly engines: EngineTeam;
  readonly ada: EditingTeam & { readonly files: Files };
  readonly ben: EditingTeam;
  readonly dataDir = mkdtempSync(join(tmpdir(), 'ringleaf-editing-'));
  /** Wraps each of Ada's commands. */
  around: (command: Command, run: () => Promise<Outcome>) => Outcome | Promise<Outcome> = (_, run) => run();
  team: EditingTeam | undefined;
  nowMs = 1_800_000_000_000;
  scope!: TestScope;
  editing: Editing;

  static async start(t: TestContext, merging: 'auto' | 'people' = 'auto'): Promise<Office> {
    const engines = await new EngineTeam().start('ada', 'ben', 'cleo');
    const { settings } = expect(
      await engines.device().engine.execute({ kind: 'set-bucket', bucket: 'b', settings: { merging } }),
      'settings',
    );
    await engines.until(() =>
      engines.online.every((name) => engines.device(name).engine.bucketSettings('b').merging === settings.merging),
    );
    return new Office(t, engines);
  }

  private constructor(t: TestContext, engines: EngineTeam) {
    this.engines = engines;
    [this.ada, this.ben] = [this.#member('ada'), this.#member('ben')];
    this.team = this.ada;
    this.editing = this.#newEditing();
    t.after(async () => {
      await this.scope.stop();
      rmSync(this.dataDir, { recursive: true, force: true });
    });
  }

  /** Replaces all versions, as Ben. `null` deletes the key. */
  async benWrites(text: string | null, name: KeyName = NAME): Promise<void> {
    const keys = this.ben.moves;
    const { context } = await keys.read(name);
    await keys.write({ ...name, context, value: text === null ? undefined : Buffer.from(text), contentType: 'x/y' });
  }

  async open(name: KeyName = NAME): Promise<WorkingCopy> {
    const copy = await this.editing.open(name);
    await this.editing.scan();
    return copy.state === 'fetching' ? assert.fail() : copy;
  }

  /** Scans before and after the time passes. */
  async settle(ms = SETTLE_MS): Promise<void> {
    await this.editing.scan();
    this.nowMs += ms;
    await this.editing.scan();
  }

  async restart(meanwhile: () => void = () => undefined): Promise<void> {
    await this.scope.stop();
    meanwhile();
    this.editing = this.#newEditing();
    await this.editing.resume();
  }

  /** The sorted contents of the key's siblings. */
  async texts(name: KeyName = NAME): Promise<readonly string[]> {
    const texts: string[] = [];
    for (const { value, contentType } of (await this.ada.moves.read(name)).siblings) {
      const manifest = value && decodeManifest(value, contentType);
      const bytes = manifest === undefined ? value : await buffer(this.ada.files.read(manifest));
      texts.push(bytes === undefined ? '(deleted)' : Buffer.from(bytes).toString());
    }
    return texts.sort();
  }

  get states(): readonly string[] {
    return this.editing.list().map(({ state }) => state);
  }

  #newEditing(): Editing {
    const nowMs = (): number => this.nowMs;
    this.scope = testScope({ ...systemClock, wallMs: nowMs, nowMs, sleep: () => Promise.resolve() });
    return new Editing(this.scope, {
      dataDir: this.dataDir,
      team: () => this.team,
      roomBytes: () => Promise.resolve(Infinity),
    });
  }

  #member(name: string): EditingTeam & { readonly files: Files } {
    const around: EngineStep = async (command, next) => this.around(command, () => next.execute(command));
    const engine = withSteps<Engine>(this.engines.device(name).engine, name === 'ada' ? [around] : []);
    const files = new Files({ engine, roomBytes: () => Promise.resolve(Infinity) });
    return { id: 'team', engine, files, presence: { publish: () => undefined }, moves: openKeys(engine, { files }) };
  }
}
