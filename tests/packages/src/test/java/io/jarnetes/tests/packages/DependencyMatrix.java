package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Many projects as the modules of one, so that a single run of Maven resolves them all. */
final class DependencyMatrix {

    private static final String ROOT =
            "<groupId>matrix</groupId><artifactId>root</artifactId><version>1</version>";
    private static final String POM =
            "<project><modelVersion>4.0.0</modelVersion>%s<packaging>pom</packaging></project>";
    private static final String COLLECT =
            "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:collect -DoutputFile=found";

    private final UserProjects projects;
    private final Path root;
    private final List<String> modules = new ArrayList<>();

    DependencyMatrix(UserProjects projects) throws IOException {
        this.projects = projects;
        root = projects.withPom(POM.formatted(ROOT + "<modules></modules>"));
    }

    /** Adds a project with these dependencies. */
    void add(String dependencies) throws IOException {
        String name = "m" + modules.size();
        modules.add(dependencies);
        String body =
                "<parent>%s</parent><artifactId>%s</artifactId><dependencies>%s</dependencies>"
                        .formatted(ROOT, name, UserProjects.dependencies(dependencies));
        Files.writeString(
                Files.createDirectory(root.resolve(name)).resolve("pom.xml"), POM.formatted(body));
        UserProjects.edit(root.resolve("pom.xml"), "</modules>", "<module>" + name + "</module>$0");
    }

    void resolve() {
        Tools.Result result = projects.maven(root, "-q " + COLLECT);
        assertThat(result.status()).as(result.output()).isZero();
    }

    /** All that the project with these dependencies gets, as GROUP:ARTIFACT:TYPE:VERSION:SCOPE. */
    List<String> resolved(String dependencies) throws IOException {
        String found =
                Files.readString(root.resolve("m" + modules.indexOf(dependencies) + "/found"));
        return Pattern.compile("([\\w.-]+:){4,}\\w+")
                .matcher(found)
                .results()
                .map(match -> match.group())
                .toList();
    }
}
