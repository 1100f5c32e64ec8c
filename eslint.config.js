/**
 * Lint rules for Svelte components, whose markup oxlint cannot parse. Results are cached by component, so a finding that
 * is caused by a changed type elsewhere appears only with an empty cache, as in CI.
 */
import tseslint from 'typescript-eslint';
import { COMMON_RULES, TEXT_RULES, WINDOW_RULES } from './oxlint.config.ts';
import ringleaf from './test/lint/text-rules.js';

// Without this hook, TypeScript rebuilds its program for every component, which triples the run time. The parser reads
// the variable on import.
process.env.SVELTE_ESLINT_PARSER_EXPERIMENTAL_TS_SYS_HOOK = '1';
const { default: svelte } = await import('eslint-plugin-svelte');

const sharedRules = Object.entries({ ...COMMON_RULES, ...WINDOW_RULES, ...TEXT_RULES }).map(([name, setting]) => [
  name.replace('typescript/', '@typescript-eslint/'),
  setting,
]);

export default [
  { ignores: ['**/*.{ts,js,cjs}'] },
  tseslint.configs.base,
  ...svelte.configs['flat/base'],
  {
    files: ['**/*.svelte'],
    plugins: { ringleaf },
    languageOptions: {
      parserOptions: {
        parser: tseslint.parser,
        projectService: true,
        extraFileExtensions: ['.svelte'],
        tsconfigRootDir: import.meta.dirname,
      },
    },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      ...Object.fromEntries(sharedRules),
      'svelte/no-at-html-tags': 'error',
      'svelte/no-dom-manipulating': 'error',
      'svelte/no-target-blank': 'error',
      'svelte/no-useless-mustaches': 'error',
      'svelte/require-each-key': 'error',
    },
  },
];
