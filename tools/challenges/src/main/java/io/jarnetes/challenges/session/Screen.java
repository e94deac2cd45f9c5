package io.jarnetes.challenges.session;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.console.lessons.Language;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Standard output, in the student's language and with commands as the student types them. */
public final class Screen {

    private final Invocation invocation;
    private final Language language;

    public Screen(Invocation invocation, Language language) {
        this.invocation = invocation;
        this.language = language;
    }

    /** The language of the shell's locale, or without one, that of the system. */
    public static Language languageOf(Map<String, String> env, Locale system) {
        // Our launchers replace LC_ALL if it isn't UTF-8, and pass the caller's on as "=VALUE".
        String all =
                env.containsKey("JARNETES_CALLERS_LC_ALL") ? "JARNETES_CALLERS_LC_ALL" : "LC_ALL";
        String locale =
                Stream.of(all, "LC_MESSAGES", "LANG")
                        .map(name -> env.getOrDefault(name, "").replace("=", ""))
                        .filter(value -> !value.isEmpty())
                        .findFirst()
                        .orElse(system.getLanguage());
        return locale.startsWith("zh") ? Language.CHINESE : Language.ENGLISH;
    }

    Language language() {
        return language;
    }

    void line(String text) {
        PrintStream out = invocation.out();
        // Without a locale, Java would print Chinese as question marks.
        if (out.charset().equals(StandardCharsets.US_ASCII)) {
            out.writeBytes((text + "\n").getBytes(StandardCharsets.UTF_8));
        } else {
            out.print(text + "\n");
        }
        out.flush();
    }

    void say(String english, String chinese, Object... values) {
        line(String.format(Locale.ROOT, language.choose(english, chinese), values));
    }

    void title(Attempt attempt) {
        title(attempt.name(), attempt.summary().title());
    }

    void title(String name, Text text) {
        String title = name + ": " + text.in(language);
        line((Terminal.highlights(invocation) ? "\u001b[1m" + title + "\u001b[0m" : title) + "\n");
    }

    void markdown(Text text) {
        String name = CommandName.of(invocation.env()).fromAnyFolder(ShellSyntax.current());
        line(
                new PlainMarkdown(new CommandName(name), Terminal.width(invocation))
                        .render(text.in(language)));
    }

    /** A command of {@code jarnetes challenge}. */
    String command(String verb, List<String> words) {
        // Finding the shell takes time, which a check can't spare.
        String rest =
                words.stream().allMatch(word -> word.matches("[\\w-]+"))
                        ? String.join(" ", words)
                        : ShellSyntax.current().line(words);
        return (CommandName.of(invocation.env()).text() + " challenge " + verb + " " + rest)
                .strip();
    }
}
