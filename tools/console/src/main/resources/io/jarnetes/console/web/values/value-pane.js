import { h } from "preact";
import { useState } from "preact/hooks";
import { t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { Notice, whenLoaded } from "../ui/states.js";

/** @typedef {"registry/object" | "registry/raw" | "registry/diff"} Path */

/**
 * @template {Path} P
 * @typedef {object} Props
 * @property {P} path
 * @property {Params} params
 * @property {boolean} readOnly
 * @property {(content: Api.Routes[P]) => Children} show
 * @property {unknown} [version]
 */

/**
 * Shows a value in one of its forms. Whether a Secret is revealed never stands in the address, so
 * no link can reveal one.
 *
 * @template {Path} P
 * @param {Props<P>} props
 */
export function useValuePane({ path, params, readOnly, show, version }) {
  const [reveal, setReveal] = useState(false);
  const [secret, setSecret] = useState(false);
  const result = useQuery(path, { ...params, reveal }, { version });
  const onClick = () => {
    setSecret(true);
    setReveal(!reveal);
  };
  const action =
    !readOnly && h("button", { class: "button", onClick }, t(reveal ? "mask" : "reveal"));
  const masked = t(readOnly ? "maskedForGood" : "masked");
  return whenLoaded(result, (content) => [
    (content.masked || secret) &&
      h(Notice, { tone: reveal ? "warn" : "plain", action }, reveal ? t("revealed") : masked),
    content.problem && h(Notice, { tone: "warn" }, t("undecodable", { problem: content.problem })),
    content.compacted && h(Notice, null, t("onlyHere")),
    content.truncated && h(Notice, null, t("truncated")),
    // Masking takes effect at once, without waiting for the server.
    !content.problem &&
      (reveal || !secret || content.masked) &&
      h("div", { class: "scroll", tabIndex: 0 }, show(content)),
  ]);
}
