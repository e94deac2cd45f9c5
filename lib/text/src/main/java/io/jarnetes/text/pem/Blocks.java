package io.jarnetes.text.pem;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The syntax of PEM, by the rules of Go's encoding/pem. */
final class Blocks {
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "\n-----END ";
    private static final String DASHES = "-----";
    private static final int LINE_LENGTH = 64;
    private static final Pattern MARKER = Pattern.compile("(-----(?:BEGIN|END) [\\w ]*+-----)\\s*");

    private Blocks() {}

    static String write(String label, byte[] der) {
        String body = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(der);
        return BEGIN + label + DASHES + "\n" + body + END + label + DASHES + "\n";
    }

    /**
     * Gives each BEGIN and END a line of its own first. That repairs a byte order mark,
     * indentation, and files that were joined without a line break.
     */
    static List<Pem.Block> readRepaired(String text) {
        return read(MARKER.matcher(text).replaceAll("\n$1\n"));
    }

    static List<Pem.Block> read(String text) {
        List<Pem.Block> blocks = new ArrayList<>();
        int from = 0;
        for (int end = text.indexOf(END); end >= 0; end = text.indexOf(END, from)) {
            String part = text.substring(from, end + 1);
            from = end + END.length();
            // Takes the last BEGIN before this END: an earlier one has lost its own END.
            int begin = part.lastIndexOf(BEGIN);
            if (begin == 0 || part.startsWith("\n", begin - 1)) {
                Pem.Block block = block(part, begin + BEGIN.length(), line(text, from));
                if (block != null) {
                    blocks.add(block);
                    from = nextLine(text, from);
                }
            }
        }
        return blocks;
    }

    private static Pem.@Nullable Block block(String part, int labelAt, String afterEnd) {
        if (!afterEnd.endsWith(DASHES) || !line(part, labelAt).equals(afterEnd)) {
            return null;
        }
        List<String> headers = new ArrayList<>();
        int at = nextLine(part, labelAt);
        for (; line(part, at).contains(":"); at = nextLine(part, at)) {
            headers.add(line(part, at));
        }
        String base64 =
                part.substring(at)
                        .replace("\n", "")
                        .replace("\r", "")
                        .replace(" ", "")
                        .replace("\t", "");
        // Go requires padding, and a line after the headers.
        if (base64.length() % 4 != 0 || (at == part.length() && !headers.isEmpty())) {
            return null;
        }
        String label = afterEnd.substring(0, afterEnd.length() - DASHES.length());
        try {
            return new Pem.Block(label, headers, Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** The rest of a line, without its line break and the blanks before that. */
    private static String line(String text, int from) {
        int end = nextLine(text, from);
        end -= text.startsWith("\r\n", end - 2) ? 2 : text.startsWith("\n", end - 1) ? 1 : 0;
        while (end > from && (text.charAt(end - 1) == ' ' || text.charAt(end - 1) == '\t')) {
            end--;
        }
        return text.substring(from, Math.max(from, end));
    }

    private static int nextLine(String text, int from) {
        int lineFeed = text.indexOf('\n', from);
        return lineFeed < 0 ? text.length() : lineFeed + 1;
    }
}
