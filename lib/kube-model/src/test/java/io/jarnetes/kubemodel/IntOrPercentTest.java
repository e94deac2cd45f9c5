package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class IntOrPercentTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{'f': 3}      | 3 | 3",
                "{'f': '25%'}  | 3 | 2",
                "{'f': '100%'} | 10 | 10",
                "{'f': '0%'}   | 0 | 0",
                "{}            | 7 | 7"
            })
    void roundsPercentagesUpAndDown(String json, int up, int down) {
        JsonNode value = Json.parse(json.replace('\'', '"')).path("f");
        assertThat(IntOrPercent.roundedUp(value, 10, 7)).isEqualTo(up);
        assertThat(IntOrPercent.roundedDown(value, 10, 7)).isEqualTo(down);
    }
}
