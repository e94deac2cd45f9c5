import { Fragment, h } from "preact";
import { t } from "../core/language.js";
import { currentRoute, link } from "../core/route.js";
import { Icon } from "./icon.js";

/** @import { IconName } from "./icon.js" */

const EXPLAINED = /** @type {const} */ (["compacted", "future-revision", "not-found"]);

/** @param {{ icon: IconName, title: string, children?: Children }} props */
export function Empty({ icon, title, children }) {
  return h("div", { class: "empty" }, h(Icon, { name: icon }), h("h2", null, title), children);
}

/** @param {{ tone?: "plain" | "warn" | "bad", action?: Children, children?: Children }} props */
export function Notice({ tone = "plain", action, children }) {
  return h(
    "div",
    { class: `notice ${tone}` },
    h(Icon, { name: tone === "plain" ? "info" : "warning" }),
    h("span", { class: "grow" }, children),
    action,
  );
}

/** @param {{ error: import("../core/api.js").ApiError }} props */
function Failure({ error }) {
  const code = EXPLAINED.find((known) => known === error.code);
  return h(
    Empty,
    { icon: "warning", title: t(code ? `error.${code}` : "failed") },
    h("p", null, error.message),
    error.temporary
      ? t("retrying")
      : h("a", { class: "button", href: link(currentRoute().view) }, t("startOver")),
  );
}

/**
 * Shows a query's answer, or why there is none.
 *
 * @template T
 * @param {import("../core/query.js").Result<T>} result
 * @param {(data: T) => Children} show
 */
export function whenLoaded({ data, error }, show) {
  // While the console is away, the last answer stays, below the page's own warning.
  if (error && !(data && error.code === "offline")) return h(Failure, { error });
  return data ? h(Fragment, null, show(data)) : h("p", { class: "loading" }, t("loading"));
}
