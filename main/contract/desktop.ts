/** Can the keychain of this computer keep the device's key? As far as can be known without asking it. */
export interface KeychainStanding {
  readonly isUsable: boolean;
  /** Its name within a sentence; or a sentence that says why it cannot. */
  readonly words: string;
}

/** State that the desktop shell tells its page: no call of the member. A browser has none of it. */
export interface DesktopState {
  readonly tray: boolean;
  readonly closeToTray: boolean;
  readonly startAtLogin: boolean;
  readonly notifications: boolean;
  readonly keyNames: boolean;
  /** Takes effect at the next start. */
  readonly spelling: boolean;
  readonly keychain: KeychainStanding;
  /** Why the last change or action failed, or what it did; empty = nothing to say. */
  readonly said: string;
}

/** Requests of the page to the shell. */
export type DesktopRequest =
  | { readonly type: 'state' | 'save-diagnostics' | 'show-log' }
  /** The language chosen in Settings, as a `LanguageChoice`. The app also uses it for its menus, tray and dialogs. */
  | { readonly type: 'language'; readonly choice: string }
  /** The screens to list in the Go menu, labelled in the current language. */
  | { readonly type: 'go-menu'; readonly entries: readonly GoMenuEntry[] }
  /** Whether files are on their way from the page into the team. */
  | { readonly type: 'adding'; readonly isAdding: boolean }
  /** What is at this address, which the page gives next, is to be opened with its program. The shell answers with its state. */
  | { readonly type: 'open-file'; readonly url: string }
  /** What is being written from this address is not wanted any more. */
  | { readonly type: 'stop-file'; readonly url: string }
  | {
      readonly type: 'change';
      readonly change: Partial<
        Pick<DesktopState, 'closeToTray' | 'startAtLogin' | 'notifications' | 'keyNames' | 'spelling'>
      >;
    };

export interface GoMenuEntry {
  readonly label: string;
  /** For example `#/team`. */
  readonly route: string;
}

/** A command of the shell's menu that the page carries out. */
export type DesktopCommand = 'palette' | 'guide' | 'help' | 'new-key' | 'import' | 'export' | 'print';

/** A version that is a file, as the query of its address in the window names it. */
export interface FileLinkParts {
  readonly bucket: string;
  readonly key: string;
  readonly dot: string;
  readonly size: number;
  readonly contentType: string;
}

/** A file that the page gave is being written. */
export interface FileSaving {
  readonly url: string;
  readonly bytes: number;
}

/** The result of saving a file that the page gave. */
export interface FileSaved {
  /** Of the blob, or of the file in the team. */
  readonly url: string;
  /** `cancelled`: nobody said where to. */
  readonly outcome: 'saved' | 'cancelled' | 'failed';
  /** Empty where nobody said. */
  readonly path: string;
  /** Why its bytes could not be had; absent where they could. */
  readonly trouble?: string;
}
