/** The content of the tray and its menu. Pure: `tray.ts` draws it. */
import { t } from './messages.ts';

export type MemberPhase = 'starting' | 'running' | 'stopped';

/** The shell's knowledge of the member; `null` = it has not said yet. */
export interface DesktopFacts {
  readonly phase: MemberPhase;
  /** Name of the team; `null` without one. */
  readonly team: string | null;
  /** Keys that wait to be merged, as the window counts them. */
  readonly conflicts: number;
  /** Members of the team, this one included, and how many of them are here. */
  readonly members: number;
  readonly alive: number;
  /** Copies that this device still keeps for others. */
  readonly waiting: number;
  /** It has joined, and does not have all that it is to keep. */
  readonly isFetching: boolean;
  /** The member's words where others lack what was written here; `null`: they have it. */
  readonly notSafe: string | null;
  /** News that a person should know at once: a full disk, a removal, a safe mode. */
  readonly problem: string | null;
}

export const FACTS_UNKNOWN: DesktopFacts = {
  phase: 'starting',
  team: null,
  conflicts: 0,
  members: 0,
  alive: 0,
  waiting: 0,
  isFetching: false,
  notSafe: null,
  problem: null,
};

export const TRAY_STATES = ['fine', 'conflicts', 'alone', 'problem'] as const;
export type TrayState = (typeof TRAY_STATES)[number];

export type TrayAction = 'open' | 'conflicts' | 'notifications' | 'quit';

export type TrayItem =
  | { readonly kind: 'separator' }
  | { readonly kind: 'words'; readonly label: string }
  | { readonly kind: 'action'; readonly action: TrayAction; readonly label: string; readonly checked?: boolean };

export interface TrayModel {
  readonly state: TrayState;
  readonly tooltip: string;
  readonly items: readonly TrayItem[];
}

const TOOLTIP_CHARS_MAX = 120;

/** @param pausedNotifications Whether notifications are off. */
export function trayModel(facts: DesktopFacts, pausedNotifications: boolean): TrayModel {
  const words = stateWords(facts);
  const name = facts.team === null ? 'Ringleaf' : `Ringleaf: ${facts.team}`;
  const toMerge = t('trayConflicts', { count: facts.conflicts });
  const conflicts: readonly TrayItem[] =
    facts.conflicts === 0 ? [] : [{ kind: 'action', action: 'conflicts', label: toMerge }];
  return {
    state: trayState(facts),
    tooltip: `${name}\n${facts.conflicts === 0 ? words : `${toMerge}. ${words}`}`.slice(0, TOOLTIP_CHARS_MAX),
    items: [
      { kind: 'action', action: 'open', label: t('trayOpen') },
      ...conflicts,
      { kind: 'words', label: words },
      { kind: 'separator' },
      { kind: 'action', action: 'notifications', label: t('trayPause'), checked: pausedNotifications },
      { kind: 'separator' },
      { kind: 'action', action: 'quit', label: t('trayQuit') },
    ],
  };
}

/** The gravest counts: a problem before conflicts, conflicts before being alone. */
export function trayState(facts: DesktopFacts): TrayState {
  if (facts.problem !== null || facts.phase === 'stopped') return 'problem';
  if (facts.conflicts > 0) return 'conflicts';
  return facts.members > 1 && facts.alive <= 1 ? 'alone' : 'fine';
}

/** How far what was written here has got, in a few words. */
export function stateWords(facts: DesktopFacts): string {
  if (facts.problem !== null) return facts.problem;
  if (facts.phase === 'starting') return t('starting');
  if (facts.phase === 'stopped') return t('stopped');
  if (facts.team === null) return t('noTeam');
  if (facts.waiting > 0) return t('hintsQueued', { count: facts.waiting });
  if (facts.members <= 1) return t('alone');
  if (facts.alive <= 1) return t('isolated');
  if (facts.isFetching) return t('fetching');
  if (facts.notSafe !== null) return facts.notSafe;
  return t('inSync', { count: facts.alive - 1 });
}
