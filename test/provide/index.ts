/** Finds or installs the programs that the tests need. Each function throws a one-line error if it cannot. */
import { provideChromium } from './chromium.ts';
import { provideElectron } from './electron.ts';
import { provideNamespaces } from './namespaces.ts';
import { provideXvfb } from './xvfb.ts';

export { type Chromium, provideChromium, provideHeadlessChromium } from './chromium.ts';
export { type ElectronBinary, provideElectron } from './electron.ts';
export { provideNamespaces } from './namespaces.ts';
export { provideNode } from './node.ts';
export { provideXvfb, type Xvfb } from './xvfb.ts';

/** Provides everything up front, so that a missing program fails the run early. */
export async function provideAll(): Promise<void> {
  await provideNamespaces();
  await provideChromium();
  const display = await provideXvfb();
  await display.stop();
  await provideElectron();
}
