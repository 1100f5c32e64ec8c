/** The teams of this device. Switching loads the page anew, so no state of one team reaches another. */
import { toast } from 'svelte-sonner';
import type { LocalTeam, Params, Result } from '../../../main/contract/index.ts';
import { reminderText } from '../../../main/shared/due-text.ts';
import { closingText } from '../../../main/shared/phrases.ts';
import { visible } from '../../../main/shared/visible.ts';
import { LiveQuery } from '../../client/live-query.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { notifyWhenCopyEnds, isRunning } from './copies.ts';
import { t } from './messages.ts';
import { pausableInterval } from '../../ui/pause.ts';

const FIRST = 'first';
const POLL_MS = 4_000;
const REMINDERS_MS = 30_000;
/** Typing that is still unsaved after this time stays as a draft of its team. */
const SAVE_WAIT_MS = 2_000;
const SAVE_POLL_MS = 50;

const teamsByApp = new WeakMap<App, Teams>();

export function teamsOf(app: App): Teams {
  const teams = teamsByApp.get(app) ?? new Teams(app);
  teamsByApp.set(app, teams);
  return teams;
}

export function teamDisplayName({ name, title }: LocalTeam): string {
  return name === null ? t('noTeam') : visible(title ?? name);
}

/** The line below a team's name. Empty if the team needs no attention. */
export function noteOf({ state, name, membership, safety }: LocalTeam): string {
  if (state !== 'running') return t(state);
  if (name !== null && (membership === null || membership === 'removed')) return t('left');
  return safety === null || safety.isSafe ? '' : visible(closingText(safety).words);
}

export function isRemovable({ id, state, membership }: LocalTeam): boolean {
  return id !== FIRST && state !== 'starting' && (membership === null || membership === 'removed');
}

class Teams {
  readonly list: LiveQuery<Result<'teams'>>;
  readonly #app: App;
  #remindedMs = Number.NEGATIVE_INFINITY;

  /** Empty until loaded. */
  get all(): readonly LocalTeam[] {
    return this.list.value?.teams ?? [];
  }

  get current(): LocalTeam | undefined {
    return this.all.find(({ current }) => current);
  }

  constructor(app: App) {
    this.#app = app;
    this.list = new LiveQuery(app, () => app.client.teams({}), {
      when: ({ type }) => type === 'teams',
      onValue: ({ teams }, before) => {
        app.otherTeams = teams.filter(({ current }) => !current);
        // The team was taken off the list.
        if (this.current === undefined) window.location.replace(addressOf(FIRST, ''));
        else if (!app.desktop.isAvailable) void this.#showReminders();
        if (before === null) void this.#announceCopies();
      },
    });
    pausableInterval(() => void (this.all.length > 1 && this.list.refresh()), POLL_MS);
  }

  async switchTo(id: string, route = ''): Promise<void> {
    const { unsavedTyping, pendingUploads } = this.#app;
    if (pendingUploads.isAny) return notify('info', t('waitForUploads'));
    unsavedTyping.saveAll();
    for (let waitedMs = 0; unsavedTyping.isAny && waitedMs < SAVE_WAIT_MS; waitedMs += SAVE_POLL_MS)
      await new Promise((resolve) => setTimeout(resolve, SAVE_POLL_MS));
    window.location.assign(addressOf(id, route));
  }

  /**
   * Adds a team and shows it. On an encrypted computer, the new member's own window creates or joins the team, after
   * the steps of encryption.
   * @throws CallError.
   */
  async add(params: Params<'addTeam'>): Promise<void> {
    const { client } = this.#app;
    const isEncrypted = (await client.teams({})).teams.some(({ hasEncryptedData }) => hasEncryptedData);
    const { id } = await client.addTeam(isEncrypted ? {} : params);
    await this.switchTo(id, isEncrypted ? welcomeRoute(params) : '');
  }

  /** Follows the copies that were running when the page loaded. */
  async #announceCopies(): Promise<void> {
    if (this.all.length <= 1) return;
    const { copies } = await this.#app.client.teamCopies({}).catch(() => ({ copies: [] }));
    for (const copy of copies) if (isRunning(copy) && copy.state !== 'reading') notifyWhenCopyEnds(this.#app, copy);
  }

  /** The desktop app notifies for every team by itself. */
  async #showReminders(): Promise<void> {
    if (document.hidden || performance.now() - this.#remindedMs < REMINDERS_MS) return;
    for (const team of this.#app.otherTeams.filter(({ teamId }) => teamId !== null)) {
      this.#remindedMs = performance.now();
      const fresh = await this.#app.client.takeTeamReminders({ team: team.id }).catch(() => undefined);
      if (fresh === undefined || fresh.count === 0) continue;
      const { title, body, route } = reminderText(fresh, true);
      toast.info(t('inTeam', { team: teamDisplayName(team), text: title }), {
        description: body.replaceAll('\n', '; '),
        duration: Number.POSITIVE_INFINITY,
        action: { label: t('open'), onClick: () => void this.switchTo(team.id, route) },
      });
    }
  }
}

function welcomeRoute({ name, invite }: Params<'addTeam'>): string {
  if (invite !== undefined) return `#/welcome?invite=${invite.slice(invite.lastIndexOf('/') + 1)}`;
  return name === undefined ? '' : `#/welcome?name=${encodeURIComponent(name)}`;
}

function addressOf(id: string, route: string): string {
  // In a browser, a page without a team shows the team that serves it, which need not be the first.
  return id === FIRST && window.ringleaf?.desktop === true ? `/${route}` : `/?team=${id}${route}`;
}
