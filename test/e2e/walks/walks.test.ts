// @needs browser
/**
 * Walks the main path of each feature in `docs/guide`. The subjects are modules of this one test file, so that they
 * share a process, a browser and a team. `--test-name-pattern` runs any walk alone.
 */
import './merging.ts';
import './notes.ts';
import './tables.ts';
import './data.ts';
import './window.ts';
import './team.ts';
