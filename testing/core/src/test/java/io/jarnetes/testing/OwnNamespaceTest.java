package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnNamespaceTest {

    @ParameterizedTest
    @CsvSource({
        "deploymentBecomesReady, deployment-becomes-ready-1a2b",
        "two_words, two-words-1a2b",
        "HTTPServerTest, httpserver-test-1a2b",
        "_, t-1a2b",
        "größe, gr-e-1a2b",
        "aVeryLongNameOfATestThatSaysEverythingThatThisTestIsAbout,"
                + " a-very-long-name-of-atest-that-says-everything-tha-1a2b",
    })
    void namespacesAreNamedAfterTheTest(String title, String name) {
        assertThat(OwnNamespace.name(title, "1a2b"))
                .isEqualTo(name)
                .matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?")
                .hasSizeLessThanOrEqualTo(63);
    }
}
