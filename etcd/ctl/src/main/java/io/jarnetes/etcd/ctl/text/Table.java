package io.jarnetes.etcd.ctl.text;

import io.jarnetes.etcd.access.client.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A table as olekukonko/tablewriter draws it, with centred titles and right-aligned values.
 *
 * @param header the titles
 * @param rows strings of bytes, see {@link Bytes}
 */
public record Table(List<String> header, List<List<String>> rows) {
    /**
     * The characters of the lines: corners and crossing for each rule, the rule itself, and the
     * border.
     */
    private enum Lines {
        SIGNS("+++", "+++", "+++", "-", "|"),
        BOXES("┌┬┐", "├┼┤", "└┴┘", "─", "│");

        private final String top;
        private final String middle;
        private final String bottom;
        private final String rule;
        private final String border;

        Lines(String top, String middle, String bottom, String rule, String border) {
            this.top = top;
            this.middle = middle;
            this.bottom = bottom;
            this.rule = Bytes.of(rule);
            this.border = Bytes.of(border);
        }

        String rule(String corners, int[] widths) {
            StringBuilder line = new StringBuilder(corner(corners, 0));
            for (int i = 0; i < widths.length; i++) {
                line.repeat(rule, widths[i] + 2)
                        .append(corner(corners, i + 1 == widths.length ? 2 : 1));
            }
            return line.toString();
        }

        private static String corner(String corners, int at) {
            return Bytes.of(corners.substring(at, at + 1));
        }
    }

    /**
     * The lines of the table, each ended.
     *
     * @param boxes whether to draw it like 3.7
     */
    public String text(boolean boxes) {
        Lines lines = boxes ? Lines.BOXES : Lines.SIGNS;
        List<String> titles = header.stream().map(Table::title).toList();
        int[] widths = new int[header.size()];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = width(titles.get(i));
            for (List<String> row : rows) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        List<String> all = new ArrayList<>();
        all.add(lines.rule(lines.top, widths));
        all.add(line(lines, titles, widths, true));
        all.add(lines.rule(rows.isEmpty() ? lines.bottom : lines.middle, widths));
        rows.forEach(row -> all.add(line(lines, row, widths, false)));
        if (!rows.isEmpty()) {
            all.add(lines.rule(lines.bottom, widths));
        }
        return String.join("\n", all) + "\n";
    }

    private static String title(String text) {
        return text.toUpperCase(Locale.ROOT).replace('_', ' ');
    }

    /** The width of a text on the screen: its number of characters, not of bytes. */
    private static int width(String text) {
        String characters = Bytes.text(text);
        return characters.codePointCount(0, characters.length());
    }

    private static String line(Lines lines, List<String> cells, int[] widths, boolean centered) {
        StringBuilder line = new StringBuilder(lines.border);
        for (int i = 0; i < widths.length; i++) {
            int room = widths[i] - width(cells.get(i));
            int left = centered ? room / 2 : room;
            line.append(' ')
                    .repeat(' ', left)
                    .append(cells.get(i))
                    .repeat(' ', room - left)
                    .append(' ')
                    .append(lines.border);
        }
        return line.toString();
    }
}
