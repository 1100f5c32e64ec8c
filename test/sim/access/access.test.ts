/** Directed runs with access on. Each ends with the judgement of a random run, so every checker applies. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { storedBackups } from '../../../p2p/replica/stored-backup.ts';
import type { Access } from '../../../p2p/types.ts';
import { messages } from '../../../p2p/wire/message.ts';
import { decoded } from '../checkers/decoded.ts';
import { Run } from '../run-plan.ts';
import { parseStep, parseTeam, wordsOf } from '../plans/step-text.ts';

/** Long enough for gossip, a handover and a reader's next fetch. */
const SETTLE_MS = 20_000;

class Team {
  readonly run: Run;

  /** @param line A `team` line of a scenario, without its first word. */
  constructor(line: string) {
    this.run = new Run(parseTeam(wordsOf(`team ${line}`)));
    this.run.start();
    this.run.sim.run(3_000);
  }

  /** Performs the steps of a scenario one after another, and returns the outcome of the last operation. */
  play(...lines: readonly string[]): Outcome | undefined {
    let outcome: Outcome | undefined;
    for (const line of lines) {
      const step = parseStep(0, wordsOf(line));
      assert.ok(step !== undefined, line);
      if (step.type === 'operation') outcome = this.#await((done) => this.run.clients.perform(step, done));
      else this.run.perform(step);
      if (step.type === 'access') this.run.sim.run(3_000);
    }
    return outcome;
  }

  ask(name: string, command: Command): string | undefined {
    return this.#await((done) => this.run.sim.member(name).execute(command, done))?.kind;
  }

  /** The values that a read shows. */
  read(name: string, key: string): string {
    const outcome = this.play(`get ${name} ${key}`);
    assert.ok(outcome?.kind === 'read', `${name} reads ${key}: ${outcome?.kind}`);
    return textOf(outcome.siblings);
  }

  kept(name: string): string {
    return textOf(this.run.sim.member(name).kept.flatMap(({ object }) => decoded(object).siblings));
  }

  /** Everybody's access, on which all running members must agree. */
  get access(): Readonly<Record<string, Access>> {
    const members = this.run.sim.running();
    const [first = {}, ...others] = members.map(({ team }) =>
      Object.fromEntries(members.map(({ name }) => [name, team?.access.of(name) ?? 'admin'])),
    );
    for (const other of others) assert.deepEqual(other, first);
    return first;
  }

  heal(): void {
    this.run.faults.mend();
    this.run.sim.run(SETTLE_MS);
  }

  #await(ask: (done: (outcome: Outcome | undefined) => void) => void): Outcome | undefined {
    const answers: (Outcome | undefined)[] = [];
    ask((outcome) => answers.push(outcome));
    while (answers.length === 0) this.run.sim.run(5);
    return answers[0];
  }
}

function textOf(siblings: readonly { readonly value: Uint8Array | undefined }[]): string {
  return siblings
    .flatMap(({ value }) => (value === undefined ? [] : [new TextDecoder().decode(value)]))
    .sort()
    .join(' ');
}

const SETTINGS: Command = { kind: 'set-bucket', bucket: 'notes', settings: { historyDays: 7 } };

test('AX-100 until access is switched on, every member may do everything and no statement is sent', () => {
  const team = new Team('3');
  const sent = new Set<string>();
  team.run.forgers.sent = (_from, _to, { kind }) => void sent.add(kind);
  assert.equal(team.play('put cleo cart milk')?.kind, 'written');
  assert.equal(team.ask('cleo', SETTINGS), 'settings');
  assert.equal(team.ask('ada', { kind: 'grant', member: 'ben', access: 'reader' }), 'bad-request');
  team.heal();
  assert.deepEqual(team.access, { ada: 'admin', ben: 'admin', cleo: 'admin' });
  assert.ok(sent.has('gossip-beat') && !sent.has('gossip-access'));
  team.run.judge();
});

test('AX-101 only administrators admit, remove, grant and change settings, and only readers cannot write', () => {
  const team = new Team('4');
  team.play('enable ada', 'grant ben editor', 'grant cleo reader');
  const commands: readonly Command[] = [
    SETTINGS,
    { kind: 'admit', member: 'hal', access: 'reader' },
    { kind: 'grant', member: 'dan', access: 'admin' },
    { kind: 'remove-member', member: 'dan' },
  ];
  for (const name of ['ben', 'cleo'])
    for (const command of commands) assert.equal(team.ask(name, command), 'forbidden', `${name} ${command.kind}`);
  assert.equal(team.play('put ben cart milk')?.kind, 'written');
  assert.equal(team.play('put cleo cart eggs')?.kind, 'forbidden');
  team.run.sim.retire(team.run.sim.member('dan'));
  assert.deepEqual(
    commands.map((command) => team.ask('ada', command)),
    ['settings', 'granted', 'granted', 'removed'],
  );
  team.run.judge();
});

test('AX-102 a device joins with the access of its invite, and a reader gets a copy of everything', () => {
  const team = new Team('3 n=1');
  team.play('put ada cart milk', 'put ben list eggs', 'enable ada', 'invite dan reader', 'invite eve admin');
  team.heal();
  assert.deepEqual([team.access['dan'], team.access['eve']], ['reader', 'admin']);
  team.play('absence ada ben cleo eve');
  assert.deepEqual([team.read('dan', 'cart'), team.read('dan', 'list')], ['milk', 'eggs']);
  team.run.judge();
});

for (const [how, steps] of Object.entries({
  'that joined as one': ['invite dan reader'],
  'that was an editor': ['invite dan editor', 'grant dan reader'],
  'that was an administrator': ['invite dan admin', 'grant dan reader'],
  'whose handover is open': ['invite dan editor', 'stop cleo', 'grant dan reader'],
})) {
  // @tier ci
  test(`AX-103 no message of a reader ${how} changes anything`, () => {
    const team = new Team('3');
    team.play('put ada cart milk', 'enable ada', ...steps, 'forge dan');
    team.run.sim.run(SETTLE_MS);
    assert.deepEqual([...team.run.forgers.delivered.keys()].sort(), Object.keys(messages).sort());
    assert.equal(team.read('ben', 'cart'), 'milk');
    team.run.judge();
    assert.equal(team.access['dan'], 'reader');
  });
}

// @tier ci, portable
test('AX-104 a reply from a reader is ignored, even if the request was sent before the demotion', () => {
  const team = new Team('3');
  team.play('put ada cart milk', 'enable ada', 'forge cleo', 'clog cleo ada');
  const { sim } = team.run;
  const outcomes: (Outcome | undefined)[] = [];
  sim.member('ada').execute({ kind: 'get', bucket: 'notes', key: 'cart', r: 'all' }, (one) => outcomes.push(one));
  team.play('grant cleo reader by=ada');
  team.heal();
  assert.ok((team.run.forgers.delivered.get('read-reply') ?? 0) > 0);
  assert.deepEqual(
    outcomes.map((one) => (one?.kind === 'read' ? textOf(one.siblings) : 'milk')),
    ['milk'],
  );
  team.run.judge();
});

test('AX-105 a write made before hearing of a demotion stays on its device, and an editor can import it', () => {
  const team = new Team('3');
  team.play('put ada cart milk as=x', 'enable ada', 'partition cleo / ada ben', 'grant cleo reader by=ada');
  assert.equal(team.play('put cleo cart eggs seen=x w=any')?.kind, 'written');
  team.heal();
  assert.deepEqual([team.read('ada', 'cart'), team.read('cleo', 'cart'), team.kept('cleo')], ['milk', 'milk', 'eggs']);
  team.play('crash cleo');
  team.heal();
  const { sim, history } = team.run;
  const [row] = sim.member('cleo').kept;
  const backup = row && storedBackups(sim.team)(row.ref, row.object);
  assert.ok(row !== undefined && backup !== undefined);
  const { context, siblings } = backup;
  history.imported(row.ref, siblings);
  assert.equal(
    team.ask('ben', { kind: 'import', bucket: 'notes', key: 'cart', context, siblings, dryRun: false }),
    'imported',
  );
  team.heal();
  assert.deepEqual([team.read('ada', 'cart'), team.kept('cleo')], ['eggs', '']);
  team.run.judge();
});

/** Cleo alone has a write, and is demoted and promoted. She follows the owners before they report their epoch. */
function promoteUnaligned(): { readonly team: Team; readonly reportEpoch: () => void } {
  const team = new Team('3');
  team.play('put ada cart milk as=x', 'enable ada', 'partition cleo / ada ben', 'grant cleo reader by=ada');
  team.play('put cleo cart eggs seen=x w=any', 'grant cleo editor by=ada');
  const { core } = team.run.sim.member('cleo').node!;
  const { epoch } = core.fencing;
  Object.defineProperty(epoch, 'teamReportedMs', { get: () => -Infinity, set: () => undefined });
  team.heal();
  assert.ok(core.team.isCopyOnly && core.team.hasCopy);
  const reportEpoch = (): void =>
    void Object.defineProperty(epoch, 'teamReportedMs', { value: -Infinity, writable: true });
  return { team, reportEpoch };
}

test('AX-105 a device that is demoted again before its promotion takes effect keeps its writes', () => {
  const { team, reportEpoch } = promoteUnaligned();
  team.play('grant cleo reader by=ada force');
  reportEpoch();
  team.heal();
  assert.equal(team.kept('cleo'), 'eggs');
  team.run.judge();
});

test('a promoted device that has followed without an alignment becomes an owner, and its writes spread', () => {
  const { team, reportEpoch } = promoteUnaligned();
  reportEpoch();
  team.heal();
  assert.equal(team.run.sim.member('ada').team?.roster.get('cleo')?.status, 'up');
  assert.equal(team.read('cleo', 'cart'), 'eggs');
  team.run.judge();
});

/** Ada writes twenty keys with one copy each, so cleo alone has some of them. Cleo is then demoted while she is off. */
function demoteOnlyOwner(grant: string): { readonly team: Team; readonly keys: readonly string[] } {
  const team = new Team('3 n=1');
  const all = Array.from({ length: 20 }, (_, index) => `k${index}`);
  team.play('enable ada', ...all.map((key) => `put ada ${key} ${key}`), 'stop cleo', grant);
  const { sim } = team.run;
  const keys = all.filter((key) =>
    sim.member('cleo').disk.objects.has(keyRef('notes', key, sim.options.partitions).id),
  );
  assert.ok(keys.length > 0);
  team.heal();
  return { team, keys };
}

// @tier ci, portable
test('AX-106 a demoted device hands over the writes of others that only it has', () => {
  const { team, keys } = demoteOnlyOwner('grant cleo reader');
  assert.deepEqual(
    keys.map((key) => team.read('ben', key)),
    keys,
  );
  assert.equal(team.kept('cleo'), '');
  team.run.judge();
});

test('AX-106 after a forced demotion, the device keeps the writes of others that only it has', () => {
  const { team, keys } = demoteOnlyOwner('grant cleo reader force');
  assert.equal(team.kept('cleo'), keys.toSorted().join(' '));
  team.run.judge();
});

test('AX-107 the last administrator can be neither demoted nor leave', () => {
  const team = new Team('3');
  team.play('enable ada', 'grant ben editor', 'grant cleo editor');
  assert.equal(team.ask('ada', { kind: 'grant', member: 'ada', access: 'editor' }), 'bad-request');
  assert.equal(team.ask('ada', { kind: 'leave', force: false }), 'bad-request');
  team.run.judge();
});

for (const [how, grants] of Object.entries({
  'demote each other': ['grant ben reader by=ada', 'grant ada reader by=ben'],
  'each step down': ['grant ada editor by=ada', 'grant ben editor by=ben'],
})) {
  // @tier ci, portable
  test(`AX-107 if two administrators ${how} while apart, one remains`, () => {
    const team = new Team('4');
    team.play('enable ada', 'grant ben admin', 'partition ada cleo / ben dan', ...grants);
    team.heal();
    assert.equal(Object.values(team.access).filter((access) => access === 'admin').length, 1);
    team.run.judge();
  });
}

// @tier ci, portable
test('AX-108 of two concurrent grants for one member, the lower wins everywhere', () => {
  for (const [first, second] of [
    ['admin', 'reader'],
    ['reader', 'admin'],
  ]) {
    const team = new Team('4');
    team.play('enable ada', 'grant ben admin', 'partition ada cleo / ben dan');
    team.play(`grant dan ${first} by=ada`, `grant dan ${second} by=ben`);
    team.heal();
    assert.equal(team.access['dan'], 'reader');
    team.run.judge();
  }
});

test('AX-108 two members that switch access on apart are both administrators', () => {
  const team = new Team('4');
  team.play('partition ada ben / cleo dan', 'enable ben', 'enable cleo');
  team.heal();
  assert.deepEqual([team.access['ben'], team.access['cleo']], ['admin', 'admin']);
  team.run.judge();
});

for (const [access, stays] of [
  ['editor', true],
  ['reader', false],
] as const) {
  // @tier ci, portable
  test(`AX-109 a removal by a new ${access} that had not heard is void, and its admission ${stays ? 'stays' : 'too'}`, () => {
    const team = new Team('3');
    const { sim } = team.run;
    team.play('partition ada ben / cleo', 'enable ada', `grant cleo ${access} by=ada`);
    assert.equal(team.ask('cleo', { kind: 'remove-member', member: 'ben' }), 'removed');
    sim.join('dan', sim.member('cleo'));
    team.play('partition ada ben / dan');
    sim.run(3_000);
    assert.ok(sim.member('cleo').team?.roster.isMember('dan'));
    team.heal();
    for (const name of ['ada', 'ben', 'cleo']) {
      const roster = sim.member(name).team?.roster;
      assert.deepEqual([roster?.isMember('ben'), roster?.isMember('dan')], [true, stays], name);
    }
    if (!stays) sim.retire(sim.member('dan'));
    team.run.judge();
  });
}

// @tier ci, portable
test('AX-110 a reader that is off holds up no collection, and its promotion brings nothing back', () => {
  const team = new Team('3 reap-day=10');
  team.play('enable ada', 'invite dan reader', 'put ada cart milk as=x');
  team.heal();
  team.play('stop dan', 'delete ada cart seen=x id=gone');
  team.run.sim.run(SETTLE_MS);
  assert.equal(team.run.sim.forgotten.size, 1);
  team.play('grant dan editor');
  team.heal();
  assert.equal(team.read('dan', 'cart'), '');
  assert.equal(team.play('put dan list eggs')?.kind, 'written');
  team.run.judge();
});

test('AX-111 no tombstone is collected until a demoted device has handed over, or that is forced', () => {
  const team = new Team('3 reap-day=10');
  team.play('enable ada', 'put ada cart milk as=x', 'stop cleo', 'grant cleo reader', 'delete ada cart seen=x id=gone');
  team.run.sim.run(SETTLE_MS);
  assert.equal(team.run.sim.forgotten.size, 0);
  team.play('grant cleo reader force');
  team.run.sim.run(SETTLE_MS);
  assert.equal(team.run.sim.forgotten.size, 1);
  team.run.judge();
});

test('AX-106 a demoted device that is leaving first keeps the writes that only it has', () => {
  const team = new Team('3');
  team.play('enable ada', 'partition cleo / ada ben', 'put cleo cart eggs w=any', 'grant cleo reader force by=ada');
  assert.equal(team.ask('cleo', { kind: 'leave', force: false }), 'departing');
  team.heal();
  assert.deepEqual([team.run.sim.member('cleo').team?.departed, team.kept('cleo')], ['left', 'eggs']);
});

test('AX-107 an administrator steps down only once its successor has confirmed', () => {
  const team = new Team('3');
  const stepDown: Command = { kind: 'grant', member: 'ada', access: 'editor' };
  team.play('enable ada', 'stop ben', 'grant ben admin');
  assert.equal(team.ask('ada', stepDown), 'bad-request');
  assert.equal(team.ask('ada', { kind: 'grant', member: 'cleo', access: 'admin' }), 'granted');
  assert.equal(team.ask('ada', stepDown), 'granted');
  team.heal();
  assert.deepEqual(team.access, { ada: 'editor', ben: 'admin', cleo: 'admin' });
  team.run.judge();
});

test('AX-113 a reader that leaves while nobody is online waits until a member can hear of it', () => {
  const team = new Team('2');
  const { sim } = team.run;
  team.play('enable ada', 'invite cleo reader');
  team.heal();
  team.play('stop ada', 'stop ben');
  sim.run(SETTLE_MS);
  assert.equal(team.ask('cleo', { kind: 'leave', force: false }), 'departing');
  sim.run(SETTLE_MS);
  assert.equal(sim.member('cleo').team?.departed, undefined);
  team.heal();
  assert.equal(sim.member('ada').team?.roster.get('cleo')?.status, 'left');
});

test('AX-114 two promoted readers without another member take writes again', () => {
  const team = new Team('2');
  team.play('put ada cart milk', 'enable ada', 'grant ben reader');
  const grants = [
    ['ada', 'ben', 'admin'],
    ['ada', 'ada', 'reader'],
    ['ben', 'ada', 'admin'],
  ] as const;
  for (const [by, member, access] of grants) {
    team.run.sim.run(20);
    assert.equal(team.ask(by, { kind: 'grant', member, access }), 'granted');
  }
  team.heal();
  assert.equal(team.play('put ada list eggs')?.kind, 'written');
  team.run.judge();
});

test('AX-114 a device whose demotion turns out void takes writes again, even after a restart', () => {
  const team = new Team('3');
  team.play('enable ada', 'grant ben admin', 'partition ada cleo / ben', 'grant ben reader by=ben');
  team.play('grant ada editor by=ada');
  team.run.faults.mend();
  const ben = team.run.sim.member('ben');
  for (let waitedMs = 0; waitedMs < SETTLE_MS && ben.access !== 'admin'; waitedMs += 5) team.run.sim.run(5);
  team.run.sim.run(20);
  assert.deepEqual([ben.access, ben.team?.isCopyOnly], ['admin', true]);
  ben.stop();
  ben.start();
  team.heal();
  assert.equal(team.play('put ben list eggs')?.kind, 'written');
  team.run.judge();
});
