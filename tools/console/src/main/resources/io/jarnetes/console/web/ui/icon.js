import { h } from "preact";

/**
 * @param {number} x
 * @param {number} y
 * @param {number} r
 */
const circle = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** Outlines on a grid of 20 by 20. */
export const ICONS = {
  challenge: "M4.5 18V3M4.5 3.5H16l-3 4 3 4H4.5",
  registry: "M3 4h9M5 4v12h3M5 10h3M11 10h6M11 16h6",
  ripple: `${circle(4, 10, 1.5)}M9 6a6 6 0 0 1 0 8M13.5 3a10.5 10.5 0 0 1 0 14`,
  raft: `${circle(10, 4.5, 2.5)}${circle(4, 15, 2.5)}${circle(16, 15, 2.5)}M8.5 7l-3 5.5M11.5 7l3 5.5M7 15h6`,
  lessons: "M10 5Q6 3 2 4v12q4-1 8 1 4-2 8-1V4q-4-1-8 1v12",
  check: "M4 10.5l4 4 8-9",
  cross: "M5 5l10 10M15 5L5 15",
  warning: "M10 3l8 14H2zM10 8.5v3M10 14.3v.1",
  info: `${circle(10, 10, 8)}M10 9.5V14M10 6.3v.1`,
  clock: `${circle(10, 10, 7.5)}M10 6v4l3 2`,
  lock: "M4 9h12v8H4zM7 9V6a3 3 0 0 1 6 0v3",
  search: `${circle(9, 9, 5.5)}M13 13l4 4`,
  copy: "M7 7h10v10H7zM3 13V3h10",
  link: "M8 6H6a4 4 0 0 0 0 8h2M12 6h2a4 4 0 0 1 0 8h-2M7 10h6",
  theme: "M9 3a7 7 0 1 0 8 8 6 6 0 0 1-8-8z",
  left: "M12 5l-5 5 5 5",
  right: "M8 5l5 5-5 5",
  down: "M5 8l5 5 5-5",
  key: "M5 3h6l4 4v10H5zM11 3v4h4",
  play: "M6 4l10 6-10 6z",
  pause: "M7 4v12M13 4v12",
  crown: "M4 15L2.5 6 7 9.5 10 4l3 5.5L17.5 6 16 15z",
  ring: circle(10, 10, 4.5),
  created: "M10 5v10M5 10h10",
  changed: "M4.5 11q2.5-5 5.5-1t5.5-1",
  deleted: "M5 10h10",
};

/** @typedef {keyof typeof ICONS} IconName */

/** @param {{ name: IconName }} props */
export function Icon({ name }) {
  return h(
    "svg",
    { class: "icon", viewBox: "0 0 20 20", "aria-hidden": true },
    h("path", { d: ICONS[name] }),
  );
}
