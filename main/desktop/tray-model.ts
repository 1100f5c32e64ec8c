/** The content of the tray icon and its menu. `tray.ts` renders it. */
import type { UploadState } from '../contract/device/desktop.ts';
import { t } from './messages.ts';
import type { MissedLine } from './missed-notifications.ts';

export type MemberPhase = 'starting' | 'running' | 'stopped';

/** The main process's view of the member. */
export interface DesktopFacts {
  readonly phase: MemberPhase;
  /** The team's name, or `null` if there is no team. */
  readonly team: string | null;
  /** Keys that need merging, counted as in the window. */
  readonly conflicts: number;
  /** Team members, including this device. `alive` counts those that are online. */
  readonly members: number;
  readonly alive: number;
  /** Hints queued for other members. */
  readonly waiting: number;
  /** True during the first sync after joining. */
  readonly isFetching: boolean;
  /** The "safe to close" text if local writes are under-replicated, otherwise `null`. */
  readonly notSafe: string | null;
  /** True while the data folder is being encrypted or decrypted. */
  readonly isConverting?: boolean;
  /** True while the window has typing that is not saved. The member does not know this. */
  readonly hasUnsavedTyping?: boolean;
  /** The window's unfinished uploads. */
  readonly uploads?: UploadState;
  /** An urgent problem, such as a full disk, removal from the team or safe mode. */
  readonly problem: string | null;
}

export interface TeamFacts {
  readonly id: string;
  readonly facts: DesktopFacts;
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

export type TrayChoice = { readonly team?: string } & (
  | { readonly action: 'open' | 'conflicts' | 'notifications' | 'quit' }
  | { readonly action: 'missed'; readonly id: string }
);

export type TrayItem =
  | { readonly kind: 'separator' }
  | { readonly kind: 'words'; readonly label: string }
  | (TrayChoice & { readonly kind: 'action'; readonly label: string; readonly checked?: boolean });

export interface TrayModel {
  readonly state: TrayState;
  readonly tooltip: string;
  readonly items: readonly TrayItem[];
}

const TOOLTIP_CHARS_MAX = 120;

export function trayModel(facts: DesktopFacts, pausedNotifications: boolean): TrayModel {
  const words = trayStateText(facts);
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
      ...lastItems(pausedNotifications),
    ],
  };
}

/** With several teams, the icon shows the most urgent state, and the menu has a line for each team. */
export function trayModelOfTeams(teams: readonly TeamFacts[], pausedNotifications: boolean): TrayModel {
  if (teams.length <= 1) return trayModel(teams[0]?.facts ?? FACTS_UNKNOWN, pausedNotifications);
  const line = ({ team }: DesktopFacts, text: string): string => (team === null ? text : t('inTeam', { team, text }));
  const items = teams.flatMap(({ id: team, facts }): readonly TrayItem[] => {
    const state = { kind: 'action', action: 'open', team, label: line(facts, trayStateText(facts)) } as const;
    const label = line(facts, t('trayConflicts', { count: facts.conflicts }));
    return facts.conflicts === 0 ? [state] : [state, { kind: 'action', action: 'conflicts', team, label }];
  });
  // The tooltip is short, so the teams that are not safe to close come first.
  const isUnsafe = ({ facts }: TeamFacts): number =>
    Number(facts.notSafe !== null || facts.problem !== null || (facts.uploads ?? 'none') !== 'none');
  const lines = teams
    .toSorted((a, b) => isUnsafe(b) - isUnsafe(a))
    .map(({ facts }) => line(facts, trayStateText(facts)));
  const states = teams.map(({ facts }) => trayState(facts));
  return {
    state: (['problem', 'conflicts', 'alone'] as const).find((state) => states.includes(state)) ?? 'fine',
    tooltip: ['Ringleaf', ...lines].join('\n').slice(0, TOOLTIP_CHARS_MAX),
    items: [
      { kind: 'action', action: 'open', label: t('trayOpen') },
      { kind: 'separator' },
      ...items,
      ...lastItems(pausedNotifications),
    ],
  };
}

/** Lists missed notifications first. The icon asks for attention as it does for conflicts, unless it shows a problem. */
export function withMissed(model: TrayModel, missed: readonly MissedLine[]): TrayModel {
  if (missed.length === 0) return model;
  const lines = missed.map((line): TrayItem => ({ kind: 'action', action: 'missed', ...line }));
  return {
    state: model.state === 'problem' ? 'problem' : 'conflicts',
    tooltip: [model.tooltip, ...missed.map(({ label }) => label)].join('\n').slice(0, TOOLTIP_CHARS_MAX),
    items: [...lines, { kind: 'separator' }, ...model.items],
  };
}

function lastItems(pausedNotifications: boolean): readonly TrayItem[] {
  return [
    { kind: 'separator' },
    { kind: 'action', action: 'notifications', label: t('trayPause'), checked: pausedNotifications },
    { kind: 'separator' },
    { kind: 'action', action: 'quit', label: t('trayQuit') },
  ];
}

/** Problems take precedence over conflicts, and conflicts over isolation. */
export function trayState(facts: DesktopFacts): TrayState {
  if (facts.problem !== null || facts.phase === 'stopped' || facts.uploads === 'failed') return 'problem';
  if (facts.conflicts > 0) return 'conflicts';
  return facts.members > 1 && facts.alive <= 1 ? 'alone' : 'fine';
}

/** A short summary of the sync state. */
export function trayStateText(facts: DesktopFacts): string {
  if (facts.problem !== null) return facts.problem;
  if (facts.phase === 'starting') return t('starting');
  if (facts.phase === 'stopped') return t('stopped');
  if (facts.isConverting === true) return t('converting');
  if (facts.team === null) return t('noTeam');
  if (facts.uploads !== undefined && facts.uploads !== 'none') return t('uploads', { state: facts.uploads });
  if (facts.hasUnsavedTyping === true) return t('unsavedTyping');
  if (facts.members <= 1) return t('alone');
  if (facts.waiting > 0) return facts.notSafe ?? t('hintsQueued');
  if (facts.alive <= 1) return facts.notSafe ?? t('isolated');
  if (facts.isFetching) return t('fetching');
  if (facts.notSafe !== null) return facts.notSafe;
  return t('inSync', { count: facts.alive - 1 });
}
