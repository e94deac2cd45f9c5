package io.jarnetes.challenges;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.challenges.format.Folder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** A small, valid challenge for tests to change. */
public final class Example {

    private static final String DEFINITION =
            """
            topic: workloads
            level: 1
            cluster: {members: 1, nodes: 1}
            setup:
              - apply: sign.yaml
            goals:
              - text: The shop is open.
                checks:
                  - field: {object: configmap/sign, path: .data.state, equals: open}
            """;

    private static final String MANIFESTS =
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: sign}
            data:
              state: closed
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: web
            spec:
              ports:
                - name: http
                  port: 80
                - name: https
                  port: 443
            """;

    private static final String SOLUTION =
            """
            Turn the sign.
            ```sh
            kubectl patch configmap sign -p '{"data":{"state":"open"}}'
            ```
            """;

    private final Map<String, String> files =
            new HashMap<>(
                    Map.of(
                            "challenge.yaml",
                            DEFINITION,
                            "sign.yaml",
                            MANIFESTS,
                            "task.md",
                            "# Shop\n\nNobody comes.\n",
                            "hints.md",
                            "## 1\nLook.\n## 2\nRead.\n## 3\nTurn.\n",
                            "solution.md",
                            SOLUTION,
                            "wrong.md",
                            "```sh\nkubectl delete configmap sign\n```\n",
                            "zh-TW/task.md",
                            "# 商店\n\n沒有客人。\n",
                            "zh-TW/solution.md",
                            SOLUTION));

    /** A folder that has read all of these files. */
    public static Folder folder(String name, Map<String, String> texts) {
        Folder folder =
                new Folder(
                        name,
                        file ->
                                texts.containsKey(file)
                                        ? new ByteArrayInputStream(texts.get(file).getBytes(UTF_8))
                                        : null);
        assertThat(texts.keySet()).allMatch(folder::has);
        return folder;
    }

    public Map<String, String> files() {
        return files;
    }

    public Example replace(String file, String old, String replacement) {
        assertThat(files.get(file)).contains(old);
        files.computeIfPresent(file, (_, text) -> text.replace(old, replacement));
        return this;
    }

    public Path write(Path folder) throws IOException {
        return write(folder, text -> text.getBytes(UTF_8));
    }

    public Path write(Path folder, Function<String, byte[]> encoding) throws IOException {
        Files.createDirectories(folder.resolve("zh-TW"));
        for (var file : files.entrySet()) {
            Files.write(folder.resolve(file.getKey()), encoding.apply(file.getValue()));
        }
        return folder;
    }
}
