/** ESLint rules that keep the texts of the window and the desktop app in catalogues. */

/** A capitalized word, two words in a row, or a word beside a space at the edge of a template's text. */
const PROSE = /^\P{L}*\p{Lu}\p{Ll}+(?![\w+/=-])|\p{L}{2} \p{L}+|\p{L} \p{L}{2}|^[,.]? \p{Ll}{2,}|^\p{Ll}{2,} $/u;
const PRODUCT_NAME = /^\P{L}*Ringleaf\P{L}*$/u;
const KEY_NAME = /^(?:Enter|Escape|Tab|Backspace|Delete|Home|End|Shift|Control|Alt|Meta|Mod|Ctrl|Space)$/;
const CSS_OR_TYPE = /var\(--|\d(?:px|rem|em|fr)\b|^\w+\/[\w.+-]+;|\bcm-|^use strict$/;

/** Attributes and properties whose values are never shown. */
const HIDDEN =
  /^(?:class|className|style|d|viewBox|points|transform|rel|sandbox|accept|accelerator|key|mac|win|linux|testid|data-.*|aria-(?:keyshortcuts|labelledby|describedby))$/;
/** Attributes that are shown even if their value is one lowercase word. */
const SHOWN = /^(?:title|label|placeholder|alt|aria-label|aria-description)$/;
/** Functions and constructors whose arguments are never shown. */
const TECHNICAL =
  /^(?:t|rich|phrase|querySelector(?:All)?|closest|matches|matchMedia|getChild(?:ren)?|includes|has|startsWith|endsWith|theme|baseTheme|log|debug|warn|RegExp|TypeError|RangeError|invariant)$/;

const nameOf = (node) => node?.name?.name ?? node?.name ?? node?.property?.name ?? node?.value ?? '';

function isNeverShown(node) {
  for (let child = node, parent = node.parent; parent; child = parent, parent = parent.parent) {
    if (/^(?:Import|ExportAll|TSLiteralType|SvelteStyleDirective|TaggedTemplate)/.test(parent.type)) return true;
    if (parent.type === 'SwitchCase' && parent.test === child) return true;
    if (parent.type === 'BinaryExpression' && /^[!=]==$/.test(parent.operator)) return true;
    if (parent.type === 'Property' && parent.key === child) return true;
    if (/^(?:Property|SvelteAttribute)$/.test(parent.type) && HIDDEN.test(nameOf(parent.key))) return true;
    if (parent.type === 'AssignmentExpression' && HIDDEN.test(nameOf(parent.left))) return true;
    if (/^(?:Call|New)Expression$/.test(parent.type)) {
      const name = nameOf(parent.callee);
      const isMessageValue = /^(?:t|rich|phrase)$/.test(name) && parent.arguments[0] !== child;
      if (TECHNICAL.test(name) && !isMessageValue) return true;
      if (nameOf(parent.callee.object) === 'log' || nameOf(parent.callee.object) === 'console') return true;
    }
    if (/Function|Statement$/.test(parent.type)) return false;
  }
  return false;
}

const noBareText = {
  meta: { type: 'problem', schema: [], messages: { bare: 'Move "{{text}}" to messages.ts.' } },
  create(context) {
    const report = (node, text) => {
      if (PRODUCT_NAME.test(text) || isNeverShown(node)) return;
      context.report({ node, messageId: 'bare', data: { text: text.trim().replaceAll(/\s+/g, ' ').slice(0, 40) } });
    };
    const check = (node, text) => {
      if (typeof text === 'string' && PROSE.test(text) && !KEY_NAME.test(text) && !CSS_OR_TYPE.test(text))
        report(node, text);
    };
    return {
      Literal: (node) => check(node, node.value),
      TemplateElement: (node) => check(node, node.value.cooked),
      SvelteText(node) {
        if (node.parent.type !== 'SvelteStyleElement' && /\p{L}{2}/u.test(node.value)) report(node, node.value);
      },
      SvelteLiteral(node) {
        if (SHOWN.test(nameOf(node.parent.key)) && /\p{L}{2}/u.test(node.value)) report(node, node.value);
        else check(node, node.value);
      },
    };
  },
};

const noTextOnImport = {
  meta: {
    type: 'problem',
    schema: [],
    messages: { early: 'The language is not known on import. Call t() in a function.' },
  },
  create: (context) => ({
    'CallExpression[callee.name="t"]'(node) {
      const isLazy = context.sourceCode.getAncestors(node).some((parent) => {
        if (parent.type === 'SvelteScriptElement')
          return !parent.startTag.attributes.some(({ key }) => nameOf(key) === 'module');
        return /Function|^PropertyDefinition$|^Svelte/.test(parent.type);
      });
      if (!isLazy) context.report({ node, messageId: 'early' });
    },
  }),
};

export default {
  meta: { name: 'ringleaf' },
  rules: { 'no-bare-text': noBareText, 'no-text-on-import': noTextOnImport },
};
