/** Finds the programs that the tests need. Each function throws a one-line error if it cannot. */
export { type Chromium, NO_PREPAINT, provideChromium, provideHeadlessChromium } from './chromium.ts';
export { type ElectronBinary, packDesktop, prepareForTests, provideDesktopBuild, provideElectron } from './electron.ts';
export { provideNamespaces } from './namespaces.ts';
export { provideXvfb, type Xvfb } from './xvfb.ts';
