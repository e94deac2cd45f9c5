import { Fragment, h } from "preact";
import { useMemo } from "preact/hooks";
import { t } from "../core/language.js";
import { Notice } from "../ui/states.js";
import { useValuePane } from "./value-pane.js";

const TAGS = { "+": "ins", "-": "del", " ": "span" };
const LAST_APPLIED = /^ *kubectl\.kubernetes\.io\/last-applied-configuration:/;

/** @param {{ params: Params, readOnly: boolean }} props */
export function Difference({ params, readOnly }) {
  return useValuePane({
    path: "registry/diff",
    params,
    readOnly,
    show: (diff) => h(Lines, { diff }),
  });
}

/**
 * kubectl's annotation repeats the whole object in one line, so its value starts folded.
 *
 * @param {Api.Diff["lines"]} lines
 */
function rowsOf(lines) {
  let foldedBelow = Infinity;
  return lines.map(({ op, text }) => {
    const indent = text.search(/\S/);
    if (indent <= foldedBelow) foldedBelow = LAST_APPLIED.test(text) ? indent : Infinity;
    if (op === "@") return h("hr", null);
    const line = `${op} ${text}`;
    const folds = foldedBelow < Infinity && text.includes("{");
    return h(TAGS[op], null, folds ? h("details", null, h("summary", null, line)) : line);
  });
}

/** @param {{ diff: Api.Diff }} props */
function Lines({ diff: { from, to, lines } }) {
  const rows = useMemo(() => rowsOf(lines), [lines]);
  return h(
    Fragment,
    null,
    h("p", { class: "caption" }, t("between", { from, to })),
    rows.length > 0 ? h("div", { class: "code diff" }, rows) : h(Notice, null, t("noDifference")),
  );
}
