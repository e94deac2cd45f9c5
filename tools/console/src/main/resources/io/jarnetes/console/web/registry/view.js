import { h } from "preact";
import { t } from "../core/language.js";
import { positive } from "../core/route.js";
import { KeyPanel } from "./key-panel.js";
import { Slider } from "./slider.js";
import { TreePanel } from "./tree.js";
import { UsagePanel } from "./usage.js";

/**
 * Its address has `key`, `prefix`, `rev`, `q`, `deleted`, `tab`, `fields` and `usage`.
 *
 * @param {ViewProps} props
 */
export function RegistryView(props) {
  const { params, state } = props;
  return h(
    "div",
    { class: "view registry" },
    h(Slider, { state, rev: positive(params.rev) }),
    h(TreePanel, props),
    h(
      "section",
      { class: "panel", "aria-label": t(params.key ? "value" : "usage") },
      params.key
        ? h(KeyPanel, { ...props, key: params.key })
        : h(UsagePanel, { detailed: Boolean(params.usage) }),
    ),
  );
}
