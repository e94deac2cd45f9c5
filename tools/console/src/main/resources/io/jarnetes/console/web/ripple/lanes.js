import { h } from "preact";
import { t } from "../core/language.js";
import { Mark, authorOf, isMinor, titleOf, writeId } from "../values/writes.js";

/** @type {Api.Lane[]} */
const ORDER = ["client", "apiserver", "controllers", "scheduler", "nodes", "etcd", "unknown"];
/** These are there before their first write, so the picture doesn't jump while it grows. */
const USUAL = ["client", "controllers", "scheduler", "nodes"];
const FEWEST_COLUMNS = 24;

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
  let taken = 0;
  const places = writes.map((write) => {
    const span = isMinor(write) ? 1 : 2;
    taken += span;
    return { write, span, x: taken - span / 2, y: lanes.indexOf(write.author.lane) };
  });
  const columns = Math.max(FEWEST_COLUMNS, taken);
  const d = curveThrough(places);
  const beats = places.map((place) =>
    h(Beat, {
      ...place,
      key: writeId(place.write),
      href: hrefOf(place.write),
      current: place.write === chosen,
    }),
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
          { viewBox: `0 -0.5 ${columns} ${lanes.length}`, preserveAspectRatio: "none" },
          h("path", { d }),
        ),
        beats,
      ),
    ),
  );
}

/** @param {{ x: number, y: number }[]} points */
function curveThrough(points) {
  return points
    .map(({ x, y }, index) => {
      const before = points[index - 1];
      return before ? `C${x} ${before.y} ${before.x} ${y} ${x} ${y}` : `M${x} ${y}`;
    })
    .join("");
}

/** @param {{ write: Api.Write, span: number, y: number, href: string, current: boolean }} props */
function Beat({ write, span, y, href, current }) {
  const title = `${write.revision} · ${titleOf(write)} · ${authorOf(write)}`;
  const style = { "--row": y, "--span": span };
  return h(
    "a",
    { class: "beat", style, href, title, tabIndex: -1, "aria-current": current },
    h(Mark, { write }),
  );
}
