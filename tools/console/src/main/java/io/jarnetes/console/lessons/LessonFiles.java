package io.jarnetes.console.lessons;

import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** The files of {@code docs/labs} in the jar. */
final class LessonFiles {
    static final String INTRODUCTION = "README";
    static final String ID = "[0-9]{2}-[a-z0-9-]+";

    private static final Pattern LINK = Pattern.compile("]\\((" + ID + ")\\.md\\)");

    private LessonFiles() {}

    /** A jar's folders can't be listed, but the introduction links to every lesson. */
    static List<String> ids() {
        return LINK.matcher(read(INTRODUCTION + ".md"))
                .results()
                .map(link -> link.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    static String page(String id, Language language) {
        if (!id.equals(INTRODUCTION) && !ids().contains(id)) {
            throw new ConsoleException(Code.NOT_FOUND, "there is no lesson \"" + id + "\"");
        }
        return read(language.folder + id + ".md");
    }

    static String read(String name) {
        try (InputStream in = LessonFiles.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new ConsoleException(
                        Code.ABSENT, "this jar was built without docs/labs/" + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
