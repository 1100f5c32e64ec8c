/** The parts of the desktop app outside its window: tray, notifications, start at login, log and diagnostics. */
import { writeFile } from 'node:fs/promises';
import { release } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { app, type BrowserWindow, dialog, Notification, shell } from 'electron';
import type { DesktopRequest, DesktopState, KeychainStatus, UploadState } from '../contract/device/desktop.ts';
import type { Launch } from './launch.ts';
import { notificationText, unstoredText } from './conflict-notifications.ts';
import { diagnosticsText, LOG_TAIL_BYTES } from './diagnostics.ts';
import { setStartsAtLogin, startsAtLogin } from './login-item.ts';
import { openElsewhereText, pausedText } from './mirror-notifications.ts';
import { MissedNotifications, type RenderText, type Subject } from './missed-notifications.ts';
import { reminderId } from './notification-subjects.ts';
import { TeamWatches, type TeamWatchesParts } from './team-watches.ts';
import { namesChange, showsNames, type DesktopSettings, SettingsFile } from './settings.ts';
import { errorFacts, type ShellLog } from './log-file.ts';
import { TrayIcon, hasTrayHost } from './tray.ts';
import { type TrayChoice, trayModelOfTeams, withMissed } from './tray-model.ts';
import type { Phrase } from '../contract/phrase.ts';
import { isLanguageChoice, type LanguageChoice } from '../shared/i18n/languages.ts';
import { translate } from '../shared/i18n/translator.ts';
import { commentsText } from '../shared/comment-text.ts';
import { reminderText } from '../shared/due-text.ts';
import { applyLanguage } from './language.ts';
import { t } from './messages.ts';
import { messageOf } from '../shared/message-of.ts';
import { keyId } from '../shared/same-key.ts';

const NOTIFICATIONS_KEPT = 8;
/** At login, the app can start before the panel that provides the tray. */
const TRAY_RETRY_DELAYS_MS = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000, 60_000];

export interface CompanionParts {
  readonly launch: Launch;
  readonly log: ShellLog;
  readonly keychain: { readonly status: KeychainStatus };
  /** Folder of the tray's images. */
  readonly icons: string;
  /** Shows the window. `null` keeps the current route, and without `team` the current team stays. */
  readonly onOpen: (route: string | null, team?: string) => void;
  readonly connect: TeamWatchesParts['connect'];
  readonly onQuit: () => void;
  readonly onLanguageChange: () => void;
  /** Called when a setting changes or an action finishes. */
  readonly onState: (state: DesktopState) => void;
}

export class Companion {
  readonly watches: TeamWatches;
  readonly #parts: CompanionParts;
  readonly #settings: SettingsFile;
  readonly #missed: MissedNotifications;
  readonly #shownNotifications: Notification[] = [];
  #tray: TrayIcon | null = null;
  #lastMessage = '';
  #publishedNames: boolean | undefined;
  #lastFolder: string | undefined;
  #hasUnsavedTyping = false;
  #uploads: UploadState = 'none';
  /** Outlasts the uploads until the member's status includes their files. */
  #uploadsInTray: UploadState = 'none';

  constructor(parts: CompanionParts) {
    this.#parts = parts;
    this.#settings = new SettingsFile(join(parts.launch.dataDir, 'desktop.json'));
    this.#missed = new MissedNotifications({
      file: join(parts.launch.dataDir, 'window', 'missed-notifications.json'),
      onChange: () => this.#drawTray(),
      onError: (error) => parts.log.write('warn', 'The missed notifications were not saved.', errorFacts(error)),
    });
    this.watches = new TeamWatches({
      connect: parts.connect,
      onStoreLocked: (team) => this.#askToRetry(team),
      partsOf: (team) => ({
        onFacts: () => {
          const { isAnyEncrypted } = this.watches;
          if (isAnyEncrypted !== undefined) parts.log.setRedacted(isAnyEncrypted);
          if (this.#publishedNames !== this.#showsNames) this.#publishState();
          this.#drawTray();
        },
        onConflicts: (keys, folders) =>
          this.#notify(team, { kind: 'conflicts', count: keys.length, ids: keys.map(keyId) }, (hasNames) =>
            notificationText(keys, hasNames, folders),
          ),
        onUnstored: (name, folders) =>
          this.#notify(team, { kind: 'unstored', id: keyId(name) }, (hasNames) =>
            unstoredText(name, hasNames, folders),
          ),
        onMirrorPaused: (bucket, folders) =>
          this.#notify(team, { kind: 'mirrors', id: bucket }, (hasNames) => pausedText(bucket, hasNames, folders)),
        onOpenElsewhere: (file, names) =>
          this.#notify(team, { kind: 'openElsewhere', id: keyId(file) }, (hasNames) =>
            openElsewhereText(file, names, hasNames),
          ),
        canNotify: () => this.#settings.now.notifications && (Notification.isSupported() || this.hasTray),
        onComments: ({ count, items }) =>
          this.#notify(team, { kind: 'comments', count, ids: items.map(({ id }) => id) }, (hasNames) =>
            commentsText({ count, items }, hasNames),
          ),
        onReminders: ({ count, items }) =>
          this.#notify(team, { kind: 'reminders', count, ids: items.map(reminderId) }, (hasNames) =>
            reminderText({ count, items }, hasNames),
          ),
        onSubjects: (kind, readIds) => void this.#missed.prune(team, kind, readIds),
      }),
    });
  }

  get hasTray(): boolean {
    return this.#tray !== null;
  }

  get closeToTray(): boolean | null {
    return this.#settings.now.closeToTray;
  }

  get language(): LanguageChoice {
    return this.#settings.now.language;
  }

  /** The team that the window shows. */
  get team(): string {
    return this.#settings.now.team;
  }

  set team(team: string) {
    if (team !== this.team) this.#change({ team });
  }

  setTeams(teams: Parameters<TeamWatches['setTeams']>[0]): void {
    this.watches.setTeams(teams);
    this.#missed.retainTeams(teams.map(({ id }) => id));
    this.#drawTray();
  }

  get hasUnsavedTyping(): boolean {
    return this.#hasUnsavedTyping;
  }

  set hasUnsavedTyping(isUnsaved: boolean) {
    this.#hasUnsavedTyping = isUnsaved;
    this.#drawTray();
  }

  get uploads(): UploadState {
    return this.#uploads;
  }

  async setUploads(state: UploadState): Promise<void> {
    if (state === this.#uploads) return;
    this.#uploads = state;
    if (state === 'none') await this.watches.of(this.team)?.refresh();
    this.#uploadsInTray = this.#uploads;
    this.#drawTray();
  }

  /** Creates the tray icon if the desktop has a tray. Otherwise resolves, and keeps looking in the background. */
  async start(): Promise<void> {
    if (await hasTrayHost(process.platform)) this.#createTray();
    else void this.#retryTray();
  }

  async #retryTray(): Promise<void> {
    for (const delayMs of TRAY_RETRY_DELAYS_MS) {
      await sleep(delayMs, undefined, { ref: false });
      if (await hasTrayHost(process.platform)) return this.#createTray();
    }
  }

  #createTray(): void {
    this.#tray = new TrayIcon(this.#parts.icons, (choice) => this.#onTray(choice));
    this.#drawTray();
    this.#publishState();
    // Reminders and comments have waited in the member, because nothing could show them.
    if (!Notification.isSupported()) this.watches.checkInbox();
  }

  /** Asks whether closing the window should keep the app running, and stores the answer. Returns `null` on cancel. */
  async askCloseToTray(window: BrowserWindow): Promise<boolean | null> {
    const { response } = await dialog.showMessageBox(window, {
      type: 'question',
      message: t('closeToTray'),
      detail: t('closeToTrayDetail'),
      buttons: [t('keepRunning'), t('quitWhenClosed'), t('cancel')],
      defaultId: 0,
      cancelId: 2,
      noLink: true,
    });
    if (response > 1) return null;
    this.#change({ closeToTray: response === 0 });
    return response === 0;
  }

  /** Whether the page may be reloaded. Asks if that would drop uploads. */
  async confirmReload(window: BrowserWindow): Promise<boolean> {
    if (this.#uploads === 'none') return true;
    const { response } = await dialog.showMessageBox(window, {
      type: 'warning',
      message: t('reloadDuringUploads'),
      detail: t('reloadDuringUploadsDetail'),
      buttons: [t('reload'), t('cancel')],
      defaultId: 1,
      cancelId: 1,
      noLink: true,
    });
    return response === 0;
  }

  get checksSpelling(): boolean {
    return this.#settings.now.spelling;
  }

  get #showsNames(): boolean {
    return showsNames(this.#settings.now, this.watches.isAnyEncrypted);
  }

  state(): DesktopState {
    const { notifications, spelling, closeToTray } = this.#settings.now;
    return {
      tray: this.hasTray,
      closeToTray: closeToTray ?? true,
      startAtLogin: startsAtLogin(this.#parts.launch.dataDirArgs),
      notifications,
      keyNames: this.#showsNames,
      spelling,
      keychain: this.#parts.keychain.status,
      said: this.#lastMessage,
    };
  }

  onRequest(request: DesktopRequest, window: BrowserWindow): void {
    if (request.type === 'change') this.#change(request.change);
    if (request.type === 'state' || request.type === 'open-file') this.#publishState();
    if (request.type === 'language' && isLanguageChoice(request.choice)) this.#setLanguage(request.choice);
    if (request.type === 'typing') this.hasUnsavedTyping = request.isUnsaved;
    if (request.type === 'uploads') void this.setUploads(request.state);
    if (request.type === 'show-log') this.showLog();
    if (request.type === 'save-diagnostics') void this.saveDiagnostics(window);
    if (request.type === 'choose-folder') void this.#chooseFolder(window);
  }

  showLog(): void {
    shell.showItemInFolder(this.#parts.log.file.path);
  }

  async saveDiagnostics(window: BrowserWindow | null): Promise<void> {
    const at = new Date();
    const options = {
      title: t('diagnosticsTitle'),
      defaultPath: join(app.getPath('documents'), `ringleaf-diagnostics-${at.toISOString().slice(0, 10)}.json`),
      filters: [{ name: 'JSON', extensions: ['json'] }],
    };
    const { canceled, filePath } = await (window === null
      ? dialog.showSaveDialog(options)
      : dialog.showSaveDialog(window, options));
    if (canceled || filePath === '') return;
    try {
      await writeFile(filePath, await this.#diagnostics(at), { mode: 0o600 });
      this.#publishState(t('diagnosticsSaved'));
    } catch (error) {
      this.#failed(t.phrase('diagnosticsFailed'), error);
    }
  }

  async #chooseFolder(window: BrowserWindow): Promise<void> {
    const { filePaths } = await dialog.showOpenDialog(window, {
      // Electron would always open Downloads.
      defaultPath: this.#lastFolder ?? app.getPath('documents'),
      properties: ['openDirectory', 'createDirectory'],
    });
    const [path] = filePaths;
    if (path === undefined || window.isDestroyed()) return;
    this.#lastFolder = path;
    window.webContents.send('ringleaf-desktop-folder', path);
  }

  async #diagnostics(at: Date): Promise<string> {
    return diagnosticsText({
      at,
      version: app.getVersion(),
      versions: process.versions,
      platform: process.platform,
      arch: process.arch,
      osRelease: release(),
      status: (await this.watches.of(this.team)?.raw('status')) ?? null,
      doctor: (await this.watches.of(this.team)?.raw('doctor')) ?? null,
      settings: this.#settings.now,
      memberArgs: this.#parts.launch.memberArgs,
      logLines: this.#parts.log.file.tail(LOG_TAIL_BYTES),
    });
  }

  #setLanguage(language: LanguageChoice): void {
    if (language === this.language) return;
    applyLanguage(language, app.getPreferredSystemLanguages());
    this.#change({ language });
    this.#parts.onLanguageChange();
  }

  #change({ startAtLogin, ...settings }: Partial<DesktopSettings & { readonly startAtLogin: boolean }>): void {
    try {
      if (startAtLogin !== undefined) setStartsAtLogin(startAtLogin, this.#parts.launch.dataDirArgs);
      const names = settings.keyNames !== undefined && namesChange(settings.keyNames, this.watches.isAnyEncrypted);
      if (Object.keys(settings).length > 0) this.#settings.change({ ...settings, ...names });
      if (settings.notifications === true) this.watches.checkInbox();
      this.#publishState('');
    } catch (error) {
      this.#failed(t.phrase('settingFailed'), error);
    }
    this.#drawTray();
  }

  #failed(summary: Phrase, error: unknown): void {
    this.#parts.log.write('error', summary.text, errorFacts(error));
    this.#publishState(`${translate(summary)} ${messageOf(error)}`);
  }

  #publishState(said = this.#lastMessage): void {
    this.#lastMessage = said;
    this.#publishedNames = this.#showsNames;
    this.#parts.onState(this.state());
  }

  #drawTray(): void {
    try {
      const page = { hasUnsavedTyping: this.#hasUnsavedTyping, uploads: this.#uploadsInTray };
      const teams = this.watches.facts.map(({ id, facts }) => ({
        id,
        facts: { ...facts, ...(id === this.team && page) },
      }));
      const { notifications } = this.#settings.now;
      const missed = this.#missed
        .lines(this.#showsNames)
        .map((line) => ({ ...line, label: this.watches.titled(line.team, line.label) }));
      this.#tray?.show(withMissed(trayModelOfTeams(teams, !notifications), missed));
    } catch (error) {
      this.#tray = null;
      this.#parts.log.write('warn', 'The tray took no icon.', errorFacts(error));
    }
  }

  #onTray(choice: TrayChoice): void {
    const { action, team } = choice;
    if (action === 'open') this.#parts.onOpen(null, team);
    if (action === 'conflicts') this.#parts.onOpen('#/conflicts', team);
    if (action === 'missed') this.#parts.onOpen(this.#missed.take(choice.id), team);
    if (action === 'notifications') this.#change({ notifications: !this.#settings.now.notifications });
    if (action === 'quit') this.#parts.onQuit();
  }

  async #askToRetry(team: string): Promise<boolean> {
    const { response } = await dialog.showMessageBox({
      type: 'error',
      message: this.watches.titled(team, t('teamFailed')),
      detail: t('storeLocked'),
      buttons: [t('tryAgain'), t('later')],
      cancelId: 1,
      noLink: true,
    });
    return response === 0;
  }

  #notify(team: string, subject: Subject, render: RenderText): void {
    const { notifications } = this.#settings.now;
    const keep = (): void => this.#missed.add(team, subject, render);
    if (!notifications) {
      // The user paused notifications while the member was answering, and the member does not report these again.
      if (subject.kind === 'reminders' || subject.kind === 'comments') keep();
      return;
    }
    // Without support, `show` does nothing and emits no event.
    if (!Notification.isSupported()) return keep();
    const { title, body, route } = render(this.#showsNames);
    // Linux desktops read the body as markup.
    const text = process.platform === 'linux' ? body.replaceAll('&', '&amp;').replaceAll('<', '&lt;') : body;
    const notification = new Notification({ title: this.watches.titled(team, title), body: text });
    notification.on('click', () => this.#parts.onOpen(route, team));
    // On macOS, every notification of an unsigned app fails. On Windows, `failed` can follow `show`.
    notification.once('failed', (_event, reason) => {
      keep();
      this.#failed(t.phrase('notificationFailed'), reason);
    });
    // An unreferenced notification is garbage-collected and loses its click handler.
    this.#shownNotifications.push(notification);
    this.#shownNotifications.splice(0, this.#shownNotifications.length - NOTIFICATIONS_KEPT);
    notification.show();
  }
}
