/** A lint rule that keeps the order of an engine's steps in a few visible lists. */
const WRAPPERS = [
  'ObjectExpression:has(> SpreadElement) > Property[key.name="execute"]',
  'Property[key.name="execute"][value.params.length=1]:has(CallExpression[callee.property.name="execute"])',
  'CallExpression[callee.property.name="assign"] > ObjectExpression > Property[key.name="execute"]',
  'AssignmentExpression[left.property.name="execute"]',
  'ImportSpecifier[imported.name="withSteps"]',
];

const noWrapper = {
  meta: {
    type: 'problem',
    schema: [],
    messages: { wrapper: 'Use an option of openKeys, or add a step to WRITE_STEPS.' },
  },
  create: (context) => ({ [WRAPPERS.join(', ')]: (node) => context.report({ node, messageId: 'wrapper' }) }),
};

export default { meta: { name: 'engine' }, rules: { 'no-wrapper': noWrapper } };
