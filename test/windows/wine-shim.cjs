// Wine reports a file's modification time as its creation time. Report none, as some file systems do.
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');

function withoutCreationTime(stats) {
  if (typeof stats?.birthtimeNs === 'bigint') stats.birthtimeNs = 0n;
  return stats;
}

for (const name of ['stat', 'lstat']) {
  const sync = fs[`${name}Sync`];
  const promised = fs.promises[name];
  fs[`${name}Sync`] = (...args) => withoutCreationTime(sync(...args));
  fs.promises[name] = (...args) => promised(...args).then(withoutCreationTime);
}

// Wine stores an alternate data stream as a visible file. Refuse the Mark of the Web, as FAT does.
const { writeFile } = fs.promises;
fs.promises.writeFile = (path, ...rest) =>
  String(path).endsWith(':Zone.Identifier')
    ? Promise.reject(new Error('Wine has no streams'))
    : writeFile(path, ...rest);
syncBuiltinESMExports();
