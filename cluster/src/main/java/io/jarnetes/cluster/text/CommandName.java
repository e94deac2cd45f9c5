package io.jarnetes.cluster.text;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name by which the user called the program: {@code hack/run}, {@code jarnetes}, {@code java
 * -jar jarnetes.jar}. Messages and help texts show it, so that their commands work as printed.
 *
 * @param text as typed, quoted where a shell needs it
 */
public record CommandName(String text) {

    /** The environment variable in which launchers pass on their own name. */
    public static final String VARIABLE = "JARNETES_COMMAND";

    private static final String USUAL = "jarnetes";
    private static final String JAVA = "java -jar ";

    /** The code in a message begins after an opening backtick, "Usage: ", or two spaces. */
    private static final String CODE_START = "(?m)(?<=(?<![^\\s(])`|^Usage: |^ {2})(?!\\w+:|\\s)";

    /** A command calls our program only before its first quoted word, which may be the user's. */
    private static final String OUR_WORDS = "((?:\"\\$\\(|[^`'\"\\n])++)";

    private static final String OTHER_WORDS = "((?:(?<= )(?:'[^'\\n]*'|\"[^\"\\n]*\")|[^`\\n])*+)";
    private static final Pattern CODE = Pattern.compile(CODE_START + OUR_WORDS + OTHER_WORDS);

    /** The places in a line of code where a shell runs our program. */
    private static final Pattern CALL =
            Pattern.compile("(^ *|\\$ |\\$\\(|[;&|] |\\b(?:until|do|then) )" + USUAL + "(?= )");

    public static CommandName of(Map<String, String> env) {
        String name = env.getOrDefault(VARIABLE, "");
        return new CommandName(name.isEmpty() ? USUAL : name);
    }

    /**
     * The name of this process's program.
     *
     * @param env the environment, in which a launcher script may have set the name
     * @param java what the JVM was asked to run, with its arguments ({@code sun.java.command})
     * @param args only the arguments
     */
    public static CommandName of(Map<String, String> env, String java, List<String> args) {
        String typed = " " + String.join(" ", args);
        String program = java;
        if (java.endsWith(typed)) {
            program = java.substring(0, java.length() - typed.length());
        } else if (!args.isEmpty() && java.contains(".jar ")) {
            // On Windows, the JVM's copy of the arguments may have lost letters.
            program = java.substring(0, java.indexOf(".jar ")) + ".jar";
        }
        if (env.containsKey(VARIABLE) || !program.endsWith(".jar")) {
            return of(env);
        }
        // Finding the shell takes longer than a call of etcdctl can spare.
        boolean plain = program.matches("[\\w./-]+");
        return new CommandName(JAVA + (plain ? program : ShellSyntax.current().quoted(program)));
    }

    /** The name for a shell in another folder, where a relative path would be wrong. */
    public String fromAnyFolder(ShellSyntax syntax) {
        if (text.matches("[\\w.-]+(/[\\w.-]+)++")) {
            return syntax.quoted(Path.of(text).toAbsolutePath().normalize());
        }
        return text.startsWith(JAVA)
                ? JAVA
                        + syntax.quoted(
                                Path.of(System.getProperty("java.class.path")).toAbsolutePath())
                : text;
    }

    /**
     * Puts this name into every command that a message or help text shows. A message can't have it
     * from the start, because another process may have written it, which was called by another
     * name.
     */
    public String in(String message) {
        return CODE.matcher(message)
                .replaceAll(
                        code -> Matcher.quoteReplacement(inCode(code.group(1)) + code.group(2)));
    }

    /** Puts this name into a line of a shell script. */
    public String inCode(String line) {
        return CALL.matcher(line).replaceAll("$1" + Matcher.quoteReplacement(text));
    }
}
