package io.jarnetes.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.jarnetes.tests.support.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Runs the tests of {@code src/test/browser} with Node.js, and reports each as a test of JUnit.
 *
 * <p>Chromium aborts its requests, even on loopback, when Docker adds or removes a network
 * interface. So don't run this suite beside one with containers.
 */
@Tag("console")
class BrowserTest {

    private static final String NODE =
            "node --test-reporter=spec --test-reporter-destination=stdout --test-reporter=junit"
                    + " --test-reporter-destination=\"$REPORT\" src/test/browser/console.test.js";

    /** Each step has its own limit. This one is for all of them, on a slow and busy machine. */
    private static final int LIMIT_MINUTES = 30;

    @TestFactory
    @Timeout(value = LIMIT_MINUTES + 1, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> everyViewInChromium(@TempDir Path dir) throws Exception {
        Path report = dir.resolve("report.xml");
        Tools.Result node =
                Tools.of(Map.of("REPORT", report.toString()))
                        .within(Duration.ofMinutes(LIMIT_MINUTES))
                        .run(NODE);
        System.out.println(node.output());
        assertThat(report).as(node.output()).isNotEmptyFile();
        // Playwright's errors have colours, whose escape character XML forbids.
        Files.writeString(report, Files.readString(report).replace("\u001b", ""));
        NodeList cases =
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(report.toFile())
                        .getElementsByTagName("testcase");
        List<Element> all =
                IntStream.range(0, cases.getLength())
                        .mapToObj(i -> (Element) cases.item(i))
                        .toList();
        assertThat(all).as(node.output()).isNotEmpty();
        if (all.stream().noneMatch(BrowserTest::failed)) {
            // A hook may fail outside all tests.
            assertThat(node.status()).as(node.output()).isZero();
        }
        return all.stream()
                .map(test ->
                        dynamicTest(
                                test.getAttribute("name"),
                                () ->
                                        assertThat(failed(test))
                                                .as(
                                                        "%s%n%s",
                                                        test.getAttribute("name"), node.output())
                                                .isFalse()));
    }

    private static boolean failed(Element test) {
        return test.getElementsByTagName("failure").getLength() > 0;
    }
}
