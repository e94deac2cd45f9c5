import { Fragment, h } from "preact";
import { useMemo } from "preact/hooks";
import { t } from "../core/language.js";
import { Notice } from "../ui/states.js";
import { useValuePane } from "./value-pane.js";

const TAGS = { "+": "ins", "-": "del", " ": "span" };

/** @param {{ params: Params, readOnly: boolean }} props */
export function Difference({ params, readOnly }) {
  return useValuePane({
    path: "registry/diff",
    params,
    readOnly,
    show: (diff) => h(Lines, { diff }),
  });
}

/** @param {{ diff: Api.Diff }} props */
function Lines({ diff: { from, to, lines } }) {
  const rows = useMemo(
    () =>
      lines.map(({ op, text }) =>
        op === "@" ? h("hr", null) : h(TAGS[op], null, `${op} ${text}`),
      ),
    [lines],
  );
  return h(
    Fragment,
    null,
    h("p", { class: "caption" }, t("between", { from, to })),
    rows.length > 0 ? h("div", { class: "code diff" }, rows) : h(Notice, null, t("noDifference")),
  );
}
