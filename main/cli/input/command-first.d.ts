export function commandFirst(argv: readonly string[]): readonly string[];
