/** The palette's commands in display order: navigation, the open view's actions, then global actions. */
import { accessOf, isAllowed, type Restricted } from '../context/access.ts';
import type { App } from '../context/app.svelte.ts';
import { isCommandOnPhone } from '../context/on-phone.ts';
import { ALL_SCREENS, routeTo, bucketIn, type Route, type Screen } from '../context/screens.ts';
import type { KeyName } from '../../main/contract/index.ts';
import type { RecordKind } from '../../main/shared/content-type.ts';
import type { ThemeChoice } from '../ui/theme.svelte.ts';
import { visible } from '../../main/shared/visible.ts';
import type { PairingHostState } from '../manage/team/pairing-host.svelte.ts';
import { t as folderText } from '../workspace/folders/messages.ts';
import { t as menuText } from '../workspace/menus/messages.ts';
import { newCommands } from '../workspace/new/new-commands.ts';
import type { FolderTables } from './folder-tables.svelte.ts';
import { t } from './messages.ts';
import { visibleFolder } from '../client/folder-names.ts';

export interface Command extends Restricted {
  readonly id: string;
  readonly label: string;
  readonly detail: string;
  readonly kind: 'screen' | 'action' | 'key' | 'help' | 'more';
  /** Further words that find the command. They are not shown. */
  readonly keywords?: string;
  /** Selects the icon of a search result. */
  readonly thing?: RecordKind;
  /** The matching line of a search result. */
  readonly line?: string;
  /** The search result matches only loosely, so it is listed after the commands. */
  readonly isLoose?: boolean;
  /** The command is listed only if the query matches it. */
  readonly isFolded?: boolean;
  readonly run: () => void;
}

export type CommandApp = Pick<App, 'actions' | 'buckets' | 'router' | 'overlays' | 'theme' | 'status'>;

type Tables = Pick<FolderTables, 'isTable' | 'viewsOf'>;

const DETAILS: Partial<Record<Screen, 'homeDetail' | 'inboxDetail' | 'ringScreenDetail'>> = {
  home: 'homeDetail',
  inbox: 'inboxDetail',
  ring: 'ringScreenDetail',
};
const THEMES: readonly ThemeChoice[] = ['light', 'dark', 'system'];

export function commandsOf(
  app: CommandApp,
  pairingHost: Pick<PairingHostState, 'open'>,
  tables?: Tables,
): readonly Command[] {
  const bucket = bucketIn(app);
  const isTable = bucket !== '' && tables?.isTable(bucket) === true;
  const viewActions = app.actions.available.map((action): Command => ({ ...action, kind: 'action' }));
  const all = [
    ...folders(app, tables),
    ...screens(app, bucket, isTable),
    ...viewActions,
    ...globalActions(app, pairingHost, bucket, isTable),
    ...[...savedViews(app, tables), ...replication(app)].map((command) => ({ ...command, isFolded: true })),
  ].filter((command) => isAllowed(accessOf(app.status), command));
  return app.status?.phone === undefined ? all : all.filter(isCommandOnPhone);
}

function screens({ router }: CommandApp, open: string, isTable: boolean): readonly Command[] {
  return ALL_SCREENS.flatMap(({ screen, takes, label }): readonly Command[] => {
    // Pass the open bucket only to screens that require a bucket.
    const route = routeTo(screen, takes === 'bucket' ? open : '');
    if (label === null || route === null) return [];
    return [
      {
        id: screen,
        label: screen === 'folder' && isTable ? menuText('tableSettings') : label(),
        detail: takes === 'bucket' ? visibleFolder(open) : t(DETAILS[screen] ?? 'goTo'),
        ...(screen === 'inbox' && { keywords: t('inboxKeywords') }),
        kind: 'screen',
        run: () => router.go(route),
      },
    ];
  });
}

function globalActions(
  { overlays, theme, status, router }: CommandApp,
  pairingHost: Pick<PairingHostState, 'open'>,
  bucket: string,
  isTable: boolean,
): readonly Command[] {
  const isRemoved = status?.membership?.status === 'removed';
  const action = (id: string, label: string, detail: string, run: () => void): Command => ({
    id,
    label,
    detail,
    kind: 'action',
    run,
  });
  const writing = (...args: Parameters<typeof action>): Command => ({ ...action(...args), needs: 'editor' });
  const admitting = (...args: Parameters<typeof action>): Command => ({ ...action(...args), needs: 'admin' });
  const path = (router.place?.bucket === bucket ? router.place.path : undefined) ?? '';
  // A table would not show a note, so the new page offers other folders.
  const create = (id: string, kind: 'note' | 'checklist' | 'record'): Command =>
    writing(id, folderText('newKind', { kind }), t('writeGroup'), () =>
      overlays.showNewKey(isTable && kind !== 'record' ? '' : bucket, kind, isTable ? '' : path),
    );
  return [
    create('new-key', 'note'),
    create('new-checklist', 'checklist'),
    ...(isTable ? [create('new-record', 'record')] : []),
    ...newCommands(overlays, bucket, path).map((command): Command => ({ ...command, kind: 'action' })),
    action('export', t('exportFile'), t('exportFileDetail'), () => overlays.show('export')),
    ...(bucket === ''
      ? []
      : [
          writing('restore-to-time', t('restoreToTime'), visibleFolder(bucket), () =>
            overlays.showRestore(bucket, null),
          ),
        ]),
    writing('import', t('importFile'), t('importFileDetail'), () => overlays.show('import')),
    action('backups', t('backups'), t('backupsDetail'), () => router.go({ screen: 'settings' })),
    writing('restore-backup', t('restoreBackup'), t('backups'), () => overlays.show('restore-backup')),
    ...(isRemoved
      ? [action('rejoin', t('rejoin'), t('teamGroup'), () => overlays.show('rejoin'))]
      : [
          admitting('invite', t('invite'), t('teamGroup'), () => overlays.show('invite')),
          admitting('let-in', t('letIn'), t('letInDetail'), () => {
            overlays.show('invite');
            void pairingHost.open();
          }),
          admitting('invitations', t('openInvitations'), t('teamGroup'), () => overlays.show('invitations')),
        ]),
    ...THEMES.filter((choice) => choice !== theme.choice).map((choice) =>
      action(`theme-${choice}`, t('setTheme', { theme: choice }), t('appearanceGroup'), () => theme.set(choice)),
    ),
    action('doctor', t('connectionHelp'), t('connectionHelpDetail'), () => overlays.show('doctor')),
    action('guide', t('openGuide'), t('helpGroup'), () => overlays.show('guide')),
    action('help', t('shortcuts'), t('helpGroup'), () => overlays.show('help')),
  ];
}

/** Leads from the terms of replication to the places that show them. */
function replication({ buckets, router, overlays }: CommandApp): readonly Command[] {
  const { bucket, key }: Pick<Route, 'screen'> & Partial<KeyName> = router.route;
  const folder = bucket ?? buckets?.[0];
  return [
    ...(['replicas', 'hints', 'repair'] as const).map((section): Command => ({
      id: `ring-${section}`,
      label: t('ringSection', { section }),
      detail: t('ringDetail'),
      keywords: t('ringKeywords', { section }),
      kind: 'screen',
      run: () => {
        overlays.ringSection = section;
        router.go({ screen: 'ring', ...(bucket && key && { bucket, key }) });
      },
    })),
    {
      id: 'quorum',
      label: t('quorums'),
      detail: folder === undefined ? t('advancedGroup') : visibleFolder(folder),
      kind: 'screen',
      run: () => {
        overlays.showsQuorums = folder !== undefined;
        router.go(routeTo('folder', folder) ?? { screen: 'advanced' });
      },
    },
  ];
}

function folders({ buckets, router }: CommandApp, tables?: Tables): readonly Command[] {
  return (buckets ?? []).map((bucket) => ({
    id: `bucket:${bucket}`,
    label: visibleFolder(bucket),
    detail: t(tables?.isTable(bucket) === true ? 'tableGroup' : 'folderGroup'),
    kind: 'screen',
    run: () => router.go({ screen: 'keys', bucket }),
  }));
}

/** The open table offers its own views. */
function savedViews(app: CommandApp, tables?: Tables): readonly Command[] {
  const open = app.router.route.screen === 'keys' ? bucketIn(app) : '';
  return (app.buckets ?? [])
    .filter((bucket) => bucket !== open || tables?.isTable(bucket) !== true)
    .flatMap((bucket) =>
      (tables?.viewsOf(bucket) ?? []).map(({ id, name }): Command => ({
        id: `view:${JSON.stringify([bucket, id])}`,
        label: visible(name),
        detail: t('viewOf', { table: visibleFolder(bucket) }),
        kind: 'screen',
        run: () => app.router.enter({ bucket, view: id }),
      })),
    );
}
