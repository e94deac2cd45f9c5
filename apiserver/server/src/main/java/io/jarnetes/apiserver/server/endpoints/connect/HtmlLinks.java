package io.jarnetes.apiserver.server.endpoints.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A page whose links are rewritten while it is read. All other bytes stay as they are, in any
 * encoding that includes ASCII. Only one link at a time is held in memory.
 */
final class HtmlLinks extends InputStream {

    private static final int BUFFER_BYTES = 16 * 1024;

    /** Only the beginning of a link changes, so the rest of a longer one is passed on. */
    private static final int MAX_LINK_BYTES = 2048;

    /** Longer than all names that matter here. */
    private static final int MAX_NAME_BYTES = 16;

    /** The attributes that hold a URL, with their elements. */
    private static final Map<String, Set<String>> LINKS =
            Map.ofEntries(
                    Map.entry("action", Set.of("form")),
                    Map.entry("background", Set.of("body")),
                    Map.entry("cite", Set.of("blockquote", "del", "ins", "q")),
                    Map.entry("classid", Set.of("object")),
                    Map.entry("codebase", Set.of("applet", "object")),
                    Map.entry("data", Set.of("object")),
                    Map.entry("formaction", Set.of("button", "input")),
                    Map.entry("href", Set.of("a", "area", "base", "link")),
                    Map.entry("icon", Set.of("command")),
                    Map.entry("longdesc", Set.of("frame", "iframe", "img")),
                    Map.entry("manifest", Set.of("html")),
                    Map.entry("poster", Set.of("video")),
                    Map.entry("profile", Set.of("head")),
                    Map.entry(
                            "src",
                            Set.of(
                                    "audio", "embed", "frame", "iframe", "img", "input", "script",
                                    "source", "video")),
                    Map.entry("usemap", Set.of("img", "input", "object")));

    /** Elements whose content is text, even where it looks like tags. */
    private static final Set<String> RAW =
            Set.of(
                    "iframe",
                    "noembed",
                    "noframes",
                    "noscript",
                    "script",
                    "style",
                    "textarea",
                    "title",
                    "xmp");

    private enum State {
        TEXT,
        ELEMENT,
        ATTRIBUTE,
        AFTER_ATTRIBUTE,
        BEFORE_VALUE,
        VALUE,
        /** In a comment or a raw element. */
        SKIPPING
    }

    private final InputStream page;
    private final UnaryOperator<String> rewrite;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final StringBuilder output = new StringBuilder();
    private InputStream ready = InputStream.nullInputStream();

    private State state = State.TEXT;
    private String element = "";
    private String attribute = "";

    /** The quote around the value, or a blank for none. */
    private char quote;

    /** The value so far, if it is a link. */
    private @Nullable StringBuilder link;

    /** The text that ends the skipping, and the last bytes that were skipped. */
    private String ending = "";

    private final StringBuilder skipped = new StringBuilder();

    HtmlLinks(InputStream page, UnaryOperator<String> rewrite) {
        this.page = page;
        this.rewrite = rewrite;
    }

    @Override
    public int read() throws IOException {
        return fill() ? ready.read() : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : fill() ? ready.read(bytes, offset, length) : -1;
    }

    private boolean fill() throws IOException {
        for (int read = 0; read >= 0 && ready.available() == 0; ) {
            read = page.read(buffer);
            for (int i = 0; i < read; i++) {
                take((char) (buffer[i] & 0xff));
            }
            if (read < 0) {
                endLink();
            }
            ready = new ByteArrayInputStream(output.toString().getBytes(ISO_8859_1));
            output.setLength(0);
        }
        return ready.available() > 0;
    }

    private void take(char c) {
        boolean opensValue = state == State.BEFORE_VALUE && (c == '"' || c == '\'');
        state =
                switch (state) {
                    case TEXT -> inText(c);
                    case ELEMENT -> inElement(c);
                    case ATTRIBUTE, AFTER_ATTRIBUTE -> inAttribute(c);
                    case BEFORE_VALUE ->
                            c <= ' '
                                    ? state
                                    : c == '>' ? endTag() : beginValue(opensValue ? c : ' ');
                    case VALUE -> inValue(c);
                    case SKIPPING -> skipping(c);
                };
        (link == null || opensValue ? output : link).append(c);
    }

    private State inText(char c) {
        element = "";
        attribute = "";
        return c == '<' ? State.ELEMENT : State.TEXT;
    }

    private State inElement(char c) {
        if (element.isEmpty() && !Character.isLetter(c) && c != '!') {
            return inText(c);
        }
        if (c <= ' ' || c == '/' || c == '>') {
            return inAttribute(c);
        }
        element = longer(element, c);
        return element.equals("!--") ? skipTo("-->") : State.ELEMENT;
    }

    private State inAttribute(char c) {
        if (c == '>') {
            return endTag();
        }
        if (c == '=') {
            return State.BEFORE_VALUE;
        }
        if (c <= ' ' || c == '/') {
            return State.AFTER_ATTRIBUTE;
        }
        attribute = longer(state == State.ATTRIBUTE ? attribute : "", c);
        return State.ATTRIBUTE;
    }

    private static String longer(String name, char c) {
        return name.length() < MAX_NAME_BYTES ? name + Character.toLowerCase(c) : name;
    }

    private State beginValue(char opening) {
        quote = opening;
        link =
                LINKS.getOrDefault(attribute, Set.of()).contains(element)
                        ? new StringBuilder()
                        : null;
        attribute = "";
        return State.VALUE;
    }

    private State inValue(char c) {
        boolean ends = quote == ' ' ? c <= ' ' || c == '>' : c == quote;
        if (ends || (link != null && link.length() == MAX_LINK_BYTES)) {
            endLink();
        }
        return !ends ? State.VALUE : c == '>' ? endTag() : State.AFTER_ATTRIBUTE;
    }

    private void endLink() {
        if (link != null) {
            output.append(rewrite.apply(link.toString()));
            link = null;
        }
    }

    private State endTag() {
        return RAW.contains(element) ? skipTo("</" + element) : State.TEXT;
    }

    private State skipTo(String text) {
        ending = text;
        skipped.setLength(0);
        return State.SKIPPING;
    }

    private State skipping(char c) {
        if (skipped.append(Character.toLowerCase(c)).length() > ending.length()) {
            skipped.deleteCharAt(0);
        }
        return ending.contentEquals(skipped) ? State.TEXT : State.SKIPPING;
    }

    @Override
    public void close() throws IOException {
        page.close();
    }
}
