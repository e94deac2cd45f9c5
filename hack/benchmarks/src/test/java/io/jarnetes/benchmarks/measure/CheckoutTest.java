package io.jarnetes.benchmarks.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckoutTest {
    private final Path top;
    private final Path jar;

    CheckoutTest(@TempDir Path top) {
        this.top = top;
        jar = top.resolve("launcher/target/jarnetes.jar");
    }

    private String git(String words) throws IOException, InterruptedException {
        List<String> git = List.of("git", "-C", top.toString());
        return Processes.output(Processes.plus(git, words.split(" ")));
    }

    @Test
    void anyChangeButOneOfTheResultsIsMarked() throws IOException, InterruptedException {
        Path results =
                Files.createDirectories(top.resolve("hack/benchmarks")).resolve("RESULTS.md");
        Files.writeString(results, "old");
        git("init");
        git("add .");
        git("-c user.name=a -c user.email=a@example.com commit --no-gpg-sign --no-verify -m first");
        String commit = "commit `" + git("rev-parse HEAD").substring(0, 8) + "`";
        Files.writeString(results, "new");
        assertThat(Checkout.describe(top, jar)).isEqualTo(commit);
        assertThat(Checkout.describe(top, top.resolve("other.jar"))).isEqualTo("an unknown commit");
        Files.writeString(top.resolve("New.java"), "");
        assertThat(Checkout.describe(top, jar)).isEqualTo(commit + " with uncommitted changes");
    }

    @Test
    void sourcesWithoutGitHaveNoCommit() throws IOException, InterruptedException {
        assertThat(Checkout.describe(top, jar)).isEqualTo("an unknown commit");
    }
}
