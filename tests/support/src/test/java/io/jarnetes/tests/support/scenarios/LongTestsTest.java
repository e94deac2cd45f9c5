package io.jarnetes.tests.support.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class LongTestsTest {

    @TempDir Path dir;

    /** Runs the fixtures, and returns the run's log. */
    private List<String> run(String pattern) throws IOException {
        Path log = Files.writeString(dir.resolve("log"), "");
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("case", pattern);
        System.setProperty("scenarios.log", log.toString());
        System.setProperty("scenarios.passed", dir.resolve("passed").toString());
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(
                                            selectClass(LongTestFixtures.WineTest.class),
                                            selectClass(LongTestFixtures.ComposeTest.class),
                                            selectClass(LongTestFixtures.BrowserTest.class))
                                    .build());
        } finally {
            System.setProperties(before);
        }
        return Files.readAllLines(log);
    }

    @Test
    void onlyChosenTestsRunAndAResumedRunRepeatsThoseWithAnyFailure() throws IOException {
        Path passed = Files.createFile(dir.resolve("passed"));
        assertThat(run("Wine"))
                .containsOnly(
                        "named\tplatforms: WineTest",
                        "left_out\tcompose-labs: ComposeTest",
                        "left_out\tconsole: BrowserTest");
        assertThat(run("Test"))
                .containsOnly(
                        "passed_before\tplatforms: WineTest",
                        "named\tcompose-labs: ComposeTest",
                        "failed\tcompose-labs: ComposeTest",
                        "named\tconsole: BrowserTest",
                        "failed\tconsole: BrowserTest");
        assertThat(Files.readAllLines(passed)).containsExactly("platforms: WineTest");
    }
}
