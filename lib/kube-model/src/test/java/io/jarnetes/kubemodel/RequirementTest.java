package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Requirement.Operator;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequirementTest {

    @ParameterizedTest
    @CsvSource(
            nullValues = "none",
            value = {
                "GREATER_THAN, 4, 5, true",
                "GREATER_THAN, 5, 5, false",
                "LESS_THAN, 5, -4, true",
                "LESS_THAN, 5, none, false",
                "GREATER_THAN, 4, five, false",
                "GREATER_THAN, four, 5, false",
                // Numbers are signed and have 64 bits.
                "GREATER_THAN, 1, 9223372036854775807, true",
                "GREATER_THAN, 1, 9223372036854775808, false",
                "NOT_EQUALS, 5, none, true",
                "NOT_EQUALS, 5, 5, false",
                "EQUALS, 5, 5, true",
            })
    void accepts(Operator operator, String value, String label, boolean accepted) {
        Requirement requirement = new Requirement("a", operator, List.of(value));
        assertThat(requirement.accepts(label)).isEqualTo(accepted);
    }
}
