import { h } from "preact";
import { t } from "../core/language.js";
import { Icon } from "../ui/icon.js";
import { Doubts, estimated } from "./salvage.js";

/** @param {Api.Write} write one revision can write several keys */
export function writeId(write) {
  return `${write.revision} ${write.key}`;
}

/** @param {Api.Write} write */
export function titleOf({ object, key }) {
  return object ? `${object.kind} ${object.name}` : key;
}

/** @param {Api.Write} write */
export function authorOf({ author }) {
  const what = author.name || t(`lane.${author.lane}`);
  // `registry history` has only the name. The request may say more.
  if (!what.startsWith(author.caller)) return `${author.caller} (${what})`;
  return author.inferred ? t("inferred", { what }) : what;
}

/** @param {Api.Write} write */
export function isMinor({ noise, object }) {
  return noise || object?.kind === "Event";
}

/**
 * The sign of a write: hollow for Events and leases, and dashed if its author is inferred.
 *
 * @param {{ write: Api.Write }} props
 */
export function Mark({ write }) {
  const { event, author } = write;
  return h(
    "span",
    {
      class: `mark lane-${author.lane}`,
      role: "img",
      "aria-label": t(`event.${event}`),
      "data-minor": isMinor(write),
      "data-inferred": author.inferred,
    },
    h(Icon, { name: event }),
  );
}

/** @param {{ write: Api.Write, href: string, current: boolean, children?: Children }} props */
export function WriteRow({ write, href, current, children }) {
  return h(
    "a",
    { class: `row write lane-${write.author.lane}`, href, "aria-current": current },
    h("span", { class: "number" }, estimated(write.revision, write)),
    h(Mark, { write }),
    h(
      "span",
      { class: "grow clip" },
      children,
      h("span", { class: "muted" }, " ", write.note ?? write.changed.join(", ")),
    ),
    h(Doubts, { salvage: write.salvage, brief: true }),
    h("span", { class: "author clip", title: authorOf(write) }, authorOf(write)),
  );
}
