/** Counts the steps of an idle engine. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import type { Event } from '../../../p2p/kernel/events.ts';
import { Lab } from '../world/lab.ts';

function idleTeam() {
  const seen: string[] = [];
  const event = (one: Event): Event => {
    seen.push(one.kind === 'answered' ? one.answer.kind : one.kind === 'message' ? one.message.kind : one.kind);
    return one;
  };
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config: DEFAULT_CONFIG, tampers: { ada: { event } } });
  lab.fill('notes', 5);
  /** Ada's events in a minute, after the team has settled. */
  const minute = (): readonly string[] => {
    lab.run(70_000);
    seen.length = 0;
    lab.run(60_000);
    return [...seen];
  };
  return { lab, minute };
}

const isLookup = (kind: string): boolean => ['read', 'hints', 'hint-targets'].includes(kind);

test('MB-193 an idle member looks for no hints', () => {
  assert.equal(idleTeam().minute().filter(isLookup).length, 0);
});

test('MB-193 writes that wait for an offline member are not polled, and are confirmed when it returns', () => {
  const { lab, minute } = idleTeam();
  lab.member('cleo').stop();
  lab.fill('notes', 40);
  assert.equal(minute().filter(isLookup).length, 0);
  lab.member('cleo').start();
  const { confirmations } = lab.member('ada').node!.handoff;
  lab.until('all writes are confirmed', () => confirmations.snapshot().unconfirmed === 0, 5_000);
});

test('MB-194 the quiet pace takes less than a third of the steps', (t) => {
  const { lab, minute } = idleTeam();
  const usual = minute();
  for (const member of lab.members.values()) member.feed({ kind: 'attended', isAttended: false });
  const quiet = minute();
  for (const steps of [usual, quiet])
    t.diagnostic(`${steps.length} steps, ${steps.filter((kind) => kind === 'wake').length} of them for timers`);
  assert.ok(quiet.length < usual.length / 3);
});
