import { h } from "preact";
import { useMemo } from "preact/hooks";

/** Longer texts are shown without colours, which would cost three elements for each line. */
const COLOURED_LINES = 2000;
const BYTES_PER_ROW = 16;

/** @param {{ text: string, yaml: boolean }} props */
export function Code({ text, yaml }) {
  return useMemo(() => {
    const lines = text.split(/(?<=\n)/, COLOURED_LINES);
    return h(
      "pre",
      { class: "code" },
      yaml && lines.length < COLOURED_LINES ? lines.map(colourField) : text,
    );
  }, [text, yaml]);
}

/** @param {string} line */
function colourField(line) {
  const field = /^ *(- )?[\w./:-]+:(?=\s|$)/.exec(line)?.[0];
  return field ? [h("span", { class: "field" }, field), line.slice(field.length)] : line;
}

/** @param {{ base64: string }} props */
export function HexDump({ base64 }) {
  return useMemo(() => {
    const bytes = atob(base64);
    const rows = [];
    for (let offset = 0; offset < bytes.length; offset += BYTES_PER_ROW) {
      const row = bytes.slice(offset, offset + BYTES_PER_ROW);
      const digits = [...row].map((byte) => hex(byte.charCodeAt(0), 2)).join(" ");
      rows.push(
        `${hex(offset, 4)}  ${digits.padEnd(3 * BYTES_PER_ROW)} `,
        h("span", { class: "field" }, `${row.replace(/[^ -~]/g, ".")}\n`),
      );
    }
    return h("pre", { class: "code hex" }, rows);
  }, [base64]);
}

/**
 * @param {number} value
 * @param {number} digits
 */
function hex(value, digits) {
  return value.toString(16).padStart(digits, "0");
}
