/** A lint rule that keeps writes on `DataFiles`, so that nothing reaches an encrypted data folder in plain. */
const FS = '/^(node:)?fs(.promises)?$/';
const WRITES = '/^(appendFile|copyFile|cp|createWriteStream|mkdtemp|open|write|writeFile|writev|WriteStream)(Sync)?$/';
const USES = [
  `ImportDeclaration[source.value=${FS}] > ImportSpecifier[imported.name=${WRITES}]`,
  `ImportDeclaration[source.value=${FS}] > ImportNamespaceSpecifier`,
  `ImportDeclaration[source.value=${FS}] > ImportDefaultSpecifier`,
  `ImportDeclaration[source.value=${FS}] > ImportSpecifier[imported.name=promises]`,
  `ImportExpression[source.value=${FS}]`,
  'ImportSpecifier[imported.name=/^(PLAIN_FILES|replaceFileSync|tmpdir|writeDurably)$/]',
];

const noPlainWrite = {
  meta: {
    type: 'problem',
    schema: [],
    messages: { plain: 'Write through scope.files or job.files, or list this module in PLAIN_WRITERS with a reason.' },
  },
  create: (context) => ({ [USES.join(', ')]: (node) => context.report({ node, messageId: 'plain' }) }),
};

export default { meta: { name: 'disk' }, rules: { 'no-plain-write': noPlainWrite } };
