package io.jarnetes.tests.architecture;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** The links of a Markdown text, and the anchors that GitHub gives to its headings. */
final class MarkdownPage {

    private static final Pattern HTML_LINK = Pattern.compile("\\b(?:href|src)=\"([^\"]*)\"");

    /** GitHub keeps the letters and digits of all scripts, underscores, hyphens and spaces. */
    private static final Pattern DROPPED = Pattern.compile("[^\\p{L}\\p{M}\\p{N}\\p{Pc} -]");

    private final List<String> links = new ArrayList<>();
    private final Set<String> anchors = new HashSet<>();

    MarkdownPage(String markdown) {
        visit(Parser.builder().build().parse(markdown));
    }

    List<String> links() {
        return links;
    }

    Set<String> anchors() {
        return anchors;
    }

    private void visit(Node node) {
        switch (node) {
            case Link link -> links.add(link.getDestination());
            case Image image -> links.add(image.getDestination());
            case HtmlInline html -> addHtmlLinks(html.getLiteral());
            case HtmlBlock html -> addHtmlLinks(html.getLiteral());
            case Heading heading -> addAnchor(text(heading));
            default -> {}
        }
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            visit(child);
        }
    }

    private void addHtmlLinks(String html) {
        HTML_LINK.matcher(html).results().forEach(found -> links.add(found.group(1)));
    }

    /** A repeated heading gets the suffixes -1, -2 and so on. */
    private void addAnchor(String heading) {
        String base =
                DROPPED.matcher(heading.toLowerCase(Locale.ROOT)).replaceAll("").replace(' ', '-');
        String anchor = base;
        for (int repeat = 1; !anchors.add(anchor); repeat++) {
            anchor = base + "-" + repeat;
        }
    }

    private static String text(Node node) {
        StringBuilder text = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            text.append(
                    switch (child) {
                        case Text plain -> plain.getLiteral();
                        case Code code -> code.getLiteral();
                        default -> text(child);
                    });
        }
        return text.toString();
    }
}
