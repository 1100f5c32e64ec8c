import {
  Banknote,
  Calendar,
  CircleChevronDown,
  Diff,
  Hash,
  Link2,
  ListChecks,
  Paperclip,
  Sigma,
  SquareCheck,
  Type,
  User,
} from '@lucide/svelte';
import type { DeclaredKind } from '../../../../main/contract/index.ts';

export const KIND_ICONS: Readonly<Record<DeclaredKind, typeof Type>> = {
  text: Type,
  number: Hash,
  money: Banknote,
  count: Diff,
  date: Calendar,
  boolean: SquareCheck,
  choice: CircleChevronDown,
  choices: ListChecks,
  person: User,
  link: Link2,
  file: Paperclip,
  formula: Sigma,
};
