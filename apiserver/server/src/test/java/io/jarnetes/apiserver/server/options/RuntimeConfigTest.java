package io.jarnetes.apiserver.server.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.base.compatibility.EffectiveVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuntimeConfigTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    33 | api/ga                       | false | false | deviceclasses             | ''
                    34 | api/ga                       | false | false | deviceclasses             | v1
                    33 | api/all                      | false | false | deviceclasses             | v1beta2 v1beta1
                    33 | resource.k8s.io/v1           | false | false | deviceclasses             | ''
                    33 | resource.k8s.io/v1           | false | true  | deviceclasses             | v1
                    33 | resource.k8s.io/v1beta1      | true  | false | deviceclasses             | v1 v1beta2 v1beta1
                    33 | api/alpha                    | true  | true  | mutatingadmissionpolicies | v1alpha1
                    35 | api/beta                     | false | false | mutatingadmissionpolicies | v1beta1
                    36 | api/ga                       | false | false | mutatingadmissionpolicies | v1
                    36 | batch/v1/cronjobs=false      | false | false | cronjobs                  | ''
                    36 | batch/v1/cronjobs=false      | false | false | jobs                      | v1
                    """)
    void servedVersions(
            int minor,
            String setting,
            boolean later,
            boolean named,
            String plural,
            String expected) {
        String[] pair = (setting + "=true").split("=", -1);
        RuntimeConfig config =
                new RuntimeConfig(
                        Map.of(pair[0], pair[1]),
                        new EffectiveVersion(minor, minor - 1),
                        later,
                        named);
        List<String> versions =
                config.served().all().stream()
                        .filter(each -> each.plural().equals(plural))
                        .map(ResourceDefinition::version)
                        .toList();
        assertThat(String.join(" ", versions)).isEqualTo(expected);
    }
}
