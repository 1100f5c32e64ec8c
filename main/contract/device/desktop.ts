/** Whether the system keychain can store the device key, determined without prompting the user. */
export interface KeychainStatus {
  readonly isUsable: boolean;
  /** The keychain's name for use in a sentence, or the reason why it is unusable. Already translated. */
  readonly words: string;
}

/** State that the desktop app sends to its page. It does not exist in a browser. */
export interface DesktopState {
  readonly tray: boolean;
  readonly closeToTray: boolean;
  readonly startAtLogin: boolean;
  readonly notifications: boolean;
  readonly keyNames: boolean;
  /** Takes effect at the next start. */
  readonly spelling: boolean;
  readonly keychain: KeychainStatus;
  /** The result or error message of the last action, or an empty string. */
  readonly said: string;
}

/** The state of a page's unfinished uploads, which leaving the page would drop. */
export type UploadState = 'none' | 'running' | 'paused' | 'failed';

/** Requests from the page to Electron's main process. */
export type DesktopRequest =
  | { readonly type: 'state' | 'save-diagnostics' | 'show-log' }
  /** The language chosen in Settings, as a `LanguageChoice`. The app also uses it for its menus, tray and dialogs. */
  | { readonly type: 'language'; readonly choice: string }
  /** The screens to list in the Go menu, labelled in the current language. A read-only page is offered no writing. */
  | { readonly type: 'go-menu'; readonly entries: readonly GoMenuEntry[]; readonly isReadOnly?: boolean | undefined }
  /** Erases the files of `localStorage`. The app replies whether it did, and the page then writes `items` back. */
  | { readonly type: 'erase-storage'; readonly items: StorageItems }
  /** Reports a write to `localStorage` before the reply to `erase-storage`. A `value` of `null` removes the item. */
  | { readonly type: 'storage-change'; readonly name: string; readonly value: string | null }
  | { readonly type: 'uploads'; readonly state: UploadState }
  /** Reports whether the page has typing that is not saved. */
  | { readonly type: 'typing'; readonly isUnsaved: boolean }
  /** Reports whether the page's team has drafts, including those of earlier runs. */
  | { readonly type: 'drafts'; readonly hasDrafts: boolean }
  /** Opens a working copy with its default program, or shows it in its folder. */
  | { readonly type: 'working-copy'; readonly path: string; readonly action: 'open' | 'show' }
  /** Opens the next download of this URL read-only with its default program. The app replies with its state. */
  | { readonly type: 'open-file'; readonly url: string }
  /** Opens the system's dialog for a folder. The app replies with the path, unless the user cancels. */
  | { readonly type: 'choose-folder' }
  /** Cancels the download of this URL. */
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

/** A menu command that the page executes. */
export type DesktopCommand =
  | 'palette'
  | 'guide'
  | 'help'
  | 'new-key'
  | 'import'
  | 'export'
  | 'print'
  | 'undo'
  | 'redo'
  | 'save-typing';

/** The query parameters of a file's URL, which identify one version of the file. */
export interface FileLinkParts {
  readonly bucket: string;
  readonly key: string;
  readonly dot: string;
  readonly size: number;
  readonly contentType: string;
  /** The id of a further team of this device. */
  readonly team?: string;
}

/** Progress of a download. */
export interface FileSaving {
  readonly url: string;
  readonly bytes: number;
}

/** The result of a download. */
export interface FileSaved {
  /** A blob URL or the URL of a team file. */
  readonly url: string;
  /** `cancelled` means that the user dismissed the save dialog. */
  readonly outcome: 'saved' | 'cancelled' | 'failed';
  /** Empty if no path was chosen. */
  readonly path: string;
  /** The error message, if reading the file failed. */
  readonly trouble?: string;
}

/** The content of the page's `localStorage`. */
export type StorageItems = readonly (readonly [name: string, value: string])[];

/** The keys of a window's storage, in base64. */
export interface WindowKeys {
  /** `null` while the device is unencrypted. */
  readonly current: string | null;
  /** The keys of earlier periods of encryption, the oldest first. */
  readonly former: readonly string[];
}
