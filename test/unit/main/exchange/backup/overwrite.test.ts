/** Overwriting current values with a backup. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyLine } from '../../../../../main/exchange/backup/backup-line.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { BackupSibling, Command, Outcome } from '../../../../../p2p/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

/** A fake team in which every write of the backup has been replaced. A context lists the values that it covers. */
class Team {
  readonly keys = new Map<string, readonly (string | undefined)[]>();
  writes = 0;

  readonly engine = {
    clock: systemClock,
    execute: (command: Command) => Promise.resolve(this.#answer(command)),
  } as unknown as Engine;

  #answer(command: Command): Outcome {
    assert.ok(command.kind === 'import' || command.kind === 'export' || command.kind === 'put');
    const now = this.keys.get(command.key) ?? [];
    switch (command.kind) {
      case 'import': {
        const there = command.siblings.filter(({ value }) =>
          now.includes(value && Buffer.from(value).toString()),
        ).length;
        return {
          kind: 'imported',
          written: 0,
          present: there,
          superseded: command.siblings.length - there,
          changed: 0,
        };
      }
      case 'export':
        return { kind: 'exported', context: JSON.stringify(now), siblings: now.map((value) => sibling(value)) };
      case 'put': {
        const seen = JSON.parse(command.context ?? '[]') as readonly (string | null)[];
        this.writes += 1;
        this.keys.set(command.key, [
          ...now.filter((value) => !seen.includes(value ?? null)),
          Buffer.from(command.value ?? []).toString(),
        ]);
        return { kind: 'written', context: '', copies: [], needed: 1, acks: 1, siblings: 1, hereOnly: false };
      }
    }
  }
}

function sibling(value: string | undefined, at = 1): BackupSibling {
  return {
    dot: `a:${at}`,
    value: value === undefined ? undefined : Buffer.from(value),
    contentType: value === undefined ? '' : 'text/plain',
    writtenBy: 'm',
    writtenAt: 1,
    writeId: '',
    seen: '',
  };
}

async function* file(lives: Readonly<Record<string, readonly (string | undefined)[]>>): AsyncGenerator<Buffer, void> {
  for (const [key, values] of Object.entries(lives)) {
    yield await Promise.resolve(
      Buffer.from(
        keyLine('b', key, {
          kind: 'exported',
          context: 'ctx',
          siblings: values.map((value, at) => sibling(value, at + 1)),
        }),
      ),
    );
  }
}

const HELD = { changed: ['old'], deleted: ['old'], same: ['old'], apart: ['one', 'two'], gone: [undefined] };

test('an import brings back changed or deleted records once', async () => {
  const team = new Team();
  const since = {
    changed: ['new'],
    deleted: [undefined],
    same: ['old'],
    apart: ['merged'],
    gone: ['alive'],
    later: ['new'],
  };
  for (const [key, values] of Object.entries(since)) team.keys.set(key, values);
  const looked = await importLines(team.engine, file(HELD), { dryRun: true, bringBack: true });
  assert.deepEqual([looked.broughtBack, looked.superseded, team.writes], [4, 1, 0]);
  const { broughtBack, superseded, present, failures } = await importLines(team.engine, file(HELD), {
    dryRun: false,
    bringBack: true,
  });
  assert.deepEqual([broughtBack, superseded, present, failures], [4, 1, 1, 0]);
  assert.deepEqual(Object.fromEntries(team.keys), { ...HELD, gone: ['alive'], later: ['new'] });
  assert.equal((await importLines(team.engine, file(HELD), { dryRun: false, bringBack: true })).broughtBack, 0);
  assert.equal(team.writes, 4);
});

test('an import leaves changed records alone unless asked', async () => {
  const team = new Team();
  team.keys.set('changed', ['new']);
  const report = await importLines(team.engine, file({ changed: ['old'] }), { dryRun: false });
  assert.deepEqual([report.superseded, 'broughtBack' in report, team.writes], [1, false, 0]);
});
