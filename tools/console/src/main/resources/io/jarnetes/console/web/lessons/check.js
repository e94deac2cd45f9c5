import { h } from "preact";
import { useState } from "preact/hooks";
import { asApiError, request } from "../core/api.js";
import { language, t } from "../core/language.js";
import { recall, remember } from "../core/storage.js";
import { Badge } from "../ui/controls.js";

/**
 * Later steps may undo what a check looks for, so a pass is remembered, with its cluster.
 *
 * @param {{ id: string, check: number, cluster: string }} props
 */
export function Check({ id, check, cluster }) {
  const name = `passed ${id} ${check}`;
  const earlier = () =>
    cluster && recall(name) === cluster ? h(Badge, { icon: "check" }, t("heldBefore")) : null;
  const [outcome, setOutcome] = useState(/** @type {Children} */ (null));

  async function onClick() {
    setOutcome(t("checking"));
    try {
      const { holds, why } = await request("lesson/check", { id, check, lang: language() });
      if (holds) remember(name, cluster);
      setOutcome(
        holds
          ? h(Badge, { tone: "good", icon: "check" }, t("holds"))
          : (earlier() ?? [h(Badge, { tone: "warn", icon: "clock" }, t("notYet")), " ", why]),
      );
    } catch (error) {
      setOutcome([
        h(Badge, { tone: "bad", icon: "warning" }, t("failed")),
        " ",
        asApiError(error).message || t("advice.offline"),
      ]);
    }
  }
  return h(
    "div",
    { class: "line check" },
    h("button", { class: "button", onClick }, t("check")),
    h("span", { class: "grow", role: "status" }, outcome ?? earlier()),
  );
}
