/** A second, simple statement of how Obsidian follows a link. It returns every file that Obsidian might open. */
import { posix } from 'node:path';
import type { WrittenTarget } from '../../../../../main/contract/index.ts';

export function openedBy({ kind, target }: WrittenTarget, from: string, paths: readonly string[]): readonly string[] {
  const [written = ''] = target.split('#');
  const link = (kind === 'address' ? decodeURI(written) : written).trim().toLowerCase();
  if (link === '') return [from];
  const named = (path: string) => paths.filter((one) => posix.basename(one).toLowerCase() === posix.basename(path));
  const full = posix.basename(link).includes('.') && named(link).length > 0 ? link : `${link}.md`;
  const folder = posix.dirname(`/${from}`).toLowerCase();
  const path = (/^\.\.?\//.test(full) ? posix.join(folder, full) : full).replace(/^\//, '');
  const exact = named(full).filter((one) => one.toLowerCase() === path);
  if (exact.length > 0 || full.startsWith('/')) return exact;
  const ending = named(full).filter((one) => one.toLowerCase().endsWith(path));
  const near = ending.filter((one) => `/${one.toLowerCase()}`.startsWith(folder));
  const candidates = near.length > 0 ? near : ending;
  return candidates.filter(({ length }) => candidates.every((other) => other.length >= length));
}
