/**
 * Measures how gossip scales with team size. The phases, in order:
 *
 *     rest     run until traffic is steady and all members agree on the facts
 *     idle     measure traffic per member, and false alarms: pairs in which one member considers
 *              a live member suspect or down
 *     join     count rounds (beats) until all know of a new member, then check for false alarms
 *     death    count rounds until none considers a dead member alive, then check again
 *
 * The silence timeout for unconnected members grows with the team. Up to 1,000 members, the idle phase outlasts that
 * timeout. Larger teams are observed for less time, so their figures omit false alarms caused by it.
 */
import { newsGapBeats, paceOf } from '../../../p2p/gossip/pace.ts';
import type { MemberId } from '../../../p2p/types.ts';
import { GossipTeam } from '../membership/gossip-team.ts';

export interface GossipFigures {
  readonly members: number;
  readonly loss: number;
  /** Beats until the team reached a steady state; infinite if it never did. */
  readonly restBeats: number;
  readonly idleBeats: number;
  /** The silence timeout for unconnected members, in beats. */
  readonly silenceBeats: number;
  readonly joinRounds: number;
  readonly deathRounds: number;
  readonly sentMessages: number;
  readonly sentBytes: number;
  readonly receivedBytes: number;
  /**
   * The mean time since a member last had news of an unconnected peer, relative to the interval that gossip assumes.
   */
  readonly newsGap: number;
  /** Bytes that the busiest member received. */
  readonly receivedBytesMax: number;
  /** The number of (observer, live member) pairs in which the observer misjudged the member in any sample. */
  readonly falseAlarms: number;
  readonly looks: number;
  readonly seconds: number;
}

interface Idle {
  readonly sentMessages: number;
  readonly sentBytes: number;
  readonly receivedBytes: number;
  readonly receivedBytesMax: number;
}

const OPENS = 8;
const REST_STEP_BEATS = 5;
/** Traffic is steady once two consecutive samples differ by less than this fraction. Message sizes vary at random. */
const REST_DIFFERENCE = 0.02;
const REST_BEATS_MAX = 100;
const IDLE_BEATS_MIN = 20;
/** The idle phase outlasts the silence timeout, so that the timeout can cause false alarms. */
const IDLE_SILENCES = 1.25;
/** Larger teams take too long to simulate for a whole silence timeout. */
const WATCHED_MEMBERS_MAX = 1_000;
const IDLE_LOOKS = 8;
const ROUNDS_MAX = 120;
const LOOK_AT_PAIRS = 1_000_000;

export function measureGossip(options: {
  readonly members: number;
  readonly loss: number;
  readonly seed: number;
}): GossipFigures {
  const startedMs = performance.now();
  const { members, loss } = options;
  const opens = Math.min(OPENS, members - 1);
  const team = new GossipTeam({ ...options, opens });
  const restBeats = beatsUntilRest(team);

  const { contacts, distantBeats } = paceOf(members, 2 * opens);
  const idleBeats =
    members > WATCHED_MEMBERS_MAX ? IDLE_BEATS_MIN : Math.max(IDLE_BEATS_MIN, IDLE_SILENCES * distantBeats);
  const alarms = new Alarms(team);
  const idle = measureIdle(team, { members, beats: idleBeats }, alarms);

  const newsGap = meanSilenceBeats(team) / newsGapBeats(members, contacts);

  const newcomer = team.join();
  const joinRounds = roundsUntilAll(team, newcomer, (core) => core.team.roster.get(newcomer) !== undefined);
  alarms.look();

  const [, , dead = ''] = team.members.keys();
  team.kill(dead);
  const deathRounds = roundsUntilAll(team, dead, (core) => core.team.liveness(dead) !== 'alive');
  team.runBeats(2);
  alarms.look();
  const { looks, wrong: falseAlarms } = alarms;
  return {
    members,
    loss,
    restBeats,
    idleBeats,
    silenceBeats: distantBeats,
    joinRounds,
    deathRounds,
    ...idle,
    newsGap,
    falseAlarms,
    looks,
    seconds: (performance.now() - startedMs) / 1_000,
  };
}

function beatsUntilRest(team: GossipTeam): number {
  let before = 0;
  for (let beats = REST_STEP_BEATS; beats <= REST_BEATS_MAX; beats += REST_STEP_BEATS) {
    team.resetTraffic();
    team.runBeats(REST_STEP_BEATS);
    const { bytes } = team.sent;
    if (Math.abs(bytes - before) <= REST_DIFFERENCE * before && team.agrees()) return beats;
    before = bytes;
  }
  return Number.POSITIVE_INFINITY;
}

function measureIdle(
  team: GossipTeam,
  { members, beats }: { readonly members: number; readonly beats: number },
  alarms: Alarms,
): Idle {
  team.resetTraffic();
  for (let look = 0; look < IDLE_LOOKS; look += 1) {
    team.runBeats(beats / IDLE_LOOKS);
    alarms.look();
  }
  const seconds = (beats * team.beatMs) / 1_000;
  return {
    sentMessages: team.sent.messages / members / seconds,
    sentBytes: team.sent.bytes / members / seconds,
    receivedBytes: team.received.bytes / members / seconds,
    receivedBytesMax: [...team.receivedBy.values()].reduce((most, bytes) => Math.max(most, bytes), 0) / seconds,
  };
}

/** The mean number of beats since a member last had news of a peer that it is not connected to. */
function meanSilenceBeats({ members, nowMs, beatMs }: GossipTeam): number {
  let [silentMs, pairs] = [0, 0];
  for (const { core } of members.values()) {
    for (const other of members.keys()) {
      if (other === core.team.self || core.team.detector.isConnected(other)) continue;
      silentMs += nowMs - (core.team.detector.lastContactMs(other) ?? 0);
      pairs += 1;
    }
  }
  return silentMs / Math.max(1, pairs) / beatMs;
}

type Core = GossipTeam['members'] extends Map<string, infer Member extends { core: unknown }> ? Member['core'] : never;

/** Counts rounds until `knows` holds for all members. A member that satisfies it is not checked again. */
function roundsUntilAll(team: GossipTeam, subject: MemberId, knows: (core: Core) => boolean): number {
  let left = [...team.members.values()].filter(({ member }) => member !== subject);
  return team.beatsUntil(() => {
    left = left.filter(({ core }) => {
      core.kernel.now = { nowMs: team.nowMs, wallMs: team.nowMs };
      return !knows(core);
    });
    return left.length === 0;
  }, ROUNDS_MAX);
}

/** Counts false alarms over all pairs of members or, in a large team, from a sample of observers. */
class Alarms {
  looks = 0;
  wrong = 0;
  readonly #team: GossipTeam;

  constructor(team: GossipTeam) {
    this.#team = team;
  }

  look(): void {
    const { members, nowMs } = this.#team;
    const step = Math.max(1, Math.ceil(members.size ** 2 / LOOK_AT_PAIRS));
    for (const [index, { member, core }] of [...members.values()].entries()) {
      if (index % step !== 0) continue;
      for (const other of members.keys()) {
        if (other === member || core.team.roster.get(other) === undefined) continue;
        this.looks += 1;
        if (core.team.detector.liveness(other, nowMs) !== 'alive') this.wrong += 1;
      }
    }
  }
}
