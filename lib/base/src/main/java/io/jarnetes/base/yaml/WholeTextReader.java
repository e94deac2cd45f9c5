package io.jarnetes.base.yaml;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Gives SnakeYAML's scanner a text that is in memory already. Its own reader copies the current
 * token after every 1,024 characters, which takes quadratic time for long values.
 */
final class WholeTextReader extends StreamReader {
    private final int[] text;
    private int index;
    private int line;
    private int column;

    /** Takes code points that {@link Characters} has checked. */
    WholeTextReader(int[] text) {
        super("");
        this.text = text;
    }

    @Override
    public Mark getMark() {
        return new Mark("", index, line, column, text, index);
    }

    @Override
    public void forward(int length) {
        for (int i = 0; i < length && index < text.length; i++) {
            int c = text[index++];
            boolean loneReturn = c == '\r' && index < text.length && text[index] != '\n';
            if (loneReturn || c == '\n' || c == 0x85 || c == 0x2028 || c == 0x2029) {
                line++;
                column = 0;
            } else if (c != 0xfeff) {
                column++;
            }
        }
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public int peek(int ahead) {
        return index + ahead < text.length ? text[index + ahead] : 0;
    }

    @Override
    public String prefix(int length) {
        return new String(text, index, Math.min(length, text.length - index));
    }

    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        forward(length);
        return prefix;
    }

    @Override
    public int getIndex() {
        return index;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getColumn() {
        return column;
    }
}
