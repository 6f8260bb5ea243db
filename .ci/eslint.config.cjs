// CommonJS, because .ci/install provides these packages through NODE_PATH, which ES modules ignore.
const js = require("@eslint/js");
const globals = require("globals");

module.exports = [js.configs.recommended, { languageOptions: { globals: globals.browser } }];
