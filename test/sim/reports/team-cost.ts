/**
 * npm run sim -- team [members …] [--changes N]
 *
 * Measures the cost of a bucket that is replicated to every device: one save, one idle minute, and the catch-up of a
 * member that missed many changes. Bytes cover all frames as encoded by the real codec, before encryption.
 */
import { performance } from 'node:perf_hooks';
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../p2p/causality/object-codec.ts';
import { summarize } from '../../../p2p/replica/object-summary.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Mutation } from '../../../p2p/ports.ts';
import { isGossip } from '../../../p2p/wire/message.ts';
import { Lab } from '../world/lab.ts';
import { figure, printTable } from '../../bench/results.ts';

const VALUE_BYTES = 1_024;
const SAVES = 20;
/** Fewer than the default, because computing the placement on each of fifty members would dominate the run time. */
const PARTITIONS = 64;
const MINUTE_MS = 60_000;
/** A catch-up that takes longer counts as failed. */
const RETURN_MS = 30 * MINUTE_MS;

export interface Traffic {
  readonly messages: number;
  readonly bytes: number;
  /** CPU time of this process, which runs all members. */
  readonly processorMs: number;
}

export interface TeamCost {
  readonly members: number;
  /** Traffic of one save, without gossip. */
  readonly save: Traffic;
  /** Traffic of one save while two in five members are offline, and the hints that it stored locally. */
  readonly saveUnderAbsence: Traffic & { readonly hints: number };
  /** Traffic per member in an idle minute. */
  readonly idleMinute: Traffic;
  /** Traffic of the whole team until the returning member has caught up. */
  readonly back: Traffic & { readonly tookMs: number };
}

export function teamCost(members: number, changes: number): TeamCost {
  const names = Array.from({ length: members }, (_, index) => `m${String(index).padStart(2, '0')}`);
  const lab = new Lab({
    up: ['ada', ...names.slice(1)],
    buckets: { notes: 'all' },
    partitions: PARTITIONS,
    config: { exchangeIntervalMs: 15_000 },
  });
  const all = [...lab.members.keys()];
  const save = perSave(lab);
  const idle = measure(lab, true, () => lab.run(MINUTE_MS));
  const away = all.slice(1, 1 + Math.floor((members * 2) / 5));
  for (const name of away) lab.member(name).crash();
  lab.until(
    'the offline members are detected',
    () => lab.core('ada').team.alivePeers().length === members - 1 - away.length,
    2 * MINUTE_MS,
  );
  const underAbsence = perSave(lab, 'away');
  const hints = [...lab.member('ada').disk.hints.values()].reduce((sum, { size }) => sum + size, 0) / SAVES;
  return {
    members,
    save,
    saveUnderAbsence: { ...underAbsence, hints },
    idleMinute: {
      messages: idle.messages / members,
      bytes: idle.bytes / members,
      processorMs: idle.processorMs / members,
    },
    back: returnAfter(lab, all, changes),
  };
}

function perSave(lab: Lab, prefix = 'k'): Traffic {
  const value = 'x'.repeat(VALUE_BYTES);
  const sum = measure(lab, false, () => {
    for (let index = 0; index < SAVES; index += 1) lab.put('notes', `${prefix}${index}`, value, 'ada', { w: 2 });
    lab.run(2_000);
  });
  return { messages: sum.messages / SAVES, bytes: sum.bytes / SAVES, processorMs: sum.processorMs / SAVES };
}

/**
 * Writes the changes to every disk but the last while all members are down. Then starts those members, and the last one
 * a minute later.
 */
function returnAfter(lab: Lab, all: readonly string[], changes: number): TeamCost['back'] {
  const returning = all.at(-1) ?? '';
  for (const name of all) lab.member(name).crash();
  const batch = Array.from({ length: changes }, (_, index) => changeOf(index));
  for (const name of all) if (name !== returning) lab.member(name).disk.commit(batch, () => undefined);
  lab.run(1_000);
  for (const name of all) if (name !== returning) lab.member(name).start();
  lab.run(MINUTE_MS);
  const { disk } = lab.member(returning);
  const wanted = lab.member('ada').disk.objects.size;
  let tookMs = 0;
  const traffic = measure(lab, false, () => {
    lab.member(returning).start();
    tookMs = lab.until('the member has all its keys', () => disk.objects.size === wanted, RETURN_MS);
    // Also count the messages that peers send after the catch-up.
    lab.run(MINUTE_MS);
  });
  return { ...traffic, tookMs };
}

function changeOf(index: number): Mutation {
  const ref = keyRef('notes', `change-${index}`, PARTITIONS);
  const sibling = {
    dot: { actor: 'week', counter: index + 1 },
    value: new Uint8Array(VALUE_BYTES).fill(index),
    contentType: 'text/plain',
    writtenBy: 'ada',
    writtenAt: index,
    writeId: '',
    stamp: index + 1,
  };
  const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, sibling);
  const hash = clockHash(ref, object);
  return {
    kind: 'object',
    ref,
    object: encodeObject(object),
    summary: summarize(object, hash),
    leafDelta: hash,
    keysDelta: 1,
  };
}

/** @param withGossip Whether to count gossip too. */
function measure(lab: Lab, withGossip: boolean, act: () => void): Traffic {
  let [messages, bytes] = [0, 0];
  lab.onMessage = (_from, _to, message, length) => {
    if (!withGossip && isGossip(message)) return;
    messages += 1;
    bytes += length;
  };
  const before = process.cpuUsage();
  act();
  const { user, system } = process.cpuUsage(before);
  lab.onMessage = () => undefined;
  return { messages, bytes, processorMs: (user + system) / 1_000 };
}

export function printTeamCosts(counts: readonly number[], changes: number): void {
  const columns = [
    'members',
    'a save: messages',
    'bytes',
    'cpu ms',
    '2/5 away: messages',
    'bytes',
    'hints',
    'idle minute of one: messages',
    'bytes',
    'cpu ms',
    `back after ${changes}: messages`,
    'bytes',
    'seconds',
    'cpu ms',
  ];
  console.log(columns.join(' | '));
  const rows = [
    [
      'members',
      'a save: messages',
      'kB',
      'with two fifths offline: messages',
      'kB',
      'hints',
      `catching up on ${figure(changes)} changes: messages`,
      'MB',
      'seconds',
    ],
  ];
  for (const count of counts) {
    const startMs = performance.now();
    const { members, save, saveUnderAbsence: away, idleMinute: idle, back } = teamCost(count, changes);
    const figures = [
      members,
      save.messages,
      save.bytes,
      save.processorMs,
      away.messages,
      away.bytes,
      away.hints,
      idle.messages,
      idle.bytes,
      idle.processorMs,
      back.messages,
      back.bytes,
      back.tookMs / 1_000,
      back.processorMs,
    ];
    console.log(
      figures.map((figure) => String(Math.round(figure * 10) / 10)).join(' | '),
      `(${Math.round((performance.now() - startMs) / 1_000)} s)`,
    );
    rows.push([
      figure(members),
      figure(save.messages),
      figure(save.bytes / 1e3, 1),
      figure(away.messages),
      figure(away.bytes / 1e3, 1),
      figure(away.hints),
      figure(back.messages),
      figure(back.bytes / 1e6, 1),
      figure(back.tookMs / 1_000),
    ]);
  }
  printTable('team', rows);
}
