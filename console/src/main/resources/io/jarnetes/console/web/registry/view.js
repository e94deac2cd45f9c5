import { h } from "preact";
import { t } from "../core/language.js";
import { positive } from "../core/route.js";
import { Empty } from "../ui/states.js";
import { KeyPanel } from "./key-panel.js";
import { Slider } from "./slider.js";
import { TreePanel } from "./tree.js";

/**
 * Its address has `key`, `prefix`, `rev`, `q`, `deleted`, `tab` and `fields`.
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
      { class: "panel", "aria-label": t("value") },
      params.key
        ? h(KeyPanel, { ...props, key: params.key })
        : h(Empty, { icon: "registry", title: t("chooseKey") }, t("chooseKeyAdvice")),
    ),
  );
}
