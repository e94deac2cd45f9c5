import { h } from "preact";
import { t } from "../core/language.js";
import { Mark, authorOf, titleOf, writeId } from "../values/writes.js";

/** @type {Api.Lane[]} */
const ORDER = ["client", "apiserver", "controllers", "scheduler", "nodes", "etcd", "unknown"];
/** These are there before their first write, so the picture doesn't jump while it grows. */
const USUAL = ["client", "controllers", "scheduler", "nodes"];
const FEWEST_COLUMNS = 12;

/**
 * Writes from left to right, on a lane for each author. The line shows their order, not their
 * causes. Keyboards and screen readers have the same links in the list below.
 *
 * @param {{ writes: Api.Write[], chosen?: Api.Write, hrefOf: (write: Api.Write) => string }} props
 */
export function Lanes({ writes, chosen, hrefOf }) {
  const used = new Set([
    ...writes.map(({ author }) => author.lane),
    ...(writes.some(({ object }) => object) ? USUAL : []),
  ]);
  const lanes = ORDER.filter((lane) => used.has(lane));
  const rows = writes.map(({ author }) => lanes.indexOf(author.lane));
  const columns = Math.max(FEWEST_COLUMNS, writes.length);
  const d = rows
    .map((row, x) =>
      x === 0 ? `M0 ${row}` : `C${x - 0.3} ${rows[x - 1]} ${x - 0.7} ${row} ${x} ${row}`,
    )
    .join("");
  const beats = writes.map((write, x) =>
    h(
      "a",
      {
        key: writeId(write),
        class: "beat",
        style: { "--row": rows[x] },
        href: hrefOf(write),
        tabIndex: -1,
        title: `${write.revision} · ${titleOf(write)} · ${authorOf(write)}`,
        "aria-current": write === chosen,
      },
      h(Mark, { write }),
    ),
  );
  return h(
    "div",
    { class: "lanes", "aria-hidden": true },
    h(
      "ul",
      null,
      lanes.map((lane) => h("li", { class: `lane-${lane}` }, t(`lane.${lane}`))),
    ),
    h(
      "div",
      { class: "score", tabIndex: -1 },
      h(
        "div",
        { class: "beats", style: { "--columns": columns, "--rows": lanes.length } },
        h(
          "svg",
          { viewBox: `-0.5 -0.5 ${columns} ${lanes.length}`, preserveAspectRatio: "none" },
          h("path", { d }),
        ),
        beats,
      ),
    ),
  );
}
