import { Fragment, h } from "preact";
import { useRef } from "preact/hooks";
import { formatMillis, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { link } from "../core/route.js";
import { Facts, Tabs } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Empty, whenLoaded } from "../ui/states.js";
import { Difference } from "../values/difference.js";
import { Mark, authorOf, titleOf } from "../values/writes.js";

/** Slow followers and watchers add steps after the write is done. */
const WAY_MILLIS = 1500;

/** @param {{ write: Api.Write, tab?: string, info: Api.Info }} props */
export function WritePanel({ write, tab, info: { readOnly } }) {
  const { key, revision, owner, author } = write;
  const registry = link("registry", {
    key,
    rev: revision,
    deleted: write.event === "deleted" ? 1 : null,
  });
  return h(
    Fragment,
    null,
    h(
      "div",
      { class: "panel-head" },
      h(
        "div",
        { class: "line" },
        h(Mark, { write }),
        h("h1", { class: "grow clip", title: key }, titleOf(write)),
      ),
      h(Facts, {
        facts: [
          [t("revision"), h("a", { href: registry, title: t("toRegistry") }, revision)],
          [t("author"), h("span", { title: t(`evidence.${author.evidence}`) }, authorOf(write))],
          ["Namespace", !owner && write.object?.namespace],
          [t("owner"), owner && `${owner.kind} ${owner.name}`],
        ],
      }),
    ),
    h(Tabs, {
      tabs: { diff: t("difference"), way: t("way") },
      current: tab === "way" ? tab : "diff",
    }),
    tab === "way" ? h(Way, { write }) : h(Difference, { params: { key, to: revision }, readOnly }),
  );
}

/** @param {{ write: Api.Write }} props */
function Way({ write: { revision } }) {
  const result = useQuery("way", { revision }, { everyMillis: WAY_MILLIS });
  // The server forgets old ways, perhaps while a teacher is still explaining this one.
  const fullest = useRef(result.data);
  if (result.data && result.data.steps.length >= (fullest.current?.steps.length ?? 0))
    fullest.current = result.data;
  return whenLoaded(
    { ...result, data: fullest.current },
    ({ reason, steps, index, term, leader, totalMillis }) => {
      if (reason) return h(Empty, { icon: "clock", title: t("noWay") }, t(`way.${reason}`));
      const end = steps.at(-1)?.millis || 1;
      return h(
        "div",
        { class: "scroll", tabIndex: 0 },
        h(
          "p",
          { class: "caption" },
          t("waySummary", { index, term, leader, total: formatMillis(totalMillis ?? end) }),
        ),
        h(
          "ol",
          { class: "way" },
          steps.map((step, at) =>
            h(Step, { step, leader, end, begin: steps[at - 1]?.millis ?? 0 }),
          ),
        ),
      );
    },
  );
}

/** @param {{ step: Api.Step, leader: string | null, begin: number, end: number }} props */
function Step({ step: { step, who, peer, count, millis, inferred }, leader, begin, end }) {
  const what = t(`step.${step}`, { peer: peer?.replace(/^system:(kube-)?/, ""), count });
  const server = who === "kube-apiserver";
  const style = { left: `${(100 * begin) / end}%`, width: `${(100 * (millis - begin)) / end}%` };
  return h(
    "li",
    { class: server ? "lane-apiserver" : who === leader ? "accent" : "plain" },
    h(
      "strong",
      { class: "clip" },
      server ? t("lane.apiserver") : who,
      " ",
      who === leader && h(Icon, { name: "crown" }),
    ),
    h("span", null, inferred ? t("inferred", { what }) : what),
    h("span", { class: "span" }, h("span", { style })),
    h("span", { class: "number" }, formatMillis(millis)),
  );
}
