import js from "@eslint/js";

const markup = "/^(dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)$/";

export default [
  js.configs.recommended,
  {
    rules: {
      // tsc knows the globals of browsers and of Node.js.
      "no-undef": "off",
      eqeqeq: "error",
      "no-eval": "error",
      "no-shadow": "error",
      "no-var": "error",
      "prefer-const": "error",
      "max-lines": ["error", 300],
      "no-restricted-syntax": [
        "error",
        { selector: `Identifier[name=${markup}]`, message: "Keys and values must stay text." },
        { selector: "Identifier[name=waitForTimeout]", message: "Wait for a condition." },
      ],
    },
  },
];
