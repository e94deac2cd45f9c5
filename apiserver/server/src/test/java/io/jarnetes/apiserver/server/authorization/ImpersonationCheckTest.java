package io.jarnetes.apiserver.server.authorization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImpersonationCheckTest {
    private static final UserInfo POD =
            new UserInfo(
                    "system:serviceaccount:a:b",
                    "",
                    List.of(),
                    Map.of("authentication.kubernetes.io/node-name", List.of("n1")));

    private final List<String> questions = new ArrayList<>();

    private UserInfo become(ImpersonationMode mode, UserInfo wanted) {
        Authorizer recorder =
                new Authorizer() {
                    @Override
                    public Decision authorize(Attributes asked) {
                        questions.add(asked.verb() + " " + asked.resource() + "/" + asked.name());
                        return Decision.allow("");
                    }

                    @Override
                    public Rules rulesFor(UserInfo user, String namespace) {
                        return Rules.NONE;
                    }
                };
        return new ImpersonationCheck(
                        recorder,
                        mode,
                        Attributes.resource(POD, "get", "", "v1", "pods", "", "a", "p"))
                .become(wanted);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    system:node:n1 | '' | [ASSOCIATED_NODE, ARBITRARY_NODE, LEGACY]
                    system:node:n2 | '' | [ARBITRARY_NODE, LEGACY]
                    system:node:n1 | 7 | [LEGACY]
                    system:node:N_1 | '' | [USER_INFO, LEGACY]
                    system:serviceaccount:a:b | '' | [SERVICE_ACCOUNT, LEGACY]
                    system:serviceaccount:a:b | 7 | [LEGACY]
                    system:serviceaccount:a:B | '' | [USER_INFO, LEGACY]
                    """)
    void theUserDecidesWhichModesFit(String name, String uid, String modes) {
        UserInfo wanted = new UserInfo(name, uid, List.of(), Map.of());
        assertThat(
                        Stream.of(ImpersonationMode.values())
                                .filter(mode -> mode.fits(wanted, POD))
                                .toList())
                .hasToString(modes);
    }

    @Test
    void aPodBecomesItsOwnNode() {
        assertThat(
                        become(
                                        ImpersonationMode.ASSOCIATED_NODE,
                                        new UserInfo("system:node:n1", List.of()))
                                .groups())
                .containsExactly("system:nodes", "system:authenticated");
        assertThat(questions)
                .containsExactly(
                        "impersonate-on:associated-node:get pods/p",
                        "impersonate:associated-node nodes/*");
    }

    @ParameterizedTest
    @CsvSource({
        "system:masters, a.b/c, v, the system:masters group",
        "'', a.b/c, v, the empty string group",
        "g, '', v, the empty string key",
        "g, c, v, an invalid key",
        "g, a.b/C, v, a non-lowercase key",
        "g, a.b/c, '', the empty string value"
    })
    void onlyTheLegacyModeAllows(String group, String key, String value, String what) {
        UserInfo wanted = new UserInfo("ann", "", List.of(group), Map.of(key, List.of(value)));
        assertThat(become(ImpersonationMode.LEGACY, wanted)).isEqualTo(wanted.authenticated());
        assertThatThrownBy(() -> become(ImpersonationMode.USER_INFO, wanted))
                .hasMessageContaining("impersonating " + what);
    }
}
