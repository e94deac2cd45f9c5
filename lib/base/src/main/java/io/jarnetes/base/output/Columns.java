package io.jarnetes.base.output;

import java.util.List;

/** Formats rows in columns, three spaces apart, as kubectl does. */
public final class Columns {

    private static final int GAP = 3;
    private static final String CUT = "...";

    private Columns() {}

    /**
     * @param width of the terminal; longer lines are cut and end with dots
     */
    public static String text(List<List<String>> rows, int width) {
        int columns = rows.isEmpty() ? 0 : rows.get(0).size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                String cell = row.get(i);
                line.append(cell).append(" ".repeat(widths[i] - cell.length() + GAP));
            }
            text.append(cut(line.toString().stripTrailing(), width)).append('\n');
        }
        return text.toString();
    }

    private static String cut(String line, int width) {
        if (line.length() <= width) {
            return line;
        }
        return width <= CUT.length()
                ? line.substring(0, width)
                : line.substring(0, width - CUT.length()) + CUT;
    }
}
