/** The commands of the palette: first where one can go, then what the page can do now, then what can be done anywhere. */
import { TEMPLATES } from '../features/forms/templates.ts';
import type { App } from '../context/app.svelte.ts';
import { isCommandOnPhone } from '../context/on-phone.ts';
import { ALL_SCREENS, routeTo, bucketIn } from '../context/screens.ts';
import type { Thing } from '../../main/shared/content-type.ts';
import type { ThemeChoice } from '../ui/theme.svelte.ts';
import { visible } from '../../main/shared/visible.ts';
import type { LettingIn } from '../features/team/pairing-host.svelte.ts';

export interface Command {
  readonly id: string;
  readonly label: string;
  readonly detail: string;
  readonly kind: 'screen' | 'action' | 'key';
  /** Of a record. */
  readonly thing?: Thing;
  /** Where the words stand, of what was found by them. */
  readonly line?: string;
  readonly run: () => void;
}

type PairingHost = Pick<LettingIn, 'open'>;
export type CommandApp = Pick<App, 'actions' | 'buckets' | 'router' | 'overlays' | 'theme' | 'status'>;

const THEMES: readonly (readonly [ThemeChoice, string])[] = [
  ['light', 'Light theme'],
  ['dark', 'Dark theme'],
  ['system', 'Theme of the system'],
];

export function commandsOf(app: CommandApp, pairingHost: PairingHost): readonly Command[] {
  const bucket = bucketIn(app);
  const here = app.actions.now.map((action): Command => ({ ...action, kind: 'action' }));
  const all = [
    ...folders(app),
    ...screens(app, bucket),
    ...here,
    ...anywhere(app, pairingHost, bucket),
    ...folderSettings(app),
  ];
  return app.status?.phone === undefined ? all : all.filter(isCommandOnPhone);
}

function screens({ router }: CommandApp, open: string): readonly Command[] {
  return ALL_SCREENS.flatMap(({ screen, takes, label }): readonly Command[] => {
    // Only a screen that is about one bucket is opened for the one on the page.
    const route = routeTo(screen, takes === 'bucket' ? open : '');
    if (label === null || route === null) return [];
    return [
      {
        id: screen,
        label,
        detail: takes === 'bucket' ? visible(open) : 'Go to',
        kind: 'screen',
        run: () => router.go(route),
      },
    ];
  });
}

function anywhere(
  { overlays, theme, status, router }: CommandApp,
  pairingHost: PairingHost,
  bucket: string,
): readonly Command[] {
  const isOut = status?.membership?.status === 'removed';
  const action = (id: string, label: string, detail: string, run: () => void): Command => ({
    id,
    label,
    detail,
    kind: 'action',
    run,
  });
  return [
    action('new-key', 'New note', 'Write', () => overlays.showNewKey(bucket)),
    ...TEMPLATES.map(({ kind, label }) =>
      action(`new-${kind}`, `New ${kind === 'json' ? label : label.toLowerCase()}`, 'Write', () =>
        overlays.showNewKey(bucket, kind),
      ),
    ),
    action('new-folder', 'New folder', 'Write', () => overlays.show('new-folder')),
    action('export', 'Export to a file', 'Everything, or a folder', () => overlays.show('export')),
    ...(bucket === ''
      ? []
      : [action('go-back', 'Go back to a time', visible(bucket), () => overlays.showBack(bucket, null))]),
    action('import', 'Import a file', 'From an export', () => overlays.show('import')),
    ...(isOut
      ? [action('rejoin', 'Join the team again', 'Team', () => overlays.show('rejoin'))]
      : [
          action('invite', 'Invite to the team', 'Team', () => overlays.show('invite')),
          action('let-in', 'Let somebody in', 'From a computer nearby', () => {
            router.go({ screen: 'team' });
            void pairingHost.open();
          }),
          action('invitations', 'Open invitations', 'Team', () => overlays.show('invitations')),
        ]),
    ...THEMES.filter(([choice]) => choice !== theme.choice).map(([choice, label]) =>
      action(`theme-${choice}`, label, 'Look', () => theme.set(choice)),
    ),
    action('doctor', 'Connection help', 'Why do changes not arrive?', () => overlays.show('doctor')),
    action('guide', 'How do I …? The guide', 'Help', () => overlays.show('guide')),
    action('help', 'Keyboard shortcuts', 'Help', () => overlays.show('help')),
  ];
}

function folders({ buckets, router }: CommandApp): readonly Command[] {
  return (buckets ?? []).map((bucket) => ({
    id: `bucket:${bucket}`,
    label: visible(bucket),
    detail: 'Folder',
    kind: 'screen',
    run: () => router.go({ screen: 'keys', bucket }),
  }));
}

function folderSettings({ buckets, router }: CommandApp): readonly Command[] {
  return (buckets ?? []).map((bucket) => ({
    id: `settings:${bucket}`,
    label: `How ${visible(bucket)} is kept`,
    detail: 'Advanced',
    kind: 'screen',
    run: () => router.go({ screen: 'folder', bucket }),
  }));
}
