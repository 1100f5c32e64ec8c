/** A lint rule that keeps the member on its `Clock`, so that tests can run it on virtual time. */
const TIMERS = '/^set(Timeout|Interval)$/';
const USES = [
  `CallExpression[callee.name=${TIMERS}]`,
  `MemberExpression[object.name="globalThis"][property.name=${TIMERS}]`,
  `ImportSpecifier[imported.name=${TIMERS}]`,
  'ImportSpecifier[imported.name="systemClock"]',
  'NewExpression[callee.name="Date"][arguments.length=0]',
  'MemberExpression[object.name=/^(Date|performance)$/][property.name="now"]',
  'MemberExpression[object.name="process"][property.name=/^(hrtime|uptime)$/]',
  'MemberExpression[object.name="AbortSignal"][property.name="timeout"]',
];

const noSystemTime = {
  meta: {
    type: 'problem',
    schema: [],
    messages: { system: 'Use the clock of the scope or the engine, not the time or a timer of the system.' },
  },
  create: (context) => ({ [USES.join(', ')]: (node) => context.report({ node, messageId: 'system' }) }),
};

export default { meta: { name: 'time' }, rules: { 'no-system-time': noSystemTime } };
