/** Polyfills `Promise.withResolvers` for Electron 33. Import this before the member, libp2p or pdf.js. */
function withResolvers<T>(): PromiseWithResolvers<T> {
  let settle: Pick<PromiseWithResolvers<T>, 'resolve' | 'reject'> | undefined;
  const promise = new Promise<T>((resolve, reject) => (settle = { resolve, reject }));
  if (settle === undefined) throw new Error('a promise calls its executor at once');
  return { promise, ...settle };
}

// The type definitions are those of Node 26, where the method always exists.
const known: { withResolvers?: typeof withResolvers } = Promise;
known.withResolvers ??= withResolvers;
