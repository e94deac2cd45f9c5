package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Projects outside the clone, which get our artifacts from a repository that hack/package wrote.
 */
final class UserProjects {

    static final String GUIDE = "docs/guide/java-tests.md";
    static final String ADDRESS = "https://example.org/jarnetes";

    /**
     * Reuses other artifacts from the local Maven repository, but none of ours. The folders of the
     * examples' libraries are created first, so that their downloads are kept.
     */
    private static final String OTHERS =
            """
            mkdir -p %1$s/io ~/.m2/repository/io/{quarkus,smallrye,javaoperatorsdk,micrometer}
            for each in ~/.m2/repository/* ~/.m2/repository/io/*; do
              case "$each" in
                */repository/io | */io/jarnetes) ;;
                */repository/io/*) ln -s "$each" %1$s/io/ ;;
                *) ln -s "$each" %1$s/ ;;
              esac
            done
            """;

    private final Path dir;
    private final Tools tools;
    private final String version;

    UserProjects(Path dir) {
        this.dir = dir;
        tools =
                Tools.of(Map.of("JARNETES_URL", ADDRESS, "XDG_CACHE_HOME", dir + "/caches"))
                        .patient();
        String said = shell(Checkout.path("hack/package") + " --maven " + dir + "/packed");
        assertThat(said).endsWith(" is in " + dir + "/packed\n");
        version = said.replaceAll("(?s).*:testing:(\\S+) .*", "$1");
        shell(OTHERS.formatted("m2"));
    }

    /** The blocks of code in one language that a page has. */
    static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\\R(.*?)```")
                .matcher(Files.readString(Checkout.path(page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /**
     * The XML for each GROUP:ARTIFACT:VERSION[:SCOPE[:TYPE[:CLASSIFIER]]] in a list with spaces.
     */
    static String dependencies(String coordinates) {
        List<String> tags =
                List.of("groupId", "artifactId", "version", "scope", "type", "classifier");
        StringBuilder xml = new StringBuilder();
        for (String each : coordinates.split(" ", -1)) {
            String[] parts = each.split(":", -1);
            xml.append("<dependency>");
            for (int i = 0; i < parts.length; i++) {
                xml.append("<%1$s>%2$s</%1$s>".formatted(tags.get(i), parts[i]));
            }
            xml.append("</dependency>");
        }
        return xml.toString();
    }

    /** Replaces the first match, which must exist. */
    static void edit(Path file, String regex, String replacement) throws IOException {
        String text = Files.readString(file);
        assertThat(text).containsPattern(regex);
        Files.writeString(file, text.replaceFirst(regex, replacement));
    }

    static void add(Path project, String coordinates) throws IOException {
        edit(project.resolve("pom.xml"), "</dependencies>", dependencies(coordinates) + "$0");
    }

    String ours(String artifact) {
        return "io.jarnetes:%s:%s:test".formatted(artifact, version);
    }

    /** Runs a command beside the repository "packed" and the user's "caches". */
    String shell(String command) {
        return tools.ok("cd " + dir + " && " + command);
    }

    Path withPom(String pom) throws IOException {
        Path project = Files.createTempDirectory(dir, "project");
        String packed =
                "<repository><id>packed</id><url>file://" + dir + "/packed</url></repository>";
        Files.writeString(
                project.resolve("pom.xml"),
                pom.replace("</project>", "<repositories>" + packed + "</repositories></project>"));
        return project;
    }

    /** The guide's POM with the README's test. */
    Path first() throws IOException {
        Path project = withPom(blocks(GUIDE, "xml").getFirst());
        Path sources = Files.createDirectories(project.resolve("src/test/java"));
        Files.writeString(sources.resolve("OperatorTest.java"), blocks(GUIDE, "java").getFirst());
        return project;
    }

    Path example(String name) throws IOException {
        Path example = Checkout.path("testing/examples/" + name);
        Path project = withPom(Files.readString(example.resolve("pom.xml")));
        shell(
                "tar -cC %s --exclude target --exclude pom.xml . | tar -xC %s"
                        .formatted(example, project));
        return project;
    }

    /** Runs Maven. The tests take the runtime that hack/test has prepared, which starts fastest. */
    Tools.Result maven(Path project, String arguments) {
        return maven("", project, arguments);
    }

    /**
     * Runs tests that must find the runtime in their dependencies, and get no installed Java for
     * it. They run on Java 17, the oldest that the guide allows, if the machine has one.
     */
    Tools.Result testWithOwnRuntime(Path project) {
        String preparation =
                """
                unset JARNETES_RUNTIME
                homes=() oldest=$JAVA_HOME
                list_jdks
                for home in "${homes[@]}"; do
                  if read_feature "$home" && [ "$feature" = 17 ]; then oldest=$home; fi
                done
                """;
        return maven(
                preparation, project, "test -Djarnetes.java.home=none \"-Djvm=$oldest/bin/java\"");
    }

    private Tools.Result maven(String preparation, Path project, String arguments) {
        return tools.run(
                """
                top=%s && . $top/hack/lib/java && . $top/hack/lib/build && need_maven && cd %s || exit
                %s
                short_maven -Dmaven.repo.local=%s/m2 "-DargLine=${short_run_flags[*]}" %s
                """
                        .formatted(Checkout.root(), project, preparation, dir, arguments));
    }
}
