// Decides which Node runs a checkout. This is plain JavaScript, so that an old Node can parse it.
import { fileURLToPath } from 'node:url';

/** The oldest Node on which the scripts are known to run. */
const MAJOR_MIN = 24;
const MINOR_MIN = 2;

export const REQUIREMENT = `Node ${MAJOR_MIN}.${MINOR_MIN} or newer with type stripping`;
export const CONDA_SPEC = `nodejs>=${MAJOR_MIN}.${MINOR_MIN},<${MAJOR_MIN + 1}`;

/** Exists only if the installed Node cannot run the sources. npm puts its folder first on the `PATH` of scripts. */
export const FALLBACK_NODE = fileURLToPath(
  new URL(`../../../node_modules/.bin/node${process.platform === 'win32' ? '.exe' : ''}`, import.meta.url),
);

/** Tests a Node's `process`. Some distributions build Node without type stripping. */
export function runsSources({ versions, features }) {
  const [major, minor] = versions.node.split('.').map(Number);
  return (major > MAJOR_MIN || (major === MAJOR_MIN && minor >= MINOR_MIN)) && Boolean(features.typescript);
}
