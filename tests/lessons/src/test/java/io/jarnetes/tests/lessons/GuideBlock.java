package io.jarnetes.tests.lessons;

import io.jarnetes.tests.support.labs.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A fenced block of a guide.
 *
 * @param fence the opening line, with its indentation and language
 */
record GuideBlock(String fence, String text) {

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^([ >]*(```++|~~~)\\V*)\\R(.*?)^[ >]*\\2");
    private static final Pattern FILE_NAME = Pattern.compile("\\A(?:#|//) (\\S+)\\R");

    static List<GuideBlock> of(Guide guide) throws IOException {
        return BLOCK.matcher(Files.readString(guide.file()))
                .results()
                .map(block -> new GuideBlock(block.group(1), block.group(3)))
                .toList();
    }

    boolean is(String language) {
        return fence.equals("```" + language);
    }

    /**
     * A YAML or Java file that the reader saves has its name in a comment on the first line, and a
     * Markdown file after the language.
     */
    Optional<String> fileName() {
        if (fence.matches("`+markdown \\S+")) {
            return Optional.of(fence.substring(fence.indexOf(' ') + 1));
        }
        return is("yaml") || is("java")
                ? FILE_NAME.matcher(text).results().map(name -> name.group(1)).findFirst()
                : Optional.empty();
    }
}
