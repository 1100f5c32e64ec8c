import type { LucideIcon } from '@lucide/svelte';
import type { Restricted } from '../../context/access.ts';

export interface MenuItem extends Restricted {
  readonly id: string;
  readonly label: string;
  readonly icon?: LucideIcon;
  /** The shortcut key. */
  readonly key?: string | undefined;
  /** A line separates this item from the previous one. */
  readonly startsGroup?: boolean;
  readonly run: () => void;
}

export type OptionalItems = readonly (MenuItem | false | undefined)[];

export function present(items: OptionalItems): readonly MenuItem[] {
  return items.filter((item) => item !== false && item !== undefined);
}
