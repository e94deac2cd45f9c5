import { h } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { language, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { link } from "../core/route.js";
import { moveByArrows } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Notice, whenLoaded } from "../ui/states.js";
import { showNode } from "./markup.js";

const INTRODUCTION = "README";

/**
 * Its address has the lesson's `id`, and `at`, the anchor of a heading.
 *
 * @param {ViewProps} props
 */
export function LessonsView({ params: { id = INTRODUCTION, at }, info, state: { cluster } }) {
  const lang = language();
  const result = useQuery("lessons", { lang });
  return whenLoaded(result, ({ lessons }) => {
    const all = [{ id: INTRODUCTION, number: null, title: t("introduction") }, ...lessons];
    const rows = all.map((lesson) =>
      h(
        "a",
        {
          class: "row",
          href: link("lessons", { id: lesson.id }),
          "aria-current": lesson.id === id,
        },
        h("span", { class: "number" }, lesson.number ?? h(Icon, { name: "info" })),
        lesson.title,
      ),
    );
    const next = all[all.findIndex((lesson) => lesson.id === id) + 1];
    return h(
      "div",
      { class: "view lessons" },
      h(
        "nav",
        { class: "panel", "aria-label": t("view.lessons") },
        h("div", { class: "scroll list", onKeyDown: moveByArrows }, rows),
      ),
      h(
        "div",
        { class: "panel" },
        info.source.kind === "snapshot" && h(Notice, null, t("noChecks")),
        h(Lesson, { key: `${id} ${lang}`, id, lang, at, cluster, next }),
      ),
    );
  });
}

/** @param {string} heading as links to Markdown files name it */
function anchorOf(heading) {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

/**
 * How far each lesson was scrolled, for a student who comes back from another view.
 *
 * @type {Map<string, number>}
 */
const positions = new Map();

/** @param {{ id: string, lang: string, at?: string, cluster: string, next?: Api.Lesson }} props */
function Lesson({ id, lang, at, cluster, next }) {
  const result = useQuery("lesson", { id, lang });
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null));
  const body = useMemo(
    () => result.data?.body.map((node) => showNode(node, { id, cluster })),
    [result.data, cluster],
  );
  useLayoutEffect(() => {
    const headings = [...(ref.current?.querySelectorAll("h2, h3, h4") ?? [])];
    const asked = headings.find(({ textContent }) => anchorOf(textContent ?? "") === at);
    if (asked) asked.scrollIntoView();
    else ref.current?.scroll(0, positions.get(id) ?? 0);
  }, [result.data, at]);
  const onScroll = () => positions.set(id, ref.current?.scrollTop ?? 0);
  return whenLoaded(result, ({ number, title }) =>
    h(
      "div",
      { class: "scroll", tabIndex: 0, ref, onScroll },
      h(
        "article",
        { class: "lesson" },
        h("h1", null, number ? `${number}. ${title}` : title),
        body,
        next &&
          h(
            "a",
            { class: "button primary", href: link("lessons", { id: next.id }) },
            t("nextLesson", { title: next.title }),
          ),
      ),
    ),
  );
}
