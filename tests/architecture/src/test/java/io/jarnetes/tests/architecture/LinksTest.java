package io.jarnetes.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links in the manual, and the pages that messages and comments name, lead somewhere. */
class LinksTest {

    @TempDir Path folder;

    @Test
    void allLinksAndAnchorsExist() throws IOException {
        DeadLinks dead = new DeadLinks(Checkout.root());
        assertThat(dead.pages())
                .contains(Checkout.path("README.md"), Checkout.path("docs/labs/zh-TW/README.md"));
        assertThat(dead.inPages()).isEmpty();
    }

    @Test
    void allPagesThatSourcesAndScriptsNameExist() throws IOException {
        assertThat(new DeadLinks(Checkout.root()).inMentions()).isEmpty();
    }

    @Test
    void deadLinksAndAnchorsAreFound() throws IOException {
        write("guide/b.md", "# 憑證\n");
        write(
                "a.md",
                """
                # Top

                [1](guide/b.md#憑證) [2](guide/b.md#%E6%86%91%E8%AD%89) [3](#top) [4](guide)
                [5](https://example.com/gone.md) `[6](code.md)`

                | [7](gone.md) | [8](guide/b.md#top) | [9](#gone) |

                ![10](gone.png) <a href="gone.html">11</a>
                """);
        assertThat(new DeadLinks(folder).inPages())
                .containsExactly(
                        "a.md: gone.md",
                        "a.md: guide/b.md#top",
                        "a.md: #gone",
                        "a.md: gone.png",
                        "a.md: gone.html");
    }

    @Test
    void aMentionOfAMissingPageIsFound() throws IOException {
        // The paths are put together here, because the test of the checkout reads this file too.
        String there = "docs/" + "there.md";
        String gone = "docs/" + "gone.md";
        write(there, "");
        write("script", "See %s, %s. https://example.com/%2$s".formatted(there, gone));
        assertThat(new DeadLinks(folder).inMentions()).containsExactly("script: " + gone);
    }

    @Test
    void generatedFoldersAreSkipped() throws IOException {
        write("cluster/jarnetes.json", "");
        for (String name : new String[] {"a/target", "node_modules", ".cache", "cluster", ".ci"}) {
            write(name + "/page.md", "");
        }
        assertThat(new DeadLinks(folder).pages()).containsExactly(folder.resolve(".ci/page.md"));
    }

    @Test
    void anchorsFollowGitHubsRules() {
        String markdown =
                """
                # etcd's `up --temporary`, *again*: /registry
                ## 第 1 課：Lease 與 watch
                ## Same
                ## Same
                ```
                # a comment
                ```
                """;
        assertThat(new MarkdownPage(markdown).anchors())
                .containsExactlyInAnyOrder(
                        "etcds-up---temporary-again-registry",
                        "第-1-課lease-與-watch",
                        "same",
                        "same-1");
    }

    private void write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
