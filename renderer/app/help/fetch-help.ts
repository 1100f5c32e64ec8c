import {
  fileOfPage,
  HELP_DIR,
  OUTLINES_FILE,
  type HelpOutline,
  type HelpPage,
} from '../../../main/shared/help-pages.ts';

export async function fetchHelpPage(page: string): Promise<HelpPage> {
  return (await fetchFile(fileOfPage(page))) as HelpPage;
}

export async function fetchOutlines(): Promise<readonly HelpOutline[]> {
  return (await fetchFile(OUTLINES_FILE)) as readonly HelpOutline[];
}

async function fetchFile(name: string): Promise<unknown> {
  const response = await fetch(`${HELP_DIR}/${name}`);
  if (!response.ok) throw new Error(`${name}: ${response.status}`);
  return await response.json();
}
