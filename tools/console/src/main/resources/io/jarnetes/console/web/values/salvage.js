import { Fragment, h } from "preact";
import { t } from "../core/language.js";
import { Badge } from "../ui/controls.js";
import { Notice } from "../ui/states.js";

const DOUBTS = /** @type {const} */ (["uncertain", "mayBeOutdated", "mayBeDeleted"]);

/**
 * A revision, with a tilde if it is an estimate.
 *
 * @param {number} number
 * @param {{ salvage: Api.Marks | null } | undefined} owner
 */
export function estimated(number, owner) {
  return owner?.salvage?.revisionKnown === false ? `~${number}` : number;
}

/** @param {{ salvage: Api.Marks | null, brief?: boolean }} props a row has room for one badge */
export function Doubts({ salvage, brief }) {
  const doubts = DOUBTS.filter((doubt) => salvage?.[doubt]).slice(0, brief ? 1 : undefined);
  return h(
    Fragment,
    null,
    doubts.map((doubt) => h(Badge, { tone: "warn" }, t(`salvage.${doubt}`))),
  );
}

/** @param {{ lines: string[] }} props */
export function SalvageReport({ lines }) {
  return h(
    Notice,
    { tone: "warn" },
    h(
      "details",
      null,
      h("summary", null, t("salvage.report")),
      lines.map((line) => h("div", { lang: "en" }, line)),
    ),
  );
}
