/** The text files of the Debian package, following Debian policy and the freedesktop.org specifications. */
import { CLI_SWITCH, HEADLESS_SWITCHES } from '../desktop/cli-mode.ts';
import { WITH_VALUE } from '../desktop/launch.ts';

export const APP_FOLDER = '/opt/Ringleaf';

export interface DebFacts {
  readonly version: string;
  /** Debian's architecture name: `amd64` or `arm64`. */
  readonly architecture: string;
  readonly installedKib: number;
}

/**
 * Libraries that Electron and LevelDB need. LevelDB's binary sets the version of libc6. The `t64` alternatives are the
 * names after Debian's 64-bit time_t transition.
 */
export const DEPENDS = [
  'libasound2 | libasound2t64',
  'libatk-bridge2.0-0 | libatk-bridge2.0-0t64',
  'libatspi2.0-0 | libatspi2.0-0t64',
  'libc6 (>= 2.28)',
  'libcups2 | libcups2t64',
  'libdrm2',
  'libgbm1',
  'libgtk-3-0 | libgtk-3-0t64',
  'libnotify4',
  'libnss3',
  'libstdc++6',
  'libudev1',
  'libxkbcommon0',
  'xdg-utils',
];

export function controlText({ version, architecture, installedKib }: DebFacts): string {
  return `Package: ringleaf
Version: ${version}
Architecture: ${architecture}
Maintainer: The Ringleaf authors <ringleaf@localhost>
Installed-Size: ${installedKib}
Depends: ${DEPENDS.join(', ')}
Recommends: dbus-bin | libglib2.0-bin, libayatana-appindicator3-1
Section: net
Priority: optional
Description: a team's records on every desk, without a server
 Every desktop is a full node of a Dynamo-style store. It finds its teammates
 on the network, keeps copies on distinct machines, takes writes while others
 are away, and lets people merge what they changed apart.
`;
}

export function desktopEntry(): string {
  return `[Desktop Entry]
Type=Application
Name=Ringleaf
GenericName=Shared records
Comment=Your team's records, on your team's own devices
Exec=/usr/bin/ringleaf %u
Icon=ringleaf
Terminal=false
Categories=Office;Network;
Keywords=notes;team;sync;peer-to-peer;
MimeType=x-scheme-handler/ringleaf;
StartupWMClass=ringleaf
StartupNotify=true
`;
}

/**
 * `/usr/bin/ringleaf`: runs the command line if the arguments hold a command or one of its flags, and the desktop app
 * otherwise. Arguments after a deep link do not count, because the link's author may have injected them.
 * @param program The app's executable, below the folder two levels above the launcher's folder.
 */
export function launcherText(program = `${APP_FOLDER}/ringleaf`): string {
  return `#!/bin/sh
# ringleaf: the desktop app; with a command ("ringleaf status"), the command line.
app="$(dirname "$(readlink -f "$0")")/../..${program}"
is_command() {
  while [ $# -gt 0 ]; do
    case "$1" in
      --help | -h | --version | -v | --json) return 0 ;;
      ${WITH_VALUE.join(' | ')}) [ $# -eq 1 ] || shift ;;
      [Rr][Ii][Nn][Gg][Ll][Ee][Aa][Ff]:*) return 1 ;;
      '' | -*) ;;
      *) return 0 ;;
    esac
    shift
  done
  return 1
}
is_command "$@" || exec "$app" "$@"
exec "$app" ${HEADLESS_SWITCHES.join(' ')} ${CLI_SWITCH} -- "$@"
`;
}

/** Without user namespaces, Chromium's sandbox needs a setuid root helper. */
export function postinstText(): string {
  return `#!/bin/sh
set -e
if [ "$1" = configure ]; then
  chown root:root ${APP_FOLDER}/chrome-sandbox
  chmod 4755 ${APP_FOLDER}/chrome-sandbox
${REFRESH}fi
`;
}

export function postrmText(): string {
  return `#!/bin/sh
set -e
if [ "$1" = remove ] || [ "$1" = purge ]; then
${REFRESH}fi
`;
}

const REFRESH = `  if command -v update-desktop-database >/dev/null 2>&1; then
    update-desktop-database -q /usr/share/applications || true
  fi
  if command -v gtk-update-icon-cache >/dev/null 2>&1; then
    gtk-update-icon-cache -q -t -f /usr/share/icons/hicolor || true
  fi
`;

export function copyrightText(licence: string): string {
  const body = licence
    .trim()
    .split('\n')
    .map((line) => (line.trim() === '' ? ' .' : ` ${line}`))
    .join('\n');
  return `Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: Ringleaf
Comment: ${APP_FOLDER} holds the licences of Electron, Chromium and the bundled
 packages: LICENSE.electron.txt, LICENSES.chromium.html, THIRD-PARTY.txt and
 THIRD-PARTY-window.txt.

Files: *
Copyright: The Ringleaf authors
License: MIT
${body}
`;
}
