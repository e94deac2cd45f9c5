package io.jarnetes.apiserver.server.authentication.serviceaccounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Each case changes one thing in a valid token or in an object that it names. */
class ServiceAccountValidatorTest {
    private final FakeListers listers = new FakeListers();
    private final ServiceAccountValidator validator =
            new ServiceAccountValidator(
                    listers, true, Clock.fixed(Instant.ofEpochSecond(120), ZoneOffset.UTC));

    @BeforeEach
    void objects() {
        listers.add("", "nodes", "{'metadata':{'name':'x','uid':'u'}}");
        for (String resource : List.of("serviceaccounts", "secrets")) {
            listers.add(
                    "",
                    resource,
                    "{'metadata':{'name':'x','namespace':'n','uid':'u'},'data':{'token':'dA=='}}");
        }
    }

    private void change(ObjectNode claims, String where, String fields) {
        ObjectNode target =
                where.equals("claims")
                        ? claims
                        : Trees.child(listers.list("", where, "").getFirst(), "metadata");
        target.setAll(FakeListers.object(fields));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    claims | {'exp':59.5} | has expired
                    claims | {'nbf':181} | is not valid yet
                    claims | {'nbf':'181'} | expected number value
                    claims | {'iat':181} | is issued in the future
                    serviceaccounts | {'deletionTimestamp':'1970-01-01T00:00:59Z'} | has been deleted
                    secrets | {'deletionTimestamp':'1970-01-01T00:00:59Z'} | has been invalidated
                    nodes | {'deletionTimestamp':'1970-01-01T00:00:59Z'} | has been invalidated
                    secrets | {'uid':'v'} | secret UID (v) does not match
                    nodes | {'uid':'v'} | node UID (v) does not match
                    """)
    void boundTokens(String where, String fields, String message) throws Exception {
        ObjectNode claims =
                FakeListers.object(
                        "{'exp':60,'kubernetes.io':{'namespace':'n','serviceaccount':@,'secret':@,'node':@}}"
                                .replace("@", "{'name':'x','uid':'u'}"));
        assertThat(validator.bound(claims).uid()).isEqualTo("u");
        change(claims, where, fields);
        assertThatThrownBy(() -> validator.bound(claims)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    claims | {'sub':''} | sub claim is missing
                    claims | {'sub':'system:serviceaccount:n:y'} | sub claim is invalid
                    claims | {'kubernetes.io/serviceaccount/secret.name':'y'} | has been invalidated
                    secrets | {'deletionTimestamp':'2100-01-01T00:00:00Z'} | has been invalidated
                    secrets | {'labels':{'kubernetes.io/legacy-token-invalid-since':'1970-01-01'}} | has been marked invalid
                    serviceaccounts | {'deletionTimestamp':'2100-01-01T00:00:00Z'} | has been deleted
                    serviceaccounts | {'uid':'v'} | UID (v) does not match
                    """)
    void tokensInSecrets(String where, String fields, String message) throws Exception {
        ObjectNode claims =
                FakeListers.object(
                        "{'sub':'system:serviceaccount:n:x','@namespace':'n','@secret.name':'x','@service-account.name':'x','@service-account.uid':'u'}"
                                .replace("@", "kubernetes.io/serviceaccount/"));
        assertThat(validator.legacy(claims, "t").uid()).isEqualTo("u");
        assertThatThrownBy(() -> validator.legacy(claims, "other"))
                .hasMessage("Token does not match server's copy");
        change(claims, where, fields);
        assertThatThrownBy(() -> validator.legacy(claims, "t")).hasMessageContaining(message);
    }
}
